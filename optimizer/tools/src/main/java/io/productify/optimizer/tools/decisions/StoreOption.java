package io.productify.optimizer.tools.decisions;

import io.productify.optimizer.adapters.recording.FrameStore;
import io.productify.optimizer.adapters.sql.Database;
import io.productify.optimizer.adapters.sql.FrameTable;
import io.productify.optimizer.adapters.sql.SqlDecisionLog;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.view.decisions.DecisionLog;
import io.productify.optimizer.wiring.DecisionKeysReader;
import io.productify.optimizer.wiring.Secrets;
import io.productify.optimizer.wiring.config.Configuration;
import io.productify.optimizer.wiring.config.UsedKeys;
import java.nio.file.Path;
import java.util.Optional;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Option {@code --store}: the database of the decision log; default is the configured one. */
final class StoreOption {

  @Option(
      names = "--store",
      paramLabel = "URL",
      description = {
        "Database of the log, for example jdbc:sqlite:/data/decisions.db; default:",
        "OPTIMIZER_DECISIONS_URL, with OPTIMIZER_DECISIONS_USER and _PASSWORD or _PASSWORD_FILE."
      })
  private @Nullable String store;

  /**
   * Opens the log.
   *
   * @throws IllegalArgumentException if the address is invalid
   */
  DecisionLog log() {
    return database().<DecisionLog>map(SqlDecisionLog::new).orElse(DecisionLog.OFF);
  }

  /** Returns a decision of an opened log, or throws an {@code IllegalArgumentException}. */
  static DecisionSummary decision(DecisionLog log, String id) {
    return log.decision(id)
        .orElseThrow(() -> new IllegalArgumentException("there is no decision " + id));
  }

  FrameStore frames() {
    return database().<FrameStore>map(FrameTable::new).orElse(FrameStore.NONE);
  }

  private Optional<Database> database() {
    UsedKeys.note("optimizer.decisions");
    Config config = Configuration.keys();
    String url =
        store != null
            ? store
            : config
                .getOptionalValue("optimizer.decisions.url", String.class)
                .orElse(DecisionKeysReader.DEFAULT_URL);
    Secrets.Source password =
        DecisionKeysReader.password(
            text(config, "password"), text(config, "password-file").map(Path::of));
    return DecisionKeysReader.store(url, text(config, "user"), password);
  }

  private static Optional<String> text(Config config, String key) {
    return config.getOptionalValue("optimizer.decisions." + key, String.class);
  }
}
