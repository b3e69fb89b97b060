package io.productify.optimizer.simulation.prometheus;

import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.simulation.prometheus.QueryResults.Result;
import io.productify.optimizer.simulation.service.CpuProfile;
import io.productify.optimizer.simulation.service.Pods;
import io.productify.optimizer.simulation.service.Pods.Seen;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ObjDoubleConsumer;
import java.util.function.Supplier;
import java.util.function.ToDoubleBiFunction;
import java.util.stream.Stream;

/**
 * The series of the replicas' CPU: those of each replica for a window, and their sums for a
 * history. A rate outlasts its replica by a minute.
 */
public final class CpuScrapes {

  private static final int LINGER_SECONDS = 60;

  /**
   * The history takes a replica for warm at this age, once it has been ready for the second time.
   */
  private static final int WARM_SECONDS = 210;

  private static final int READY_SECONDS = 90;

  /** Longer than a window. */
  private static final int KEPT_SECONDS = 5 * 3600;

  private static final String MAIN = "server";
  private static final String SIDECAR = "proxy";

  /**
   * The way in which CPU is measured.
   *
   * @param isLoad whether the policy's load is CPU
   */
  public record Setup(CpuProfile profile, boolean isLoad, int startupSeconds) {}

  /**
   * @param size of a replica, as a multiple of the usual one
   */
  record Sample(Map<Pods.Run, Seen> runs, double size, double memoryShare) {}

  private record Sum(String query, boolean ofOwnCluster) {}

  private final Setup setup;
  private final boolean nomad;
  private final Pods pods;
  private final Supplier<TimeSeries> empty;
  private final Map<Sum, TimeSeries> sums = new HashMap<>();
  private final TreeMap<Long, Sample> samples = new TreeMap<>();

  CpuScrapes(Setup setup, boolean nomad, Supplier<TimeSeries> empty) {
    this.setup = setup;
    this.nomad = nomad;
    this.empty = empty;
    this.pods = new Pods(setup.profile, nomad ? 0 : LINGER_SECONDS);
  }

  public Pods pods() {
    return pods;
  }

  Sample sample(long now, double measuredShare, double size, double memoryShare) {
    Map<Pods.Run, Seen> runs = new LinkedHashMap<>();
    pods.seen(now, measuredShare).forEach(one -> runs.put(one.run(), one));
    return new Sample(runs, size, memoryShare);
  }

  private boolean tellsReadiness() {
    return setup.profile.tellsReadiness() && !nomad;
  }

  void store(long at, Sample sample) {
    if (!sample.runs.isEmpty()) {
      samples.put(at, sample);
    }
    samples.headMap(at - KEPT_SECONDS).clear();
    for (boolean own : List.of(false, true)) {
      List<Seen> all =
          sample.runs.values().stream()
              .filter(one -> !own || one.run().cluster().equals(Pods.OWN_CLUSTER))
              .toList();
      List<CpuProfile.Use> measured =
          all.stream().map(Seen::use).filter(use -> use.cores() >= 0).toList();
      ObjDoubleConsumer<String> set =
          (query, value) -> sum(query, own).set(at, measured.isEmpty() ? Double.NaN : value);
      long ready = all.stream().filter(one -> one.ready() == 1).count();
      Stream<CpuProfile.Use> warm = measured.stream().filter(use -> isWarm(use, at));
      set.accept("cpu use", measured.stream().mapToDouble(CpuProfile.Use::cores).sum());
      set.accept("cpu measured", measured.size());
      set.accept("cpu ready", tellsReadiness() ? (double) ready : Double.NaN);
      set.accept("cpu warm", warm.mapToDouble(CpuProfile.Use::cores).average().orElse(Double.NaN));
    }
  }

  private boolean isWarm(CpuProfile.Use use, long now) {
    return now - use.readyAt()
        >= Math.max(WARM_SECONDS - setup.startupSeconds, tellsReadiness() ? READY_SECONDS : 1);
  }

  private TimeSeries sum(String query, boolean own) {
    return sums.computeIfAbsent(new Sum(query, own), any -> empty.get());
  }

  /** Returns the result of a query of a history. */
  List<Result> of(NamedQuery query) {
    TimeSeries series = sum(query.name(), query.text().contains("cluster=\"" + Pods.OWN_CLUSTER));
    int span = query.span();
    return QueryResults.one(at -> series.mean(at, span));
  }

  /** Returns the series of each replica that a query has within a grid. */
  Stream<Result> ofEachReplica(String query, TimeGrid grid) {
    List<String> containers =
        setup.profile.sidecarLimit() > 0 ? List.of(MAIN, SIDECAR) : List.of(MAIN);
    return containers.stream()
        .flatMap(container ->
            valueOf(query, container.equals(MAIN)).stream()
                .flatMap(value ->
                    samples
                        .subMap(grid.startEpochSecond() - LINGER_SECONDS, grid.endEpochSecond() + 1)
                        .values()
                        .stream()
                        .flatMap(sample -> sample.runs.keySet().stream())
                        .distinct()
                        .map(run ->
                            new Result(
                                Map.of(
                                    "series",
                                    query,
                                    nomad ? "alloc_id" : "pod",
                                    "shop-" + run.pod(),
                                    nomad ? "task" : "container",
                                    container,
                                    "id",
                                    "/" + run.number(),
                                    "cluster",
                                    run.cluster()),
                                at -> valueAt(at, run, value)))));
  }

  private double valueAt(long at, Pods.Run run, ToDoubleBiFunction<Sample, Seen> value) {
    Map.Entry<Long, Sample> last = samples.floorEntry(at);
    if (last == null || at - last.getKey() > LINGER_SECONDS) {
      return Double.NaN;
    }
    Seen seen = last.getValue().runs.get(run);
    return seen == null ? Double.NaN : value.applyAsDouble(last.getValue(), seen);
  }

  private Optional<ToDoubleBiFunction<Sample, Seen>> valueOf(String query, boolean main) {
    CpuProfile profile = setup.profile;
    double ofMain = main ? 1 : Double.NaN;
    return switch (query) {
      case "replica use" ->
          Optional.of((sample, one) -> main ? one.use().main() : one.use().sidecar());
      case "replica ready" ->
          Optional.of((sample, one) -> tellsReadiness() ? ofMain * one.ready() : Double.NaN);
      case "replica request" ->
          Optional.of((sample, one) -> ofMain * sample.size * one.size() * profile.request());
      case "replica limit" ->
          Optional.of((sample, one) ->
              sample.size * one.size() * (main ? profile.limit() : profile.sidecarLimit()));
      case "replica memory" -> Optional.of((sample, one) -> ofMain * sample.memoryShare);
      case "replica memory limit" -> Optional.of((sample, one) -> ofMain);
      default -> Optional.empty();
    };
  }
}
