package io.productify.optimizer.tools.report.survey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
import io.productify.optimizer.load.fleet.FleetSource;
import io.productify.optimizer.load.fleet.Workload;
import io.productify.optimizer.load.fleet.Workload.Kind;
import io.productify.optimizer.load.source.FoundLoad;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.view.advice.Platform;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Four replicas of one core serve 100 requests/s, each of which takes 10 ms of CPU. */
class CalibrationTest {

  private record Fleet(List<Workload> all) implements FleetSource {
    @Override
    public List<FoundLoad> loads(Instant at) {
      return List.of();
    }

    @Override
    public List<Workload> workloads(Instant at) {
      return all;
    }

    @Override
    public Workload.Spec spec(Workload workload, Instant at) {
      return new Workload.Spec(Double.NaN, Double.NaN, 1, 1, 1, 20);
    }

    @Override
    public UsageHistory history(FoundLoad load, Optional<Workload> workload, TimeGrid grid) {
      return new UsageHistory(grid, Map.of())
          .with(Usage.REQUEST_RATE, step -> 100)
          .with(Usage.RUNNING, step -> workload.isPresent() ? 4 : 1)
          .with(Usage.RESPONSE_SECONDS, step -> 0.01)
          .with(Usage.CORES, step -> 1);
    }
  }

  private static Calibration of(String namespace, String app, Workload... workloads) {
    TimeGrid day =
        TimeGrid.endingAt(Instant.EPOCH, ServiceHistory.STEP_SECONDS, ServiceHistory.DAY);
    Identity identity =
        new Identity(app, namespace, "", Optional.of(new NamedLoad("traefik", "shop")), List.of());
    return new FleetSurvey(new Fleet(List.of(workloads)), ReportOptions.of(day, Platform.NOMAD))
        .calibration(ScalingTarget.of("", identity, ""), 0.5);
  }

  private static Workload deployment(String namespace, String name) {
    return new Workload(Kind.DEPLOYMENT, "", namespace, name, "");
  }

  @ParameterizedTest
  @CsvSource({"DEPLOYMENT, shop, KUBERNETES", "SWARM, stack_shop, SWARM"})
  void aReplicaIsEstimatedOnEachPlatform(Kind kind, String name, Platform platform) {
    Calibration found = of("", "shop", new Workload(kind, "", "", name, ""));

    assertThat(found.platform()).isEqualTo(platform);
    assertThat(Objects.requireNonNull(found.estimate()).rate()).isCloseTo(50, within(1e-9));
    assertThat(Objects.requireNonNull(found.startupSeconds()).value()).isEqualTo(20);
  }

  @Test
  void aNamedWorkloadComesBeforeThatOfTheLoadsName() {
    assertThat(of("", "store", deployment("prod", "shop"), deployment("prod", "store")).replicas())
        .startsWith("deployment/prod/store");
  }

  @Test
  void ofTwoNamesakesNoneIsTakenWithoutANamespace() {
    Workload[] both = {deployment("prod", "shop"), deployment("test", "shop")};

    assertThat(of("", "shop", both).replicas()).contains("several workloads", "--namespace");
    assertThat(of("", "shop", both).estimate()).isNull();
    assertThat(of("test", "shop", both).replicas()).startsWith("deployment/test/shop");
  }

  @Test
  void aSingleReporterIsNotTakenForAReplica() {
    assertThat(of("", "shop").served()).isNull();
    assertThat(of("", "shop").replicas()).contains("no series counts them");
  }
}
