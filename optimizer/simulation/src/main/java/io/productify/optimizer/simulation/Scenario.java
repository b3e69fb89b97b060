package io.productify.optimizer.simulation;

import io.productify.control.Platform.OrderTiming;
import io.productify.optimizer.adapters.prometheus.settings.WindowSettings;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.pipeline.Committer;
import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.plan.engine.EngineRegistry;
import io.productify.optimizer.plan.engine.Hybrid;
import io.productify.optimizer.plan.engine.exact.ExactEngine;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.PlanningSettings;
import io.productify.optimizer.simulation.fault.Event;
import io.productify.optimizer.simulation.fault.Events;
import io.productify.optimizer.simulation.prometheus.CpuScrapes;
import io.productify.optimizer.simulation.prometheus.Scrapes;
import io.productify.optimizer.simulation.service.BrokerProfile;
import io.productify.optimizer.simulation.service.ModelProfile;
import io.productify.optimizer.simulation.service.ModelService;
import io.productify.optimizer.simulation.service.PlayedTrace;
import io.productify.optimizer.simulation.service.QueueService;
import io.productify.optimizer.simulation.service.RateService;
import io.productify.optimizer.simulation.service.ReplicaKind;
import io.productify.optimizer.simulation.service.RequestService;
import io.productify.optimizer.simulation.service.ServiceProfile;
import io.productify.optimizer.simulation.service.SimulatedService;
import io.productify.optimizer.simulation.service.Trace;
import io.productify.optimizer.state.StateStore;
import io.productify.optimizer.view.baseline.Autoscaler;
import io.productify.optimizer.wiring.PrometheusWiring;
import io.productify.optimizer.wiring.config.Configuration;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.LongToDoubleFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.math3.analysis.UnivariateFunction;
import org.apache.commons.math3.analysis.interpolation.LinearInterpolator;
import org.apache.commons.math3.util.ArithmeticUtils;

/**
 * A service behind Traefik, its policy, and what happens to it. It begins as 100 requests per
 * second on 2 to 100 replicas of the default {@link ServiceProfile}, with a promise of 99.9 %. Each
 * method changes it and returns it.
 *
 * <pre>
 * new Scenario().load(Scenario.shop(120)).history("7d")
 *     .with(RATE_LIMITED.of(600).at("10h").lasting("3h"))
 *     .start().play("2d").good()
 * </pre>
 */
public final class Scenario {

  /** The optimizer takes over on a Monday at midnight. */
  public static final long ORIGIN = Instant.parse("2026-01-05T00:00:00Z").getEpochSecond();

  private static final int STEP_SECONDS = 15;
  private static final int PLAN_SECONDS = 30;
  private static final double FIRST_TOKEN_SECONDS = 2.5;
  private static final double LOAD_TESTED_SHARE = 0.9;
  private static final int COARSE_STEP_SECONDS = 60;
  private static final int COARSE_STEPS = 30 * 1440;

  private final List<Event> events = new ArrayList<>();
  private final Map<Parameter, Object> policy =
      new EnumMap<>(Map.of(Parameter.SERVICE_LEVEL, 99.9));
  private LongToDoubleFunction load = second -> 100;
  private ServiceProfile profile = new ServiceProfile();
  private Limits limits = new Limits(2, 100);
  private int startupSeconds = 60;
  private long historySeconds = 600;
  private double earlierUtilization = 0.5;
  private OptionalInt earlierCount = OptionalInt.empty();
  private int scrapeSeconds = 15;
  private int scrapeOffsetSeconds;
  private int proxies = 1;
  private boolean nomad = true;
  private boolean deployments;
  private boolean hybrid;
  private boolean loadTested;
  private boolean byCpu;
  private int replicasOfANode = 1;
  private int nodeSeconds;
  private long seed = 1;
  private OptionalDouble assistedTarget = OptionalDouble.empty();
  private BrokerProfile broker = new BrokerProfile();
  private Optional<ReplicaKind> coarse = Optional.empty();
  private Optional<ModelProfile> model = Optional.empty();
  private Function<StateStore, Committer> committers = Installation.Setup::unobserved;

  /**
   * Returns the load of a shop: it opens within five minutes at 08:00, peaks at 16:00, and closes
   * from 20:00 to 22:00.
   */
  public static LongToDoubleFunction shop(double requestsPerSecond) {
    UnivariateFunction day =
        new LinearInterpolator()
            .interpolate(
                new double[] {0, 8, 8 + 5 / 60.0, 10.5, 12, 15, 16, 17, 20, 22, 24},
                new double[] {0.12, 0.12, 0.62, 0.64, 0.7, 0.9, 0.92, 0.9, 0.7, 0.12, 0.12});
    return second -> {
      double hour = second / 3600.0;
      double drift = 0.05 * StrictMath.sin(hour / 8.6 + 0.7) + 0.03 * StrictMath.sin(hour / 0.64);
      return requestsPerSecond * (1 + drift) * day.value(hour - 24 * Math.floor(hour / 24));
    };
  }

  /** Sets the requests per second, by the second since the optimizer took over. */
  public Scenario load(LongToDoubleFunction requestsPerSecond) {
    load = requestsPerSecond;
    return this;
  }

  public Scenario service(ServiceProfile replicasAndClients) {
    profile = replicasAndClients;
    return this;
  }

  /**
   * Plays the rates of each minute instead of single requests, for up to 30 days. Of the profile
   * only the throughput counts.
   */
  public Scenario coarse(ReplicaKind kind) {
    coarse = Optional.of(kind);
    return scrapes(COARSE_STEP_SECONDS, 0);
  }

  /**
   * Makes the replicas workers of a queue, with a promise of 99 % within a time. A plan comes in
   * each step.
   */
  public Scenario queue(String maxWait) {
    return proxies(1).policy(Parameter.SERVICE_LEVEL, 99).policy(Parameter.MAX_WAIT, maxWait);
  }

  /**
   * Makes the replicas 1 to 40 vLLM servers on Kubernetes, which start in five minutes. The promise
   * is that 99 % of the first tokens come within 2.5 s. An HPA's target is the running and waiting
   * requests, as a share of the slots.
   */
  public Scenario model(ModelProfile servers) {
    model = Optional.of(servers);
    policy.remove(Parameter.SERVICE_LEVEL);
    return onKubernetes().proxies(1).startup(300).limits(1, 40).earlierUtilization(0.25);
  }

  /** Lets each so many replicas wait for a new node. */
  public Scenario nodes(int replicasOfEach, int seconds) {
    replicasOfANode = replicasOfEach;
    nodeSeconds = seconds;
    return this;
  }

  /** Makes the load of the policy the CPU, which the profile of the service must have. */
  public Scenario byCpu() {
    byCpu = true;
    return this;
  }

  /** Sets the broker of that queue. */
  public Scenario broker(BrokerProfile profileOfBroker) {
    broker = profileOfBroker;
    return this;
  }

  public Scenario limits(int min, int max) {
    limits = new Limits(min, max);
    return this;
  }

  /** Sets the time from an order until its replicas get requests. */
  public Scenario startup(int seconds) {
    startupSeconds = seconds;
    return this;
  }

  /** Sets the time for which an HPA scales before the optimizer takes over. */
  public Scenario history(String length) {
    historySeconds = Event.seconds(length);
    return this;
  }

  /** Sets the target of that HPA, as a share of a replica's throughput. */
  public Scenario earlierUtilization(double share) {
    earlierUtilization = share;
    earlierCount = OptionalInt.empty();
    return this;
  }

  /** Lets a fixed count run during the history. */
  public Scenario earlierCount(int replicas) {
    earlierCount = OptionalInt.of(replicas);
    return this;
  }

  /** Sets the scrape interval, and the seconds by which scrapes follow its multiples. */
  public Scenario scrapes(int intervalSeconds, int offsetSeconds) {
    scrapeSeconds = intervalSeconds;
    scrapeOffsetSeconds = offsetSeconds;
    return this;
  }

  /** Leaves out the series of Nomad. */
  public Scenario onKubernetes() {
    nomad = false;
    return this;
  }

  /** Lets the optimizer assist an HPA with a target, as a share of a replica's throughput. */
  public Scenario assisting(double target) {
    assistedTarget = OptionalDouble.of(target);
    return this;
  }

  /** Lets Nomad refuse orders while it deploys an earlier one, or a rollout. */
  public Scenario withDeployments() {
    deployments = true;
    return this;
  }

  /** Lets the engine {@code hybrid} plan, whose rules see the workers' utilization as CPU. */
  public Scenario hybrid() {
    hybrid = true;
    return this;
  }

  public Scenario proxies(int count) {
    proxies = count;
    return this;
  }

  public Scenario policy(Parameter parameter, Object value) {
    policy.put(parameter, parameter.accept(value));
    return this;
  }

  /** Lets the policy state the rate of a load test: 90 % of that of a full replica at the start. */
  public Scenario loadTested() {
    loadTested = true;
    return this;
  }

  /** Gives the decisions to the state and the listeners of a running service. */
  public Scenario observedBy(Committer committer) {
    committers = store -> committer;
    return this;
  }

  /** Sets the seed of arrivals and work. */
  public Scenario seed(long number) {
    seed = number;
    return this;
  }

  public Scenario with(Event... further) {
    events.addAll(List.of(further));
    return this;
  }

  /** Returns the {@code latency_ms} of the policy in seconds; empty without one. */
  public Optional<Double> latencySeconds() {
    return Optional.ofNullable((Number) policy.get(Parameter.LATENCY_MS))
        .map(millis -> millis.doubleValue() / 1000);
  }

  /** Tells whether the policy limits the load of a replica. */
  public boolean statesALimit() {
    return policy.containsKey(Parameter.REQUESTS_PER_SECOND_PER_REPLICA)
        || policy.containsKey(Parameter.CONCURRENCY_PER_REPLICA)
        || policy.containsKey(Parameter.MAX_CPU_UTILIZATION);
  }

  public Limits limits() {
    return limits;
  }

  public ServiceProfile profile() {
    return profile;
  }

  /** Plays the history, and hands the service to the optimizer. */
  public Run start() {
    if (loadTested) {
      policy.putIfAbsent(
          Parameter.REQUESTS_PER_SECOND_PER_REPLICA, LOAD_TESTED_SHARE * profile.throughput());
    }
    Events all = new Events(origin(), events);
    SimulatedService service = simulated(all);
    Scrapes.Setup measured =
        new Scrapes.Setup(
            begin(),
            scrapeSeconds,
            coarse.isPresent(),
            proxies,
            nomad,
            100,
            service instanceof QueueService queue ? Optional.of(queue) : Optional.empty(),
            service instanceof ModelService servers ? Optional.of(servers) : Optional.empty(),
            profile.cpu().map(cpu -> new CpuScrapes.Setup(cpu, byCpu, startupSeconds)),
            profile.isCountedInside() || model.isPresent());
    Installation installation =
        new Installation(optimizer(), new Scrapes(measured, service.bucketBounds(), all), all);
    Simulation simulation = playHistory(simulation(service, all, Optional.of(installation)));
    return new Run(simulation, agent(optimizing(installation)), installation);
  }

  /** Returns the options of each request for a plan. */
  PlanRequest.Options options() {
    return new PlanRequest.Options(
        queueSetup().isPresent() ? STEP_SECONDS : PLAN_SECONDS,
        Optional.of("hybrid").filter(any -> hybrid),
        policy);
  }

  /** Goes on with a run under the present policy. */
  public Run takeOver(Run before) {
    return new Run(
        before.simulation(), agent(optimizing(before.installation())), before.installation());
  }

  private Autoscaler optimizing(Installation installation) {
    return assistedTarget.isPresent()
        ? new AssistedHpa(installation, options(), limits, assistedTarget.getAsDouble())
        : new SimulatedPlugin(installation, options(), limits, orderTiming());
  }

  /**
   * Model servers have the Kubernetes controller, which sees pending replicas however long they
   * wait.
   */
  private OrderTiming orderTiming() {
    OrderTiming nomad =
        SimulatedPlugin.timing(
            startupSeconds, deployments ? OrderTiming.NOMAD.interval() : Duration.ZERO);
    return model.isPresent()
        ? new OrderTiming(
            Duration.ofDays(1), Duration.ofSeconds(STEP_SECONDS), nomad.refusedAfter())
        : nomad;
  }

  /** Returns the steps from the beginning of the history on, if the optimizer never takes over. */
  public Stream<Step> withoutOptimizer() {
    return under(earlierAutoscaler());
  }

  /** Returns these steps under another autoscaler. */
  public Stream<Step> under(Autoscaler rule) {
    Simulation simulation = withoutInstallation();
    Agent agent = agent(rule);
    return Stream.iterate(simulation.step(agent), last -> simulation.step(agent));
  }

  /** Plays the history for an autoscaler other than the optimizer. */
  public Simulation afterTheHistory() {
    return playHistory(withoutInstallation());
  }

  /** Plays the history, and then for a time an HPA with a target that nothing assists. */
  public Timeline underAnHpa(double target, String length) {
    return afterTheHistory().play(agent(AssistedHpa.alone(target)), Event.seconds(length));
  }

  private Simulation withoutInstallation() {
    Events all = new Events(origin(), events);
    return simulation(simulated(all), all, Optional.empty());
  }

  private Simulation playHistory(Simulation simulation) {
    Agent earlier = agent(earlierAutoscaler());
    while (simulation.epochSecond() < origin()) {
      simulation.step(earlier);
    }
    return simulation;
  }

  private Optional<QueueService.Setup> queueSetup() {
    return Optional.ofNullable((Integer) policy.get(Parameter.MAX_WAIT))
        .map(seconds -> new QueueService.Setup(seconds, broker, seed));
  }

  private long origin() {
    return ORIGIN + scrapeOffsetSeconds;
  }

  private long begin() {
    return origin() - historySeconds / scrapeSeconds * scrapeSeconds;
  }

  private SimulatedService simulated(Events all) {
    long origin = origin();
    LongToDoubleFunction rates = now -> load.applyAsDouble(now - origin);
    if (queueSetup().isPresent()) {
      return new QueueService(queueSetup().get(), profile, rates, all);
    }
    if (model.isPresent()) {
      return new ModelService(
          new ModelService.Setup(model.get(), latencySeconds().orElse(FIRST_TOKEN_SECONDS), seed),
          rates,
          all);
    }
    return coarse.isPresent() ? byRates(rates, all) : new RequestService(profile, rates, all, seed);
  }

  private Simulation simulation(
      SimulatedService service, Events all, Optional<Installation> installation) {
    int step =
        coarse.isPresent() ? scrapeSeconds : ArithmeticUtils.gcd(STEP_SECONDS, scrapeSeconds);
    int first =
        earlierCount.orElse(
            Autoscaler.wholeReplicas(
                load.applyAsDouble(begin() - origin())
                    / model.map(ModelProfile::throughput).orElseGet(profile::throughput)
                    / earlierUtilization));
    Cluster cluster = new Cluster(limits.clamp(first), startupSeconds, all);
    cluster.addNodesOnDemand(replicasOfANode, nodeSeconds);
    if (deployments) {
      cluster.refuseOrdersWhileDeploying();
    }
    return new Simulation(new TimeGrid(begin(), step, 1), service, cluster, installation);
  }

  private Autoscaler earlierAutoscaler() {
    return earlierCount.isPresent()
        ? snapshot -> earlierCount
        : AssistedHpa.alone(earlierUtilization);
  }

  private SimulatedService byRates(LongToDoubleFunction rates, Events all) {
    TimeGrid grid = new TimeGrid(begin() - scrapeSeconds, scrapeSeconds, COARSE_STEPS);
    double[] ofSteps = new double[grid.length()];
    Arrays.setAll(ofSteps, step -> rates.applyAsDouble(grid.epochSecondAt(step)));
    ReplicaKind kind = coarse.orElseThrow();
    return new RateService(
        new PlayedTrace("scenario", new Trace(grid, ofSteps), 1, profile.throughput()),
        new RateService.Replicas(
            kind, kind.latencySeconds(profile.throughput()), true, false, false),
        all);
  }

  /** Returns the agent that orders the counts of an autoscaler, within the limits. */
  public Agent agent(Autoscaler autoscaler) {
    return new Agent(autoscaler, new Agent.Policy(limits, STEP_SECONDS, 0, 0, true));
  }

  /**
   * All settings are the defaults, but {@code exact} plans: the time limit of SCIP is not virtual.
   */
  private Installation.Setup optimizer() {
    OptimizerConfig config = Configuration.of(Map.of());
    WindowSettings window =
        coarse.isPresent()
            ? Installation.Setup.coarseWindow(
                scrapeSeconds, 60 * config.trainingWindowMinutes() / scrapeSeconds)
            : PrometheusWiring.prometheus(config).window();
    Engine exact = new ExactEngine();
    EngineRegistry engines =
        new EngineRegistry(
            hybrid ? List.of(exact, new Hybrid(exact)) : List.of(exact),
            EngineRegistry.Roles.only("exact"));
    return new Installation.Setup(
        config,
        window,
        new PlanningSettings(engines, Map.of(), window.stepSeconds()),
        UnaryOperator.identity(),
        committers);
  }

  /** Formats a second of the run as hours, minutes and seconds. */
  public static String clock(long second) {
    return String.format(
        Locale.ROOT, "%02d:%02d:%02d", second / 3600, second / 60 % 60, second % 60);
  }

  /** Describes the service, and lists the events. */
  @Override
  public String toString() {
    return "%s; %s, startup %d s, %d proxies scraped every %d s, %s"
            .formatted(
                model.isPresent() ? model.get() : profile,
                limits,
                startupSeconds,
                proxies,
                scrapeSeconds,
                policy)
        + (queueSetup().isPresent() ? ", " + broker : "")
        + (byCpu ? ", by CPU" : "")
        + (hybrid ? ", hybrid" : "")
        + (deployments ? ", deployments block orders" : "")
        + ", history of %d s".formatted(historySeconds)
        + (earlierCount.isPresent() ? " on " + earlierCount.getAsInt() + " replicas" : "")
        + events.stream()
            .sorted(Comparator.comparingLong(Event::second))
            .map(event ->
                String.format(
                    Locale.ROOT,
                    "%n%s %s %.2f for %d s",
                    clock(event.second()),
                    event.fault(),
                    event.amount(),
                    event.lengthSeconds()))
            .collect(Collectors.joining());
  }
}
