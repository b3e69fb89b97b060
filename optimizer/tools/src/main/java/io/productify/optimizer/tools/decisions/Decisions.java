package io.productify.optimizer.tools.decisions;

import io.productify.optimizer.adapters.json.DecisionsResponse;
import io.productify.optimizer.pipeline.Decision.Direction;
import io.productify.optimizer.tools.Tool;
import io.productify.optimizer.tools.options.RemoteOptimizer;
import io.productify.optimizer.tools.options.TypedTime;
import io.productify.optimizer.tools.output.Json;
import io.productify.optimizer.view.ApplicationName;
import io.productify.optimizer.view.decisions.DecisionQuery;
import java.time.Clock;
import java.time.ZoneId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Command {@code decisions}: lists the decisions of the optimizer with their reasons. */
@Command(
    name = "decisions",
    header = "Lists what the optimizer has decided, and why.",
    description = {
      "Lists decisions with their reasons, the newest first.",
      "A time is 2026-01-01T14:03:00Z, 2026-01-01T14:03, or 14:03 for today or else yesterday.",
      "Exit code: 0; 1 if the log cannot be read, 2 if an option is wrong."
    })
public final class Decisions extends Tool {

  @Option(names = "--group", description = "Nomad task group.")
  private @Nullable String group;

  @Option(names = "--app", description = "Key, name or job of an application; web finds web@nomad.")
  private @Nullable String app;

  @Option(
      names = "--at",
      paramLabel = "TIME",
      description = "Time of the decisions, two minutes more or less.")
  private @Nullable String at;

  @Option(names = "--from", paramLabel = "TIME", description = "Beginning of the range.")
  private @Nullable String from;

  @Option(names = "--to", paramLabel = "TIME", description = "End of the range.")
  private @Nullable String to;

  @Option(names = "--direction", description = "Direction of scaling: up, down or none.")
  private @Nullable String direction;

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Highest number of decisions, 1 to 1000.")
  private int limit = 50;

  @Option(
      names = "--zone",
      description = "Time zone of the times that you give and see, for example Europe/Berlin.")
  private String zone = "UTC";

  @Option(names = "--json", description = "Print JSON, as GET /decisions returns it.")
  private boolean json;

  @Option(
      names = "--url",
      paramLabel = "URL",
      description = {
        "Address of a running optimizer to ask instead of the database,",
        "for example http://127.0.0.1:8080; its token is OPTIMIZER_TOKEN or OPTIMIZER_TOKEN_FILE."
      })
  private @Nullable String url;

  @Mixin private final StoreOption store = new StoreOption();

  private final Clock clock;

  private Decisions(Clock clock) {
    this.clock = clock;
  }

  /**
   * Returns the command with its subcommands.
   *
   * @param clock gives the current time
   */
  public static CommandLine commandLine(Clock clock) {
    return new CommandLine(new Decisions(clock))
        .addSubcommand(new ShowDecision())
        .addSubcommand(new ReplayDecision());
  }

  /** Prints the decisions found; returns 1 if the log cannot be read. */
  @Override
  protected int run() {
    ZoneId shown = checked(() -> TypedTime.zone("--zone", zone));
    DecisionQuery query = checked(() -> query(new TypedTime(clock.instant(), shown)));
    if (url != null) {
      new RemoteOptimizer(url).warning().ifPresent(this::warn);
    }
    DecisionsResponse found =
        url == null
            ? DecisionsResponse.of(checked(store::log).find(query))
            : RemoteLog.find(url, query);
    print(json ? Json.text(found) : DecisionText.list(found, shown));
    return 0;
  }

  private DecisionQuery query(TypedTime typed) {
    requireWithin("--limit", limit, 1, 1000);
    Optional<Direction> wanted = Optional.ofNullable(direction).flatMap(Direction::of);
    require(
        direction == null || wanted.isPresent(),
        "--direction must be up, down or none, was " + direction);
    require(
        at == null || (from == null && to == null), "--at and --from or --to exclude each other");
    DecisionQuery.Span span =
        at == null
            ? typed.span(Optional.ofNullable(from), Optional.ofNullable(to))
            : typed.around(at);
    Optional<ApplicationName> name =
        Optional.ofNullable(app).map(text -> ApplicationName.of(Optional.ofNullable(group), text));
    return new DecisionQuery(
        name.map(ApplicationName::group)
            .orElse(Optional.ofNullable(group).map(ApplicationName::groupOf)),
        name.map(ApplicationName::app),
        span,
        wanted,
        Optional.empty(),
        limit);
  }
}
