package io.productify.optimizer.load.replicas;

import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;

/**
 * The containers of the mean replica. The one that does the work sets its size: each other adds
 * only what it would use when that one is full. Results are {@code NaN} if no series tells them.
 */
record Containers(List<Container> each) {

  /** Below this share of its request, the use of a replica does not show which container works. */
  private static final double BUSY = 0.1;

  /**
   * Use and shares are the means of the replicas, and sizes the least. The request is 0 without
   * one, and the limit infinite.
   */
  record Container(
      double cores, double request, double limit, double limitShare, double memoryShare) {}

  static Containers of(List<Replica> replicas) {
    return new Containers(
        replicas.stream()
            .flatMap(one -> one.cores().keySet().stream())
            .distinct()
            .map(name -> container(replicas, name))
            .toList());
  }

  private static Container container(List<Replica> replicas, String name) {
    double cores = 0;
    DoubleSummaryStatistics requests = new DoubleSummaryStatistics();
    DoubleSummaryStatistics limits = new DoubleSummaryStatistics();
    DoubleSummaryStatistics shares = new DoubleSummaryStatistics();
    DoubleSummaryStatistics memory = new DoubleSummaryStatistics();
    for (Replica replica : replicas) {
      double use = replica.cores().getOrDefault(name, 0.0);
      Replica.Size size = replica.sizes().get(name);
      cores += use;
      if (size != null) {
        addKnown(requests, size.request());
        addKnown(limits, size.limit());
        addKnown(shares, use / size.limit());
        addKnown(memory, size.memoryShare());
      }
    }
    return new Container(
        cores / replicas.size(),
        requests.getCount() == 0 ? 0 : requests.getMin(),
        limits.getMin(),
        shares.getAverage(),
        memory.getAverage());
  }

  private static void addKnown(DoubleSummaryStatistics values, double value) {
    if (value > 0 && Double.isFinite(value)) {
      values.accept(value);
    }
  }

  double cores() {
    return each.stream().mapToDouble(Container::cores).sum();
  }

  double request() {
    return known(Container::request).reduce(Double::sum).orElse(Double.NaN);
  }

  double usableRequest() {
    return usable(Container::request);
  }

  double usableLimit() {
    return usable(Container::limit);
  }

  /** Returns the share of its limit that the fullest container uses. */
  double limitShare() {
    return known(Container::limitShare).max().orElse(Double.NaN);
  }

  double memoryShare() {
    return known(Container::memoryShare).max().orElse(Double.NaN);
  }

  private DoubleStream known(ToDoubleFunction<Container> value) {
    return each.stream().mapToDouble(value).filter(one -> one > 0);
  }

  private double usable(ToDoubleFunction<Container> size) {
    return working()
        .filter(main -> size.applyAsDouble(main) > 0)
        .map(main ->
            each.stream()
                .mapToDouble(one ->
                    main.cores > 0
                        ? Math.min(
                            size.applyAsDouble(one),
                            one.cores / main.cores * size.applyAsDouble(main))
                        : size.applyAsDouble(one))
                .sum())
        .orElse(Double.NaN);
  }

  /** Use is weighed by the request, because a small proxy may burst far beyond its own. */
  private Optional<Container> working() {
    Comparator<Container> byUse = Comparator.comparingDouble(Container::cores);
    boolean busy = cores() >= BUSY * request();
    return each.stream()
        .max(byUse)
        .filter(busiest -> busy && busiest.request == 0)
        .or(() ->
            each.stream()
                .max(
                    Comparator.comparingDouble(
                            (Container one) -> one.request * (busy ? one.cores : 1))
                        .thenComparing(byUse)));
  }
}
