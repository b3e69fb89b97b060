package io.productify.optimizer.tools.decisions;

import io.productify.optimizer.adapters.recording.Frame;
import io.productify.optimizer.adapters.recording.Player;
import io.productify.optimizer.adapters.recording.Recording;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.tools.Tool;
import io.productify.optimizer.tools.options.EngineSettings;
import io.productify.optimizer.tools.options.PrometheusAddress;
import io.productify.optimizer.view.Excerpt;
import io.productify.optimizer.wiring.EngineWiring;
import io.productify.optimizer.wiring.Replanner;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Command {@code decisions replay}: plans a recording, or one logged decision, again. */
@Command(
    name = "replay",
    description = {
      "Plans the decisions of a recording again, without Prometheus or the database, and compares them.",
      "Given an id, it plans that decision from its inputs in the database, or else from the load that Prometheus has of its time.",
      "Exit code: 0 for the same plan; 1 for another one, or if there is nothing to plan from; 2 if"
          + " an option is wrong."
    })
final class ReplayDecision extends Tool {

  private static final String MAY_DIFFER =
      "This plan may differ from the original. It is made from the load that Prometheus has now, with"
          + " today's configuration, and without the learned headroom, the fitted models, the cooldowns"
          + " and the overrides of that time; --set gives those overrides.\n";

  @Parameters(
      paramLabel = "FILE|ID",
      showDefaultValue = Visibility.NEVER,
      description = "A file of optimizer record, or the id of a decision.")
  private String id = "";

  @Mixin private final StoreOption store = new StoreOption();

  @Mixin private final PrometheusAddress prometheus = new PrometheusAddress();

  @Option(
      names = "--set",
      showDefaultValue = Visibility.NEVER,
      paramLabel = "KEY=VALUE",
      description = "Planning parameter. The log has only the service level and the capacity.")
  private Map<String, String> parameters = Map.of();

  @Option(
      names = "--query",
      paramLabel = "PROMQL",
      description = "The query of a policy with load = \"query\"; the log does not keep it.")
  private @Nullable String query;

  @Option(
      names = "--all",
      description = "Print each decision of a recording, with its long reason.")
  private boolean all;

  @Override
  protected int run() {
    return id.matches(".*[./].*") || Files.exists(Path.of(id))
        ? ofRecording(Path.of(id))
        : ofDecision();
  }

  private int ofRecording(Path file) {
    refuse(command(), List.of("--store", "--prometheus", "--set", "--query"), "on a recording");
    Recording recording = Recording.open(file);
    require(
        recording.summary().frames() > 0,
        file + " has no decision to replay: " + String.join("; ", recording.summary().remarks()));
    print(
        "%s, recorded by version %s\n"
            .formatted(Excerpt.line(recording.summary().application()), recording.optimizer()));
    ReplayText text = new ReplayText(this::print, all);
    recording.replay(EngineWiring.freshForBacktest(), text);
    print(text.result());
    return text.isSame() ? 0 : 1;
  }

  private int ofDecision() {
    refuse(command(), List.of("--all"), "on one decision");
    OptimizerConfig config = configuration();
    Replanner planner = checked(() -> new Replanner(config, prometheus.settings(config)));
    Map<Parameter, Object> given = checked(() -> EngineSettings.parameters(parameters));
    DecisionSummary logged = StoreOption.decision(checked(store::log), id);
    require(logged.answer().isPresent(), "nothing was planned: " + logged.reason());
    Optional<Player.Played> recorded =
        given.isEmpty() && !prometheus.isGiven() && query == null
            ? Player.upTo(logged, store.frames(), EngineWiring.freshForBacktest())
            : Optional.empty();
    if (recorded.isPresent()) {
      return compare(logged, recorded.get().answer(), "");
    }
    require(
        !logged.method().route().engine().equals("node-share"),
        "node-share plans from the nodes, and those of that time are not kept");
    try {
      return compare(
          logged,
          Frame.Answer.of(planner.plan(request(logged, given), logged.stamp())),
          MAY_DIFFER);
    } catch (CompletionException e) {
      return failed(
          "cannot be planned again from %s: %s"
              .formatted(
                  planner.prometheus().endpoint().url(),
                  oneLine(e.getCause() == null ? e : e.getCause())));
    }
  }

  private PlanRequest request(DecisionSummary logged, Map<Parameter, Object> given) {
    Map<Parameter, Object> overrides = new EnumMap<>(Parameter.class);
    overrides.put(Parameter.SERVICE_LEVEL, logged.slo().map(slo -> slo.serviceLevel()).orElse(0.0));
    logged
        .slo()
        .ifPresent(slo -> overrides.put(Parameter.SERVICE_LEVEL_WINDOW_DAYS, slo.windowDays()));
    logged
        .load()
        .filter(load -> load.capacity() > 0 && !logged.target().isCpu())
        .ifPresent(load -> overrides.put(Parameter.CAPACITY_PER_REPLICA, load.capacity()));
    overrides.putAll(given);
    DecisionSummary.Answer answer = logged.answer().orElseThrow();
    return new PlanRequest(
        target(logged.target()),
        logged.check(),
        logged.counts(),
        new PlanRequest.Options(
            answer.planned().size() * answer.stepSeconds(),
            Optional.of(logged.method().route().engine()),
            overrides));
  }

  private ScalingTarget target(ScalingTarget logged) {
    Identity identity = logged.identity();
    if (identity.load().filter(NamedLoad::isQuery).isEmpty()) {
      require(query == null, "--query is only for a decision whose load was a query");
      return logged;
    }
    require(query != null, "its load was a query, which the log does not keep: give --query");
    NamedLoad load = NamedLoad.parse(NamedLoad.QUERY, String.valueOf(query));
    return ScalingTarget.of(
        logged.group(),
        new Identity(
            identity.name(), identity.namespace(), identity.job(), Optional.of(load), List.of()),
        logged.task());
  }

  private int compare(DecisionSummary logged, Frame.Answer again, String remark) {
    List<Integer> before = logged.answer().orElseThrow().planned();
    List<Integer> now = again.counts();
    print(
        "logged    %s  %s\nreplayed  %s  %s\n%s\n%s"
            .formatted(
                before,
                Excerpt.line(logged.reason()),
                now,
                Excerpt.line(again.reason()),
                before.equals(now) ? "The plan is the same." : "The plan is another one.",
                remark));
    return before.equals(now) ? 0 : 1;
  }
}
