package io.productify.optimizer.tools.report.survey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
import io.productify.optimizer.load.fleet.Container;
import io.productify.optimizer.load.fleet.Container.Measure;
import io.productify.optimizer.load.fleet.Containers;
import io.productify.optimizer.load.fleet.Workload;
import io.productify.optimizer.load.fleet.Workload.Kind;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.simulation.InventedFleet;
import io.productify.optimizer.tools.report.SizeWords;
import io.productify.optimizer.tools.report.size.Size;
import io.productify.optimizer.tools.report.size.SizeAdvice;
import io.productify.optimizer.view.advice.Platform;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Ten replicas of 2 cores and 4 GiB have served up to 40 requests/s each. A request takes 10 ms of
 * CPU, and a replica 0.02 cores and 1,000 MiB by itself. Plans keep 15 % above the load.
 */
class SizingTest {

  private static final TimeGrid PERIOD = InventedFleet.PERIOD;
  private static final int HOURS = 14 * 24;
  private static final double MIB = 1 << 20;
  private static final double SERVED = 40;

  private final Map<Measure, double[]> app = new EnumMap<>(Measure.class);
  private final List<Container> sidecars = new ArrayList<>();
  private Kind kind = Kind.DEPLOYMENT;
  private String name = "app";
  private Optional<Containers.Hpa> hpa = Optional.empty();
  private double memoryTarget = Double.NaN;
  private int replicas = 10;
  private IntToDoubleFunction moreReplicas = _ -> 0;
  private IntToDoubleFunction share =
      step -> 0.6 - 0.4 * Math.cos(2 * Math.PI * step / ServiceHistory.DAY);
  private IntToDoubleFunction otherCores = _ -> 0;
  private IntToDoubleFunction failed = _ -> 0;
  private boolean replayed = true;

  SizingTest() {
    set(Measure.CPU_REQUEST, 2);
    set(Measure.MEMORY_REQUEST, 4096 * MIB);
    set(Measure.PEAK_BYTES, 1000 * MIB);
    set(Measure.PLAIN_RUNTIME, 1);
    set(Measure.STARTS, 1);
  }

  private static double[] hours(IntToDoubleFunction value) {
    return IntStream.range(0, HOURS).mapToDouble(value).toArray();
  }

  private void set(Measure measure, double value) {
    app.put(measure, hours(_ -> value));
  }

  private double load(int step) {
    return replicas * SERVED * share.applyAsDouble(step);
  }

  private double cores(int step) {
    return 0.02 * replicas + 0.01 * load(step) + otherCores.applyAsDouble(step);
  }

  private double ofTheHour(int hour, IntToDoubleFunction value) {
    return IntStream.range(12 * hour, 12 * hour + 12).mapToDouble(value).sum() / 12;
  }

  private SizeHistory history() {
    set(Measure.REPLICAS, replicas);
    app.put(Measure.CORES, hours(hour -> ofTheHour(hour, this::cores)));
    app.putIfAbsent(Measure.PEAK_CORES, hours(hour -> ofTheHour(hour, this::cores) / replicas));
    List<Container> all = new ArrayList<>(List.of(new Container(name, app)));
    all.addAll(sidecars);
    UsageHistory usage =
        new UsageHistory(PERIOD, Map.of())
            .with(Usage.REQUEST_RATE, this::load)
            .with(Usage.RUNNING, step -> replicas + moreReplicas.applyAsDouble(step))
            .with(Usage.CORES, this::cores)
            .with(Usage.FAILED_SHARE, failed)
            .with(Usage.RESPONSE_SECONDS, _ -> 0.1);
    return new SizeHistory(
        new Containers(options().hours(), all, hpa), ServiceHistory.of(usage), LoadUnit.REQUESTS);
  }

  private static ReportOptions options() {
    return ReportOptions.of(PERIOD, Platform.KUBERNETES);
  }

  private SizeAdvice advice() {
    SizeHistory sizes = history();
    ServiceHistory history = sizes.whole().orElseThrow();
    Workload.Spec spec =
        new Workload.Spec(
            2,
            hpa.isPresent() ? 20 : Double.NaN,
            2,
            2,
            4,
            0,
            Double.NaN,
            memoryTarget,
            Double.NaN,
            false);
    int[] played =
        history
            .steps()
            .map(step -> Math.max(2, (int) Math.ceil(1.15 * load(step) / SERVED)))
            .toArray();
    Savings savings =
        new Savings(
            history,
            new ServiceReplay(SERVED, 99.9, new Limits(2, 20), 0, ZoneOffset.UTC),
            played,
            Optional.empty(),
            new LowerBounds(history, spec, false));
    double hours =
        history.hoursPerWeek(history::ran) - savings.proven(step -> played[step]).hoursPerWeek();
    return new Sizing(
            new Workload(kind, "", "prod", "shop", kind == Kind.NOMAD ? "web" : ""),
            spec,
            sizes,
            options())
        .advice(
            Optional.of(new RescaledReplay(savings, this::load, hours, LoadUnit.REQUESTS, false))
                .filter(_ -> replayed));
  }

  private SizeAdvice.Change change() {
    return Objects.requireNonNull(advice().change());
  }

  private double mebibytes() {
    return 1024 * change().after().gibibytes();
  }

  private String words() {
    return String.join(
        "\n", new SizeWords(advice(), ReportOptions.Price.USUAL, ZoneOffset.UTC).lines());
  }

  @Test
  void theServedRateTakesFourFifthsOfTheCpuAndMemoryHasItsPeakWithAMargin() {
    SizeAdvice.Change change = change();

    assertThat(change.after())
        .as("0.42 / 0.8 and 1,150, rounded up")
        .isEqualTo(new Size(0.53, 1200.0 / 1024));
    assertThat(change.rate()).isEqualTo(SERVED);
    assertThat(change.costAfter() / change.costBefore())
        .isCloseTo((0.53 * 0.03 + 1200 * 0.004 / 1024) / 0.076, within(1e-9));
    assertThat(change.patch())
        .isEqualTo(
            """
            # The first line stops it if an HPA scales the workload, because no series shows one.
            hpa=$(kubectl -n prod get hpa -o 'jsonpath={.items[?(@.spec.scaleTargetRef.name=="shop")].metadata.name}') && test -z "$hpa" &&
            kubectl -n prod patch deployment/shop -p '
            spec:
              template:
                spec:
                  containers:
                    - name: "app"
                      resources: {requests: {cpu: 530m, memory: 1200Mi}}
            '
            # Under Productify Autoscaler, allow 2 to 20 replicas, and state load.parameters.requests_per_second_per_replica: 40
            """);
  }

  @ParameterizedTest
  @CsvSource({"0.53, 1200, false", "0.57, 1300, false", "0.62, 1200, true"})
  void itIsSilentBelowASavingOfATenth(double cores, double mebibytes, boolean advised) {
    set(Measure.CPU_REQUEST, cores);
    set(Measure.MEMORY_REQUEST, mebibytes * MIB);

    assertThat(advice().change() != null).isEqualTo(advised);
  }

  @Test
  void cpuThatDoesNotFollowTheLoadKeepsItsRoom() {
    otherCores = step -> step % ServiceHistory.DAY / 12 == 12 ? 2.5 : 0;

    assertThat(change().after().cores()).as("0.67 cores in each for an hour").isGreaterThan(0.67);
  }

  @Test
  void aReleaseOfTheLastHoursWithDearerRequestsCounts() {
    share = step -> 0.6 + 0.4 * Math.cos(2 * Math.PI * step / ServiceHistory.DAY);
    otherCores = step -> step >= PERIOD.length() - 36 ? 0.01 * load(step) : 0;

    assertThat(change().after().cores()).isGreaterThan(0.82);
  }

  @Test
  void replicasBelowTheServedRateNeedAnAutoscalerThatFollowsTheirSize() {
    replicas = 2;
    set(Measure.PEAK_BYTES, 50 * MIB);
    assertThat(change().rate()).isEqualTo(SERVED);
    hpa = Optional.of(new Containers.Hpa("keda-hpa-shop", 0.7));
    assertThat(change().rate()).isEqualTo(SERVED);
    assertThat(change().patch()).contains("ScaledObject").doesNotContain("keda-hpa");

    hpa = Optional.of(new Containers.Hpa("shop", 0.7));
    assertThat(change().rate()).isLessThan(SERVED);
  }

  @Test
  void anHpaAddsReplicasAtTheSameUseAsBeforeAndGetsItsHigherTargetLast() {
    hpa = Optional.of(new Containers.Hpa("front", 0.15));

    assertThat(change().patch())
        .as("0.3 of 0.53 cores")
        .containsSubsequence(
            "patch deployment/shop", "rollout status", "front", "Percentage\":56}");
  }

  @Test
  void anHpaKeepsItsRoomForALoadThatJumps() {
    hpa = Optional.of(new Containers.Hpa("front", 0.15));
    share = step -> step % ServiceHistory.DAY < 96 ? 0.3 : 1;

    assertThat(change().patch()).containsPattern("Percentage\":[23]\\d,\"maxReplicas\":[3-9]\\d}");
  }

  @Test
  void anHpaOnMemoryKeepsTheMemory() {
    memoryTarget = 3000 * MIB;

    assertThat(mebibytes()).isEqualTo(4096);
    assertThat(words()).contains("its HPA scales by it");
  }

  /** A nightly job has used many cores, which says nothing of a pool of connections. */
  @ParameterizedTest
  @CsvSource({"0.53", "2"})
  void noSizeGivesAReplicaMoreThanItHasServed(double cores) {
    replicas = 100;
    set(Measure.CPU_REQUEST, cores);
    app.put(Measure.PEAK_CORES, hours(hour -> hour % 24 == 0 ? 1.5 : 0.3));

    assertThat(change().rate()).isEqualTo(SERVED);
  }

  @Test
  void memoryIsNotLoweredAfterAKill() {
    app.put(Measure.KILLED, hours(hour -> hour == 5 ? 1 : Double.NaN));

    assertThat(mebibytes()).isEqualTo(4096);
    assertThat(words()).contains("the memory of app is not lowered, because it was killed");
  }

  @ParameterizedTest
  @CsvSource({"167, 4096", "168, 1200"})
  void memoryNeedsAWeek(int known, double mebibytes) {
    app.put(Measure.PEAK_BYTES, hours(hour -> hour < HOURS - known ? Double.NaN : 1000 * MIB));

    assertThat(mebibytes()).isEqualTo(mebibytes);
  }

  /** Each has a daily wave too. */
  @ParameterizedTest
  @CsvSource({
    "0, 1000, 0, 100, false",
    "1, 1000, 0, 100, true",
    "10, 24, 0, 10, true",
    "2, 120, 0, 100, true",
    "20, 1000, 324, 100, true"
  })
  void memoryIsNotLoweredDuringALeak(
      double perHour, int hoursOfARelease, int since, double wave, boolean leaks) {
    app.put(
        Measure.PEAK_BYTES,
        hours(hour ->
            MIB
                * (1000
                    + wave * Math.sin(Math.PI * hour / 12)
                    + perHour * (Math.max(0, hour - since) % hoursOfARelease))));

    assertThat(mebibytes() == 4096).isEqualTo(leaks);
    assertThat(words().contains("as in a leak")).isEqualTo(leaks);
  }

  @Test
  void memoryHoldsARarePeakAndAWholeHeap() {
    app.put(Measure.PEAK_BYTES, hours(hour -> (hour == 7 ? 2000 : 1000) * MIB));
    assertThat(mebibytes()).isEqualTo(2300);

    set(Measure.HEAP_BYTES, 2400 * MIB);
    assertThat(mebibytes()).isEqualTo(3000);
  }

  @ParameterizedTest
  @CsvSource({"HEAP_BYTES", "EVENT_LOOP"})
  void aLimitThatMaySizeAHeapStays(Measure runtime) {
    kind = Kind.NOMAD;
    set(runtime, 1);

    assertThat(mebibytes()).isEqualTo(4096);
  }

  @ParameterizedTest
  @CsvSource({"0.5, 1", "1.2, 1.5", "1.9, 2", "NaN, 2"})
  void startsAndBurstsFitBelowALimit(double burst, double cores) {
    kind = Kind.SWARM;
    set(Measure.CPU_LIMIT, 2);
    set(Measure.BURST_CORES, burst);

    assertThat(change().after().cores()).isEqualTo(cores);
    assertThat(change().patch())
        .contains("swarmctl.requests_per_second_per_replica: \"40\"")
        .endsWith(
            "    limits:\n"
                + (cores < 2 ? "      cpus: \"%s\"\n".formatted(cores == 1 ? "1" : cores) : "")
                + "      memory: 1200M\n");
  }

  @ParameterizedTest
  @CsvSource({"PLAIN_RUNTIME, 1, sizes no heap by it", "STARTS, 2, no start is known"})
  void aLimitStaysWhileTheRuntimeOrItsStartIsNotKnown(Measure missing, double cores, String note) {
    kind = Kind.SWARM;
    set(Measure.CPU_LIMIT, 2);
    set(Measure.BURST_CORES, 0.5);
    app.remove(missing);

    assertThat(
            Optional.ofNullable(advice().change())
                .map(SizeAdvice.Change::after)
                .orElse(new Size(2, 4)))
        .isEqualTo(new Size(cores, 4));
    assertThat(words()).contains(note);
  }

  @Test
  void aTaskOfNomadHasMegahertzAndItsNameStaysText() {
    kind = Kind.NOMAD;
    name = "a\"${b}";
    set(Measure.MEMORY_LIMIT, 4096 * MIB);

    assertThat(change().patch())
        .contains("state requests_per_second_per_replica = 40")
        .endsWith(
            """
            group "web" {
              task "a\\"$${b}" {
                resources {
                  cpu        = 1325
                  memory     = 1200
                  memory_max = 4096
                }
              }
            }
            """);
  }

  @Test
  void aNameStaysTextInAShell() {
    name = "a'; reboot; '";

    assertThat(change().patch()).contains("- name: \"a'\\''; reboot; '\\''\"");
  }

  @Test
  void eachSidecarGetsItsOwnSizeWhereItIsDeclared() {
    for (String sidecar : List.of("istio-proxy", "logs")) {
      sidecars.add(
          new Container(
              sidecar,
              Map.of(
                  Measure.CPU_REQUEST, hours(_ -> 0.5),
                  Measure.CPU_LIMIT, hours(_ -> 2),
                  Measure.MEMORY_REQUEST, hours(_ -> 256 * MIB),
                  Measure.PEAK_BYTES, hours(_ -> 40 * MIB),
                  Measure.INIT, hours(_ -> 1),
                  Measure.CORES, hours(hour -> 0.001 * ofTheHour(hour, this::load)))));
    }
    sidecars.add(new Container("vault-agent", sidecars.getFirst().hours()));
    sidecars.add(new Container("unsized", Map.of()));

    assertThat(change().patch())
        .contains(
            "sidecar.istio.io/proxyCPU: 50m",
            "sidecar.istio.io/proxyCPULimit: 2000m",
            "initContainers:\n        - name: \"logs\"\n          resources: {requests: {cpu: 50m, memory: 72Mi}}")
        .doesNotContain("istio-proxy", "vault-agent", "unsized");
    assertThat(words())
        .contains(
            "logs: 0.05 CPU instead of 0.5 and 72 MiB instead of 256", "unsized is not lowered");
  }

  @Test
  void aWorkloadThatIsNotScaledGetsTheSizeOfItsHighestUse() {
    replayed = false;
    kind = Kind.DAEMONSET;
    app.put(Measure.PEAK_CORES, hours(hour -> hour == 7 ? 0.8 : 0.1));

    assertThat(change().after().cores()).isEqualTo(1);
    assertThat(change().costBefore()).isCloseTo(10 * 730 * 0.076, within(1e-6));
    assertThat(change().patch()).contains("daemonset/shop").doesNotContain("Productify");
  }

  @Test
  void aJobThatNoSeriesShowsRunningHasNoCostToSave() {
    replayed = false;
    kind = Kind.JOB;
    assertThat(change().patch())
        .contains("cronjob/shop", "spec:\n  jobTemplate:\n    spec:\n      template:");

    replicas = 0;
    assertThat(advice().change()).isNull();
  }

  @ParameterizedTest
  @CsvSource({
    "NOMAD, true, false",
    "NOMAD, false, false",
    "SWARM, true, false",
    "DEPLOYMENT, true, true"
  })
  void anAutoscalerThatNoSeriesShowsKeepsTheSizeAtWhichItMayAim(
      Kind of, boolean planned, boolean advised) {
    kind = of;
    replayed = planned;
    moreReplicas = step -> share.applyAsDouble(step) > 0.6 ? 2 : 0;

    assertThat(advice().change() != null).isEqualTo(advised);
    assertThat(words().contains("may aim at a share of that size")).isEqualTo(!advised);
  }

  @Test
  void withoutItsUseTheRowSaysSo() {
    replayed = false;
    app.put(Measure.PEAK_CORES, hours(_ -> Double.NaN));
    app.remove(Measure.PEAK_BYTES);

    assertThat(advice().change()).isNull();
    assertThat(words()).contains("too little of its use is known", "less than a week");
  }

  private void resizeAWeekAgo(double cores) {
    app.put(Measure.CPU_REQUEST, hours(hour -> hour < HOURS / 2 ? 2 : cores));
  }

  @Test
  void aResizeIsComparedWithItsPrediction() {
    resizeAWeekAgo(0.53);
    SizeAdvice.Resize resize = Objects.requireNonNull(advice().resize());

    assertThat(resize.before().cost()).isCloseTo(10 * 730 * 0.076, within(0.01));
    assertThat(resize.since().cost()).isCloseTo(10 * 730 * 0.0319, within(0.01));
    assertThat(resize.predicted().cost() / resize.since().cost())
        .as("6.9 replicas and half a one")
        .isCloseTo(0.74, within(0.02));
    assertThat(words()).contains("It costs more than predicted");
    replayed = false;
    assertThat(words()).contains("Keep this size");
  }

  @ParameterizedTest
  @CsvSource({"5, false", "25, true"})
  void theResizeOfAJobIsJudgedAfterADay(int hours, boolean judged) {
    kind = Kind.JOB;
    replayed = false;
    app.put(Measure.CPU_REQUEST, hours(hour -> hour < HOURS - hours ? 2 : 0.53));

    assertThat(advice().resize() != null).isEqualTo(judged);
  }

  @Test
  void aResizeThatLosesRequestsOrMemoryIsToBeReverted() {
    resizeAWeekAgo(0.53);
    failed = step -> step > PERIOD.length() / 2 ? 0.002 : 0;
    assertThat(words()).contains("with 99.800 % good", "serves fewer requests well: go back");

    app.put(Measure.KILLED, hours(hour -> hour == HOURS - 3 ? 1 : 0));
    assertThat(words()).contains("run out of memory since: go back");

    app.put(Measure.KILLED, hours(hour -> hour > 5 ? 1 : 0));
    assertThat(words()).doesNotContain("run out of memory since");
  }

  @Test
  void whatLargerReplicasHaveServedProvesNoMoreThanFitsIntoThePresentOnes() {
    assertThat(history().highestRate(99.9)).isInfinite();
    resizeAWeekAgo(0.275);
    IntToDoubleFunction wave = share;
    share = step -> wave.applyAsDouble(step) * (step < PERIOD.length() / 2 ? 1 : 0.3);

    assertThat(history().highestRate(99.9)).as("0.22 cores").isCloseTo(20, within(0.1));
  }
}
