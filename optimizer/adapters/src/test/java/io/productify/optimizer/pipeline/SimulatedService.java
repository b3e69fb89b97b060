package io.productify.optimizer.pipeline;

import io.productify.optimizer.adapters.prometheus.PrometheusMetricsSource;
import io.productify.optimizer.adapters.prometheus.RealPrometheus;
import io.productify.optimizer.adapters.prometheus.RemoteWrite;
import io.productify.optimizer.adapters.prometheus.client.Access;
import io.productify.optimizer.adapters.prometheus.client.Endpoint;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.adapters.prometheus.settings.WindowSettings;
import io.productify.optimizer.forecast.HistoryMemory;
import io.productify.optimizer.forecast.HistoryMemory.HistorySettings;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.forecast.ensemble.EnsembleFitter;
import io.productify.optimizer.forecast.ensemble.ForecastSettings;
import io.productify.optimizer.forecast.fit.FitCache;
import io.productify.optimizer.forecast.fit.FitListener;
import io.productify.optimizer.forecast.fit.LoadForecaster;
import io.productify.optimizer.load.PluginSamples;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.pipeline.Decision.Mode;
import io.productify.optimizer.plan.engine.exact.ExactEngine;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.testing.Await;
import io.vertx.mutiny.core.Vertx;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.function.IntToDoubleFunction;

/**
 * Replicas that share a load, write their counters into a real Prometheus, and follow the plans
 * that are made from it. Times are seconds from the first plan, with an hour of samples before it.
 * A replica serves 100 requests a second, from one step after its order.
 */
final class SimulatedService implements AutoCloseable {

  private static final int STEP = Pipelines.STEP_SECONDS;
  private static final int PAST_SECONDS = 3600;

  /** The fate of one scrape of one replica. */
  @FunctionalInterface
  interface Damage {
    /** Returns the sample as it reaches the store; empty if it is lost. */
    Optional<Sample> of(int replica, Sample scraped);

    default Damage and(Damage other) {
      return (replica, scraped) -> of(replica, scraped).flatMap(left -> other.of(replica, left));
    }
  }

  /** The counters of requests and of their seconds at a time, and when the store has them. */
  record Sample(int second, int arrives, double requests, double busySeconds) {}

  private static final class Replica {
    final int number;
    final Deque<Sample> underWay = new ArrayDeque<>();
    double requests;
    double busySeconds;

    Replica(int number, double requests) {
      this.number = number;
      this.requests = requests;
      this.busySeconds = 0.1 * requests;
    }
  }

  /** These are set before the first call of {@link #playUntil}. */
  IntToDoubleFunction responseSeconds = second -> 0.1;

  Damage damage = (replica, scraped) -> Optional.of(scraped);
  int scrapeSeconds = STEP;
  double noise = 0.02;
  Limits limits = new Limits(1, 1000);
  final Map<Parameter, Object> parameters =
      new HashMap<>(
          Map.of(Parameter.SERVICE_LEVEL, 99.9, Parameter.REQUESTS_PER_SECOND_PER_REPLICA, 100.0));

  /** Series that no replica exports, by metric. */
  final Map<String, IntToDoubleFunction> shared = new HashMap<>();

  final List<Decision> decisions = new ArrayList<>();

  private final String app = UUID.randomUUID().toString();
  private final RealPrometheus store;
  private final IntToDoubleFunction load;
  private final PrometheusMetricsSource source;
  private final PlanningPipeline pipeline;
  private final Random random = new Random(1);
  private final List<Replica> all = new ArrayList<>();
  private final List<Replica> serving = new ArrayList<>();
  private int starting;
  private int now = -PAST_SECONDS;

  /** The first replicas have counted for three days. */
  SimulatedService(RealPrometheus store, Vertx vertx, IntToDoubleFunction load, int replicas) {
    this.store = store;
    this.load = load;
    this.source = source(store, vertx, SeriesSettings.defaults());
    this.pipeline = pipeline(source);
    add(replicas, 3 * 86_400 * 100);
  }

  static PlanningPipeline pipeline(PrometheusMetricsSource source) {
    ExactEngine engine = new ExactEngine();
    FitListener deaf = new FitListener() {};
    return Pipelines.pipeline(
        Pipelines.sources(
            source,
            new HistoryMemory(source, new HistorySettings(3, 300, 600), 1),
            name -> LocalCalendar.UTC),
        new LoadForecaster(
            new FitCache(new EnsembleFitter(ForecastSettings.DEFAULT), 1, deaf, () -> 0), deaf),
        Pipelines.deciders(
            List.of(engine), engine, Pipelines.committer(Mode.SERVE, new RecordingListener())),
        Runnable::run);
  }

  static PrometheusMetricsSource source(RealPrometheus store, Vertx vertx, SeriesSettings series) {
    Endpoint endpoint =
        new Endpoint(store.url(), Await.LIMIT_MILLIS, Optional.empty(), Access.open());
    return new PrometheusMetricsSource(
        vertx,
        new PrometheusSettings(endpoint, new WindowSettings(STEP, 60, 600), series),
        () -> {});
  }

  private void add(int replicas, double requests) {
    for (int i = 0; i < replicas; i++) {
      all.add(new Replica(all.size(), requests));
      serving.add(all.get(all.size() - 1));
    }
  }

  /** Writes the load of some days before the hour of the first replicas. */
  void knownFor(int days) throws IOException, InterruptedException {
    RemoteWrite samples = new RemoteWrite(Pipelines.NOW);
    double requests = 0;
    for (int second = -days * 86_400; second <= now; second += 60) {
      requests += 60 * load.applyAsDouble(second) * (1 + noise / 2 * random.nextGaussian());
      samples.sample("pfy_total_requests{app=" + app + ",instance=earlier}", second, requests);
    }
    samples.to(store);
  }

  /** Plays on, with a plan at each step from 0, and returns the first counts of all plans. */
  List<Integer> playUntil(int second) throws IOException, InterruptedException {
    RemoteWrite samples = new RemoteWrite(Pipelines.NOW);
    while (now < second) {
      serve(samples);
      if (now >= 0 && now % STEP == 0) {
        samples.to(store);
        samples = new RemoteWrite(Pipelines.NOW);
        follow();
      }
    }
    samples.to(store);
    return decisions.stream().map(decision -> decision.desired()[0]).toList();
  }

  private void serve(RemoteWrite samples) {
    double rate = load.applyAsDouble(now) * (1 + noise * Math.sqrt(STEP) * random.nextGaussian());
    double seconds = responseSeconds.applyAsDouble(now);
    now++;
    for (Replica replica : serving) {
      replica.requests += Math.max(0, rate) / serving.size();
      replica.busySeconds += Math.max(0, rate) / serving.size() * seconds;
      if (Math.floorMod(now + 7 * replica.number + 3, scrapeSeconds) == 0) {
        damage
            .of(replica.number, new Sample(now, now, replica.requests, replica.busySeconds))
            .ifPresent(replica.underWay::add);
      }
    }
    for (Replica replica : all) {
      while (!replica.underWay.isEmpty() && replica.underWay.element().arrives() <= now) {
        Sample sample = replica.underWay.remove();
        String labels = "{app=%s,instance=i%d}".formatted(app, replica.number);
        samples
            .sample("pfy_total_requests" + labels, sample.second(), sample.requests())
            .sample("pfy_response_time_seconds_count" + labels, sample.second(), sample.requests())
            .sample(
                "pfy_response_time_seconds_sum" + labels, sample.second(), sample.busySeconds());
      }
    }
    if (now % STEP == 0) {
      shared.forEach((metric, value) ->
          samples.sample(metric + "{app=" + app + "}", now, value.applyAsDouble(now)));
    }
  }

  /** Like Nomad, it may remove any replica: it takes the newest. */
  private void follow() {
    add(starting, 0);
    PlanRequest request =
        new PlanRequest(
            ScalingTarget.of("web", app, "server"),
            new PlanRequest.Check("check", "prometheus", new PluginSamples("", List.of())),
            new PlanRequest.Counts(serving.size(), 0, limits),
            new PlanRequest.Options(STEP, Optional.empty(), parameters));
    Decision decision = Pipelines.plan(pipeline, request, Pipelines.NOW.plusSeconds(now));
    decisions.add(decision);
    int count = decision.desired()[0];
    starting = Math.max(0, count - serving.size());
    serving.subList(Math.min(count, serving.size()), serving.size()).clear();
  }

  Decision newest() {
    return decisions.get(decisions.size() - 1);
  }

  @Override
  public void close() {
    source.close();
  }
}
