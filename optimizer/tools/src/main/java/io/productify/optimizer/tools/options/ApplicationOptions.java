package io.productify.optimizer.tools.options;

import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.load.source.Orchestrator;
import io.productify.optimizer.tools.Tool;
import io.productify.optimizer.view.advice.Platform;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options that select Prometheus, and an application in it as a policy would. */
public class ApplicationOptions {

  @Option(
      names = "--load",
      paramLabel = "SOURCE:NAME",
      description =
          "The load, as optimizer doctor lists it; or cpu; or query, for that of --query.")
  private @Nullable String load;

  @Option(
      names = "--load-matchers",
      paramLabel = "LIST",
      description = "Conditions that narrow the load, as in env=prod,path!=/health.")
  private @Nullable String matchers;

  @Option(
      names = "--query",
      paramLabel = "PROMQL",
      description = "Requests per second, for --load query.")
  private @Nullable String query;

  @Option(
      names = "--app",
      paramLabel = "NAME",
      description = "Application; without --load as in the label of the default series.")
  private @Nullable String app;

  @Option(
      names = "--namespace",
      paramLabel = "NAME",
      description = "Namespace of Nomad or Kubernetes.")
  private @Nullable String namespace;

  @Option(
      names = "--job",
      paramLabel = "NAME",
      description = "Nomad job; for the CPU of pods their kind, by default deployment.")
  private @Nullable String job;

  @Option(names = "--group", paramLabel = "NAME", description = "Nomad task group.")
  private @Nullable String group;

  @Mixin private final PrometheusAddress address = new PrometheusAddress();

  /** Tells whether any option says something of an application. */
  public boolean isGiven() {
    return Stream.of(load, matchers, query, app, namespace, job, group).anyMatch(Objects::nonNull);
  }

  /** Takes an argument as {@code --load} or, if it names no source, as {@code --app}. */
  public void name(String argument) {
    Tool.require(
        load == null && (app == null || argument.equals(NamedLoad.CPU)),
        "name the application once: not with --load or --app too");
    if (argument.contains(":") || List.of(NamedLoad.QUERY, NamedLoad.CPU).contains(argument)) {
      load = argument;
    } else {
      app = argument;
    }
  }

  /**
   * Returns the application.
   *
   * @param task Nomad task; null for the one that a policy without it would mean
   * @param platform tells whose series of CPU are meant
   * @throws IllegalArgumentException if an option is missing or wrong
   */
  public ScalingTarget target(
      @Nullable String task, PrometheusSettings settings, Supplier<Platform> platform) {
    Optional<NamedLoad> named =
        Optional.ofNullable(load)
            .map(given -> Tool.named("--load ", () -> readable(given, settings)));
    boolean ofQuery = named.filter(NamedLoad::isQuery).isPresent();
    Tool.require(ofQuery || query == null, "--query needs --load query");
    Tool.require(!ofQuery || matchers == null, "--load-matchers cannot narrow a query");
    Tool.require(
        named.isPresent() || !text(app).isEmpty(),
        "--app must not be empty, unless --load is given");
    List<LabelMatcher> narrowed =
        Tool.named("--load-matchers ", () -> LabelMatcher.parseAll(text(matchers)));
    String name =
        text(app).isEmpty() ? Identity.nameFor(named.orElseThrow(), text(job)) : text(app);
    return named.filter(NamedLoad::isCpu).isPresent()
        ? ofCpu(platform.get().orchestrator(), name, narrowed, text(task))
        : ScalingTarget.of(
            text(group),
            new Identity(name, text(namespace), text(job), named, narrowed),
            text(task));
  }

  /** Returns the platform of the service's configuration. */
  public static Platform platform(OptimizerConfig config) {
    return Platform.of("optimizer.platform", config.platform());
  }

  /** Names the replicas as the caller on that platform does. */
  private ScalingTarget ofCpu(
      Orchestrator orchestrator, String name, List<LabelMatcher> narrowed, String task) {
    Tool.require(
        switch (orchestrator) {
          case NOMAD -> !text(job).isEmpty() && !text(group).isEmpty();
          case SWARM -> !text(app).isEmpty();
          case KUBERNETES -> !text(app).isEmpty() && !text(namespace).isEmpty();
        },
        "--load cpu needs " + cpuOptions(orchestrator));
    boolean pods = orchestrator == Orchestrator.KUBERNETES;
    String kind = pods && text(job).isEmpty() ? "deployment" : text(job);
    return ScalingTarget.of(
        orchestrator == Orchestrator.NOMAD ? text(group) : pods ? text(namespace) : name,
        new Identity(
            name, text(namespace), kind, Optional.of(NamedLoad.cpu(orchestrator)), narrowed),
        task);
  }

  /** Returns the options that name the replicas of a load that is CPU. */
  public static String cpuOptions(Orchestrator orchestrator) {
    return switch (orchestrator) {
      case NOMAD -> "--job JOB --group GROUP";
      case SWARM -> "--app SERVICE";
      case KUBERNETES -> "--namespace NAMESPACE --app WORKLOAD";
    };
  }

  private NamedLoad readable(String given, PrometheusSettings settings) {
    Tool.require(!given.equals(NamedLoad.QUERY) || query != null, "query needs --query");
    NamedLoad named = NamedLoad.parse(given, text(query));
    settings.series().sources().requireReadable(named);
    return named;
  }

  private static String text(@Nullable String given) {
    return given == null ? "" : given.strip();
  }

  /** Returns the configured connection and series, with the address of {@code --prometheus}. */
  public PrometheusSettings settings(OptimizerConfig config) {
    return address.settings(config);
  }
}
