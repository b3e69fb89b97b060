package io.productify.optimizer.adapters.prometheus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.adapters.prometheus.client.Endpoint;
import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.client.PrometheusClient;
import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.client.SampleSeries;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SignalSettings;
import io.productify.optimizer.learn.objectives.ObjectivesCache;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.LatencyObjective;
import io.productify.optimizer.load.MetricNames;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.Outcomes;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.simulation.fault.Events;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.prometheus.Scrapes;
import io.productify.optimizer.simulation.prometheus.SimulatedPrometheus;
import io.productify.optimizer.simulation.service.RequestService;
import io.productify.optimizer.simulation.service.ServiceProfile;
import io.productify.optimizer.simulation.service.Traffic;
import io.productify.optimizer.testing.Await;
import io.productify.optimizer.time.VirtualScheduler;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Gives the same scrapes to the simulated Prometheus and to a real one, and sends every query of
 * the readers to both.
 */
@Tag("real-prometheus")
class RealSimulatedAnswersTest {

  private static final long BEGIN = Instant.parse("2026-01-05T00:00:00Z").getEpochSecond();
  private static final int PROXIES = 2;
  private static final int LATE_SECOND = 2100;
  private static final ScalingTarget SHOP =
      ScalingTarget.of(
              "web",
              new Identity(
                  "shop", "", "", Optional.of(new NamedLoad("traefik", "shop")), List.of()),
              "")
          .withRefusalsApart();

  private final Events events =
      new Events(
          BEGIN,
          List.of(
              Fault.LOST_SCRAPES.of(1).at("10m").lasting("15s"),
              Fault.LOST_SCRAPES.of(1).at("14m").lasting("2m"),
              Fault.LOST_SCRAPES.of(2).at("20m").lasting("6m"),
              Fault.SURGE.of(1.6).at("28m").lasting("3m"),
              Fault.RATE_LIMITED.of(50).at("9m").lasting("8m"),
              Fault.SCAN.of(70).at("12m").lasting("20m"),
              Fault.LATE_SCRAPES.of(3600).at(LATE_SECOND + "s")));
  private final RemoteWrite written = new RemoteWrite(Instant.EPOCH);
  private final Map<String, Double> totals = new HashMap<>();
  private final List<Asked> asked = new ArrayList<>();

  private record Asked(List<String> names, String promQl, TimeGrid grid) {}

  @ParameterizedTest(name = "every {0} s, {1} s after its multiples")
  @CsvSource({"15, 0", "15, 7", "5, 2", "60, 20"})
  void bothGiveTheSameAnswers(int interval, int offset, @TempDir Path folder)
      throws IOException, InterruptedException {
    VirtualScheduler scheduler = new VirtualScheduler(Instant.ofEpochSecond(BEGIN));
    QueryApi simulated =
        new SimulatedPrometheus(play(interval, BEGIN + offset), events, scheduler, 1000);
    read(new QueryApi.Connector(endpoint -> recording(simulated), scheduler), scheduler);
    Set<String> answered = new TreeSet<>();
    Vertx vertx = Vertx.vertx();
    try (RealPrometheus prometheus = RealPrometheus.receiving(Store.PROMETHEUS_2, folder);
        QueryApi real =
            new PrometheusClient(
                vertx,
                Endpoint.of(prometheus.url()).at(prometheus.url(), Await.LIMIT_MILLIS),
                () -> {})) {
      written.to(prometheus);
      // The simulated store has one service, and so no names to propose.
      asked.removeIf(query -> query.promQl().contains("\"names 0\""));
      for (Asked query : asked) {
        Map<String, Double> expected = samples(real, query);
        Map<String, Double> actual = samples(simulated, query);
        assertThat(actual.keySet()).isEqualTo(expected.keySet());
        expected.forEach((key, value) ->
            assertThat(actual.get(key)).as(key).isCloseTo(value, within(1e-6 * (1 + value))));
        expected.keySet().forEach(key -> answered.add(key.split("/", -1)[0]));
      }
    } finally {
      vertx.closeAndAwait();
    }
    assertThat(answered)
        .contains(
            "pfy_total_requests",
            "ceiling",
            "reporters",
            "scrape_interval",
            "outcome_requests",
            "outcome_mean",
            "without_work",
            "without_work_seconds",
            "unanswered share",
            "latency floor",
            "latency buckets",
            "outcome_buckets",
            "outcome_complete",
            "outcome_replaced",
            "backfill_requests",
            "traefik_router_requests_total",
            "request rate",
            "running",
            "latency seconds",
            "response seconds");
  }

  private Scrapes play(int interval, long first) {
    RequestService service =
        new RequestService(
            new ServiceProfile().alwaysFails(0.05).clientsLeave(0.02), now -> 100, events, 1);
    Scrapes scrapes =
        new Scrapes(
            new Scrapes.Setup(first, interval, false, PROXIES, true, 100),
            service.bucketBounds(),
            events);
    Traffic.Counted counted =
        new Traffic.Counted(0, 0, 0, new double[service.bucketBounds().length]);
    for (long now = first; now < BEGIN + 2700; now += interval) {
      int ready = now < BEGIN + 700 ? 8 : now < BEGIN + 1600 ? 10 : 7;
      scrapes.scrape(service.snapshot(now, ready, ready));
      counters(counted, service.bucketBounds())
          .forEach((series, rate) -> totals.merge(series, rate * interval / PROXIES, Double::sum));
      if (now < BEGIN + LATE_SECOND) {
        write(now, ready);
      }
      counted = service.play(now, interval, ready).counted();
      scrapes.count(counted, interval);
    }
    return scrapes;
  }

  private static Map<String, Double> counters(Traffic.Counted counted, double[] bounds) {
    String duration = "traefik_router_request_duration_seconds_";
    Map<String, Double> rates =
        new HashMap<>(
            Map.of(
                "traefik_router_requests_total{code=200,",
                counted.requests() - counted.failed() - counted.clientErrors().abandoned(),
                "traefik_router_requests_total{code=499,",
                counted.clientErrors().abandoned(),
                "traefik_router_requests_total{code=429,",
                counted.clientErrors().refused(),
                "traefik_router_requests_total{code=404,",
                counted.clientErrors().notFound(),
                duration + "count{code=404,",
                counted.clientErrors().notFound(),
                duration + "sum{code=404,",
                counted.clientErrors().notFound() * Traffic.NO_WORK_SECONDS,
                "traefik_router_requests_total{code=500,",
                counted.failed(),
                duration + "sum{",
                counted.seconds(),
                duration + "count{",
                counted.requests(),
                duration + "bucket{le=+Inf,",
                counted.requests()));
    for (int i = 0; i < bounds.length; i++) {
      rates.put(duration + "bucket{le=" + bounds[i] + ",", counted.within()[i]);
    }
    return rates;
  }

  private void write(long now, int ready) {
    for (int proxy = 0; proxy < PROXIES; proxy++) {
      double up = proxy < events.amount(Fault.LOST_SCRAPES, now).orElse(0) ? Double.NaN : 1;
      String labels = "service=shop,instance=p" + proxy + "}";
      written.scraped("up{instance=p" + proxy + "}", now, up == 1 ? 1 : 0);
      totals.forEach((series, total) -> written.scraped(series + labels, now, up * total));
      for (int replica = 0; replica < 10; replica++) {
        written.scraped(
            "traefik_service_server_up{url=r" + replica + "," + labels,
            now,
            replica < ready ? up : Double.NaN);
      }
    }
    for (int replica = 0; replica < 10; replica++) {
      String labels = "{task_group=web,task=server,alloc_id=a" + replica + "}";
      written.scraped(
          MetricNames.ALLOCS_CPU_ALLOCATED + labels, now, replica < ready ? 1000 : Double.NaN);
      written.scraped(
          MetricNames.ALLOCS_MEMORY_ALLOCATED + labels,
          now,
          replica < ready ? 512 << 20 : Double.NaN);
    }
  }

  /**
   * Lets the readers ask all that a plan asks, through the faults and until the samples are stale.
   */
  private static void read(QueryApi.Connector connector, VirtualScheduler scheduler) {
    PrometheusSettings settings = PrometheusSettings.of("http://127.0.0.1");
    PrometheusMetricsSource source =
        new PrometheusMetricsSource(connector, settings, SignalSettings.defaults());
    Outcomes.Query outcomes =
        new Outcomes.Query(
            30, OptionalDouble.of(0.5), 10, 130, 200, Optional.of(new Outcomes.Span(200, 100)));
    for (int second = 500; second < 2600; second += 53) {
      scheduler.await(
          source.read(
              new MetricsSource.MetricsQuery(
                  SHOP,
                  8,
                  Instant.ofEpochSecond(BEGIN + second),
                  MetricsSource.Size.REQUIRED,
                  false,
                  Optional.of(outcomes))));
    }
    scheduler.await(source.history(SHOP, new TimeGrid(BEGIN, 300, 9)));
    ObjectivesCache histories =
        new ObjectivesCache(
            new PrometheusSignals(connector, settings, SignalSettings.defaults()), 2);
    Stream.of(Optional.<LatencyObjective>empty(), Optional.of(new LatencyObjective(0.5, 95)))
        .forEach(latency ->
            scheduler.await(
                histories.earlier(SHOP, 99.9, latency, Instant.ofEpochSecond(BEGIN + 2400))));
  }

  private QueryApi recording(QueryApi simulated) {
    return new QueryApi() {
      @Override
      public Uni<PrometheusAnswer> range(List<String> names, String promQl, TimeGrid grid) {
        asked.add(new Asked(names, promQl, grid));
        return simulated.range(names, promQl, grid);
      }

      @Override
      public Uni<PrometheusAnswer> instant(List<String> names, String promQl, Instant at) {
        return range(names, promQl, new TimeGrid(at.getEpochSecond(), 1, 1));
      }
    };
  }

  /**
   * Returns the values by query, bucket or status, and second. The buckets and the series of all
   * proxies add up.
   */
  private static Map<String, Double> samples(QueryApi store, Asked query) {
    Map<String, Double> samples = new TreeMap<>();
    for (SampleSeries series :
        store.range(query.names(), query.promQl(), query.grid()).await().indefinitely().series()) {
      String name =
          series.labels().getOrDefault(PromQl.SERIES, query.names().get(0))
              + "/"
              + series.label("le")
              + series.label("code")
              + "/";
      for (int i = 0; i < series.values().length; i++) {
        if (!Double.isNaN(series.values()[i])) {
          samples.merge(
              name + ((long) series.epochSeconds()[i] - BEGIN),
              series.values()[i],
              name.contains("buckets") || name.startsWith("convention") ? Double::sum : Math::max);
        }
      }
    }
    return samples;
  }
}
