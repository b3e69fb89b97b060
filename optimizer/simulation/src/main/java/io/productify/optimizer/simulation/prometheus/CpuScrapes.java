package io.productify.optimizer.simulation.prometheus;

import io.productify.optimizer.simulation.service.CpuProfile;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * The series of the replicas' CPU, as the optimizer's queries aggregate them. A rate outlasts its
 * replica by a minute.
 */
public final class CpuScrapes {

  private static final int LINGER_SECONDS = 60;

  /**
   * The queries take a replica for warm at this age, once it has been ready for the second time.
   */
  private static final int WARM_SECONDS = 210;

  private static final int READY_SECONDS = 90;

  /** Queries with a range from this length on ask for means. */
  private static final int MEAN_SECONDS = 240;

  private static final String MAIN = "server";
  private static final String SIDECAR = "proxy";

  /**
   * The way in which CPU is measured.
   *
   * @param isLoad whether the policy's load is CPU
   */
  public record Setup(CpuProfile profile, boolean isLoad, int startupSeconds) {}

  private record Key(String query, String container) {}

  private record Ended(long epochSecond, CpuProfile.Use use) {}

  /** The values of one scrape. */
  record Sample(Map<Key, Double> values) {}

  private final Setup setup;
  private final boolean nomad;
  private final Map<Key, TimeSeries> series = new LinkedHashMap<>();
  private final ArrayDeque<Ended> ended = new ArrayDeque<>();
  private List<CpuProfile.Use> serving = List.of();
  private int starting;

  CpuScrapes(Setup setup, boolean nomad, Supplier<TimeSeries> empty) {
    this.setup = setup;
    this.nomad = nomad;
    Stream.of("cpu use", "cpu measured", "cpu ready")
        .forEach(query -> series.put(new Key(query, ""), empty.get()));
    for (String query : List.of("cpu warm", "cpu request", "cpu limit")) {
      Stream.of(MAIN, SIDECAR).forEach(name -> series.put(new Key(query, name), empty.get()));
    }
  }

  /** Takes the use of a step that has ended. The newest replicas stop first. */
  public void count(List<CpuProfile.Use> uses, int startingReplicas, long epochSecond) {
    serving.stream().skip(uses.size()).forEach(use -> ended.add(new Ended(epochSecond, use)));
    ended.removeIf(old -> epochSecond - old.epochSecond >= (nomad ? 0 : LINGER_SECONDS));
    serving = uses;
    starting = startingReplicas;
  }

  /**
   * @param measuredShare of the replicas whose node is scraped
   * @param size of a replica, as a multiple of the usual one
   */
  Sample sample(long now, double measuredShare, double size) {
    CpuProfile profile = setup.profile;
    boolean readiness = profile.tellsReadiness() && !nomad;
    List<CpuProfile.Use> measured =
        Stream.concat(
                serving.stream().limit((long) (measuredShare * serving.size())),
                ended.stream().map(Ended::use))
            .toList();
    Map<Key, Double> values = new HashMap<>();
    if (measuredShare == 0 || measured.isEmpty()) {
      return new Sample(values);
    }
    List<CpuProfile.Use> warm =
        measured.stream()
            .filter(use -> now - use.readyAt() + setup.startupSeconds >= WARM_SECONDS)
            .filter(use -> !readiness || now - use.readyAt() >= READY_SECONDS)
            .toList();
    values.put(
        new Key("cpu use", ""),
        measured.stream().mapToDouble(CpuProfile.Use::cores).sum() + starting * profile.burn());
    values.put(new Key("cpu measured", ""), (double) measured.size() + starting);
    values.put(new Key("cpu ready", ""), readiness ? serving.size() : Double.NaN);
    values.put(new Key("cpu warm", MAIN), mean(warm, CpuProfile.Use::main));
    values.put(new Key("cpu request", MAIN), size * profile.request());
    values.put(new Key("cpu limit", MAIN), size * profile.limit());
    if (profile.sidecarLimit() > 0) {
      values.put(new Key("cpu warm", SIDECAR), mean(warm, CpuProfile.Use::sidecar));
      values.put(new Key("cpu limit", SIDECAR), size * profile.sidecarLimit());
    }
    return new Sample(values);
  }

  private static double mean(List<CpuProfile.Use> uses, ToDoubleFunction<CpuProfile.Use> cores) {
    return uses.stream().mapToDouble(cores).average().orElse(Double.NaN);
  }

  void store(long at, Sample sample) {
    series.forEach((key, samples) -> samples.set(at, sample.values.getOrDefault(key, Double.NaN)));
  }

  /** Returns the result of a query about CPU. */
  List<QueryResults.Result> of(NamedQuery query) {
    int span = query.span();
    return series.entrySet().stream()
        .filter(one -> one.getKey().query.equals(query.name()))
        .map(
            one ->
                new QueryResults.Result(
                    Map.of(nomad ? "task" : "container", one.getKey().container),
                    at ->
                        span >= MEAN_SECONDS
                            ? one.getValue().mean(at, span)
                            : one.getValue().last(at, LINGER_SECONDS)))
        .toList();
  }
}
