package io.productify.optimizer.tools.decisions;

import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.recording.Recording;
import io.productify.optimizer.adapters.recording.RecordingWriter;
import io.productify.optimizer.adapters.recording.Summary;
import io.productify.optimizer.load.UsageHistory.Usage;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.tools.Tool;
import io.productify.optimizer.tools.options.PrometheusAddress;
import io.productify.optimizer.tools.options.PrometheusReader;
import io.productify.optimizer.tools.options.RemoteOptimizer;
import io.productify.optimizer.tools.options.TypedTime;
import io.productify.optimizer.view.decisions.DecisionQuery;
import io.productify.optimizer.wiring.EngineWiring;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Command {@code record}: writes the file that {@code decisions replay} and {@code backtest} play.
 */
@Command(
    name = "record",
    header = "Writes one file that replays the decisions of an application.",
    description = {
      "Writes the newest decisions with all their inputs, and the last week from Prometheus. The file holds no credentials. Play it with decisions replay, or with backtest.",
      "Exit code: 0; 1 if the application is unknown or the database cannot be read, 2 if an option is wrong."
    })
public final class RecordDecisions extends Tool {

  private static final DateTimeFormatter STAMP =
      DateTimeFormatter.ofPattern("-uuuuMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

  @Parameters(
      paramLabel = "APP",
      showDefaultValue = Visibility.NEVER,
      description = "Name or key of the application.")
  private String app = "";

  @Option(names = "--group", description = "Its group, if several applications have this name.")
  private @Nullable String group;

  @Option(
      names = "--to",
      paramLabel = "TIME",
      description = "End of the recording in UTC, as in 14:30 or 2026-01-01T14:30; default: now.")
  private @Nullable String to;

  @Option(names = "--anonymous", description = "Replace all names, labels and queries.")
  private boolean anonymous;

  @Option(
      names = "--out",
      paramLabel = "FILE",
      description = "The file to write; default: a new one in this folder.")
  private @Nullable Path out;

  @Option(
      names = "--url",
      paramLabel = "URL",
      description =
          "Address of a running optimizer to ask; its token is OPTIMIZER_TOKEN or OPTIMIZER_TOKEN_FILE.")
  private @Nullable String url;

  @Mixin private final StoreOption store = new StoreOption();

  @Mixin private final PrometheusAddress prometheus = new PrometheusAddress();

  private final Clock clock;

  public RecordDecisions(Clock clock) {
    this.clock = clock;
  }

  @Override
  protected int run() {
    Instant until = checked(this::until);
    String name = anonymous ? "anonymous" : app.replaceAll("[^\\w.-]", "_");
    Path file = out == null ? Path.of(name + STAMP.format(until) + Recording.SUFFIX) : out;
    try {
      byte[] bytes = url == null ? fromTheStore(until) : fromTheService(url, until);
      Summary summary = Recording.open(writeForItsOwner(file, bytes)).summary();
      summary.remarks().forEach(this::warn);
      long minutes =
          Arrays.stream(summary.history().points(Usage.REQUEST_RATE))
              .filter(Double::isFinite)
              .count();
      print(
          "%s: %d decisions to replay, %d hours of series, %d kB\n"
              .formatted(file, summary.frames(), minutes / 60, bytes.length / 1000));
      return 0;
    } catch (IOException e) {
      return failed("%s cannot be written: choose another file with --out".formatted(file));
    }
  }

  private static Path writeForItsOwner(Path file, byte[] bytes) throws IOException {
    Files.setPosixFilePermissions(
        Files.write(file, new byte[0]), PosixFilePermissions.fromString("rw-------"));
    return Files.write(file, bytes);
  }

  private Instant until() {
    require(
        url == null
            || (!prometheus.isGiven() && !command().getParseResult().hasMatchedOption("--store")),
        "the optimizer at --url reads its own database and Prometheus, so leave out --store and --prometheus");
    Instant now = clock.instant();
    Instant until = to == null ? now : new TypedTime(now, ZoneOffset.UTC).moment("--to", to);
    require(!until.isAfter(now), "--to must not be in the future, was " + until);
    return until;
  }

  private byte[] fromTheService(String address, Instant until) {
    new RemoteOptimizer(address).warning().ifPresent(this::warn);
    DecisionQuery query =
        new DecisionQuery(
            Optional.ofNullable(group),
            Optional.of(app),
            new DecisionQuery.Span(Optional.empty(), Optional.of(until).filter(any -> to != null)),
            Optional.empty(),
            Optional.empty(),
            100);
    requireOne(
        RemoteLog.find(address, query).decisions().stream()
            .map(each -> arguments(each.app(), each.group())));
    return RemoteLog.recording(address, query, anonymous);
  }

  private byte[] fromTheStore(Instant until) {
    OptimizerConfig config = configuration();
    PrometheusSettings settings = checked(() -> prometheus.settings(config));
    return PrometheusReader.ofTheFleet(
        settings,
        PrometheusReader.QUERIES_PER_SECOND,
        fleet -> {
          RecordingWriter writer =
              new RecordingWriter(
                  checked(store::log),
                  store.frames(),
                  config.onlyTestData() ? Optional.empty() : Optional.of(fleet),
                  EngineWiring::freshForBacktest);
          List<DecisionSummary> found = writer.find(Optional.ofNullable(group), app, until);
          requireOne(
              found.stream().map(each -> arguments(each.target().app(), each.target().group())));
          return writer.write(found.get(0), until, anonymous).bytes();
        });
  }

  private static String arguments(String key, String group) {
    return "%s --group '%s'".formatted(key, group);
  }

  private void requireOne(Stream<String> found) {
    List<String> all = found.distinct().toList();
    require(
        !all.isEmpty(),
        "the log has no decision of %s until then: optimizer decisions lists the applications"
            .formatted(app));
    require(
        all.size() == 1,
        "several applications have this name, so choose one: " + String.join(", or ", all));
  }
}
