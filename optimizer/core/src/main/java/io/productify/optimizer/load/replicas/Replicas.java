package io.productify.optimizer.load.replicas;

import io.productify.optimizer.load.Series;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The replicas of a workload at one moment, and the values that a window has of them. */
record Replicas(List<Replica> all) {

  /**
   * A replica beyond the caller's count drains if it uses less than this share of what the others
   * do.
   */
  private static final double IDLE = 0.5;

  /**
   * Returns them with the idle ones beyond a count as draining, since these may stay ready. A count
   * of 0 tells nothing.
   */
  Replicas counted(int running) {
    List<Replica> working =
        all.stream()
            .filter(one -> one.isMeasured() && (one.serves() || (one.stays() && one.ready())))
            .sorted(Comparator.comparingDouble(Replica::use).reversed())
            .toList();
    if (running == 0 || working.size() <= running) {
      return this;
    }
    double idle =
        Math.min(IDLE * working.get((running - 1) / 2).use(), working.get(running - 1).use());
    return new Replicas(
        all.stream()
            .map(one -> one.serves() && one.isMeasured() && one.use() < idle ? one.draining() : one)
            .toList());
  }

  List<Replica> working() {
    return all.stream().filter(Replica::works).toList();
  }

  /**
   * Returns the values of a window; {@code NaN} for those that are not known.
   *
   * @param most the highest count that the caller may have run
   */
  Map<Series, Double> values(int most) {
    List<Replica> measured = all.stream().filter(one -> one.stays() && one.isMeasured()).toList();
    List<Replica> working = working();
    Containers containers = Containers.of(working.isEmpty() ? measured : working);
    long ready = all.stream().filter(one -> one.stays() && one.ready()).count();
    Map<Series, Double> values = new EnumMap<>(Series.class);
    values.put(
        Series.REQUEST_RATE,
        all.stream()
            .filter(Replica::isMeasured)
            .mapToDouble(Replica::use)
            .reduce(Double::sum)
            .orElse(Double.NaN));
    values.put(Series.MEASURED_REPLICAS, measured.isEmpty() ? Double.NaN : measured.size());
    values.put(Series.READY_REPLICAS, ready == 0 ? Double.NaN : (double) Math.min(most, ready));
    values.put(
        Series.STARTING_REPLICAS,
        measured.isEmpty()
            ? Double.NaN
            : (double) measured.stream().filter(one -> !one.serves()).count());
    values.put(Series.CPU_REQUEST, containers.request());
    values.put(Series.USABLE_CPU_REQUEST, containers.usableRequest());
    values.put(Series.CPU_LIMIT, containers.usableLimit());
    values.put(Series.MEMORY_SHARE, containers.memoryShare());
    if (!working.isEmpty()) {
      values.put(Series.WARM_CPU, containers.cores());
      values.put(Series.LIMIT_SHARE, containers.limitShare());
    }
    return values;
  }
}
