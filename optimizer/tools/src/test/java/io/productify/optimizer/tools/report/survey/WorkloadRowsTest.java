package io.productify.optimizer.tools.report.survey;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
import io.productify.optimizer.load.fleet.FleetSource;
import io.productify.optimizer.load.fleet.Workload;
import io.productify.optimizer.load.source.FoundLoad;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.simulation.InventedFleet;
import io.productify.optimizer.tools.report.survey.ServiceReport.Planned;
import io.productify.optimizer.tools.report.survey.ServiceReport.Verdict;
import io.productify.optimizer.view.advice.Platform;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.DoubleUnaryOperator;
import java.util.function.IntToDoubleFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Workloads of ten pods of one core. At their peak they have 200 requests or items a second. */
@Tag("slow")
class WorkloadRowsTest {

  private static final TimeGrid PERIOD =
      InventedFleet.PERIOD.part(10 * ServiceHistory.DAY, 14 * ServiceHistory.DAY);
  private static final double CORES_PER_REQUEST = 0.005;

  /**
   * @param loads each has the traffic of the workload that it maps to
   * @param seconds the response time at a rate
   */
  private record Written(
      List<String> names, Map<FoundLoad, String> loads, DoubleUnaryOperator seconds)
      implements FleetSource {

    @Override
    public List<FoundLoad> loads(Instant at) {
      return List.copyOf(loads.keySet());
    }

    @Override
    public List<Workload> workloads(Instant at) {
      return names.stream()
          .map(name -> new Workload(Workload.Kind.DEPLOYMENT, "", "prod", name, ""))
          .toList();
    }

    @Override
    public Map<String, String> owners(Instant at) {
      return Map.of("prod/api-1", "deployment/prod/api");
    }

    @Override
    public Workload.Spec spec(Workload workload, Instant at) {
      return new Workload.Spec(Double.NaN, Double.NaN, 1, 1, 1, 30);
    }

    @Override
    public UsageHistory history(FoundLoad load, Optional<Workload> workload, TimeGrid grid) {
      String name =
          load.load().isCpu() ? workload.orElseThrow().name() : loads.getOrDefault(load, "");
      IntToDoubleFunction rate =
          step -> name.equals("unscraped") ? Double.NaN : rate(name, grid.epochSecondAt(step));
      IntToDoubleFunction cores = step -> CORES_PER_REQUEST * rate.applyAsDouble(step);
      UsageHistory pods =
          new UsageHistory(grid, Map.of())
              .with(Usage.RUNNING, step -> workload.isPresent() ? 10 : Double.NaN)
              .with(Usage.CORES, cores);
      if (load.load().isCpu()) {
        return pods.with(Usage.REQUEST_RATE, cores);
      }
      UsageHistory loaded = pods.with(Usage.REQUEST_RATE, rate);
      return load.isQueue()
          ? loaded
              .with(Usage.BACKLOG, step -> 0.1 * rate.applyAsDouble(step))
              .with(Usage.FINISHED, rate)
          : loaded
              .with(Usage.FAILED_SHARE, step -> 1e-4)
              .with(
                  Usage.RESPONSE_SECONDS, step -> seconds.applyAsDouble(rate.applyAsDouble(step)));
    }

    /** All share the day, and each has its own noise. */
    private static double rate(String name, long epochSecond) {
      if (name.equals("full")) {
        return Math.min(150, rate("api", epochSecond));
      }
      if (name.equals("half")) {
        return rate("api", epochSecond) / 2;
      }
      double noise = new SplittableRandom(31L * name.hashCode() + epochSecond).nextGaussian();
      return (120 + 80 * StrictMath.sin(2 * Math.PI * (double) epochSecond / 86_400))
          * (1 + 0.03 * noise);
    }
  }

  private static FoundLoad load(String name, boolean queue, String... pods) {
    return new FoundLoad(
        NamedLoad.parse(name, ""),
        "prod",
        List.of(),
        1,
        OptionalInt.empty(),
        queue,
        Set.of(pods),
        new FoundLoad.Counter(name.startsWith("nginx"), pods.length));
  }

  private static Map<String, ServiceReport> rows(Written fleet) {
    return new FleetSurvey(fleet, ReportOptions.of(PERIOD, Platform.KUBERNETES))
        .services().stream()
            .map(Supplier::get)
            .collect(Collectors.toMap(ServiceReport::name, row -> row));
  }

  private static ServiceReport row(Map<String, ServiceReport> rows, String name) {
    return Objects.requireNonNull(rows.get(name), name);
  }

  private static ServiceReport api(DoubleUnaryOperator seconds) {
    return row(
        rows(new Written(List.of("api"), Map.of(load("nginx:api", false), "api"), seconds)),
        "prod/api");
  }

  @Test
  void eachWorkloadHasOneRowByItsPodsItsCpuOrItsCause() {
    Map<String, ServiceReport> rows =
        rows(
            new Written(
                List.of("api", "shop", "worker", "unscraped"),
                Map.of(
                    load("micrometer:shop", false, "prod/api-1"), "api",
                    load("nginx:api", false), "api",
                    load("rabbitmq:orders", true), "worker"),
                rate -> 0.1));

    assertThat(rows).containsOnlyKeys("prod/api", "prod/shop", "prod/worker", "prod/unscraped");
    assertThat(row(rows, "prod/api").otherLoads()).containsExactly("prod/micrometer:shop");
    assertThat(row(rows, "prod/shop").load()).isEqualTo("cpu");
    assertThat(row(rows, "prod/shop").verdict()).isEqualTo(Verdict.SAVES);
    assertThat(row(rows, "prod/shop").use().cpuPercent()).isBetween(5.5, 6.5);
    assertThat(Objects.requireNonNull(row(rows, "prod/worker").planned()).configuration())
        .contains("rabbitmq:orders", "name: \"worker\"", "maxWait: \"1m\"");
    assertThat(row(rows, "prod/unscraped").cause()).contains("neither its requests nor its CPU");
    assertThat(row(rows, "prod/unscraped").use().replicas().most()).isEqualTo(10);
  }

  @Test
  void aRouterOfTraefikAndItsBackendAreOneLoad() {
    String route = "traefik:httproute-prod-api-gw-prod-main-ep-web-0-0123456789abcdef0123-";
    FoundLoad router = load(route + "wrr@kubernetesgateway", false);
    FoundLoad backend = load(route + "svc-prod-api-0@kubernetesgateway", false);

    Written fleet = new Written(List.of("api"), Map.of(router, "api", backend, "api"), rate -> 0.1);

    assertThat(row(rows(fleet), "prod/api").load()).endsWith(router.load().text());
  }

  @Test
  void cpuGivesALikelySavingUnlessResponsesSlowDownAtThePeaks() {
    Planned idle = Objects.requireNonNull(api(rate -> 0.1).planned());
    Planned pooled =
        Objects.requireNonNull(api(rate -> 0.1 + 0.02 * Math.pow(rate / 200, 6)).planned());

    assertThat(idle.likelySavedHoursPerWeek()).isGreaterThan(2 * idle.savedHoursPerWeek());
    assertThat(idle.likelyReplicas().most()).isEqualTo(2);
    assertThat(idle.replicas().most()).as("no more than ran").isEqualTo(10);
    assertThat(idle.serviceLevel()).as("99.99 % were kept without room").isEqualTo(99.95);
    assertThat(pooled.likelySavedHoursPerWeek()).isNaN();
    assertThat(pooled.likelyWithheld()).contains("slower");
  }

  /** At 5 ms, a replica is nearly idle at its 20 requests per second. */
  @Test
  void onlyARateThatReplicasHaveServedIsProven() {
    assertThat(api(rate -> 0.005).ran(ServiceReport.Past::provenRate)).isBetween(19.0, 21.0);
  }

  private static ServiceReport apiWith(Map<FoundLoad, String> loads) {
    return row(rows(new Written(List.of("api"), loads, rate -> 0.4)), "prod/api");
  }

  /** Both loads have the same rate in the last minute. */
  @Test
  void replicasThatCountClearlyMoreOverADayStayTheLoadAndGetTheSettingForTheirSaving() {
    ServiceReport api =
        apiWith(Map.of(load("http:api", false), "api", load("nginx:api", false), "half"));

    assertThat(api.load()).isEqualTo("prod/http:api");
    assertThat(Objects.requireNonNull(api.countedInside()).advice())
        .contains("If all requests passed nginx:api", "sees_overload");
    assertThat(Objects.requireNonNull(api.planned()).estimate())
        .extracting(ServiceReport.Estimate::setting)
        .isEqualTo("load.maxCpuUtilization: 70");
    assertThat(api.verdict()).isEqualTo(Verdict.SAVES);
  }

  /** Each pod has six workers, and so counts at most 15 requests a second. */
  @Test
  void aRateAtWhichReplicasMayHaveBeenFullIsAdvisedOnlyBehindAProxy() {
    ServiceReport inside = apiWith(Map.of(load("default:api", false), "full"));
    ServiceReport proxied = apiWith(Map.of(load("nginx:api", false), "full"));

    assertThat(inside.ran(ServiceReport.Past::provenRate)).isBetween(10.0, 0.8 * 15);
    assertThat(inside.replayed(planned -> planned.replicas().most())).isGreaterThan(12);
    assertThat(Objects.requireNonNull(inside.planned()).configuration())
        .containsPattern("requests_per_second_per_replica: 1[012]}");
    assertThat(inside.replayed(Planned::likelySavedHoursPerWeek)).isNaN();
    assertThat(proxied.ran(ServiceReport.Past::provenRate)).isEqualTo(15);
    assertThat(proxied.countedInside()).isNull();
  }
}
