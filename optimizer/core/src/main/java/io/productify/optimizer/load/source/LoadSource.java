package io.productify.optimizer.load.source;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * A kind of program that counts requests, such as Traefik or Micrometer.
 *
 * @param name as before the colon of {@code load}
 * @param perReplica whether each replica counts its own requests; else a proxy counts for all
 * @param sees the signs of an overload that its series show
 * @param conventions the ways in which it names its series, at least 1
 * @param nativeHistograms whether its histograms may be native ones
 * @param namesAddUp whether each replica or proxy counts with the first convention that it has;
 *     else only the first with any data is read
 */
public record LoadSource(
    String name,
    boolean perReplica,
    Set<Sight> sees,
    List<Convention> conventions,
    boolean nativeHistograms,
    boolean namesAddUp) {

  /** Creates a source with histograms of either kind. */
  public LoadSource(
      String name, boolean perReplica, Set<Sight> sees, List<Convention> conventions) {
    this(name, perReplica, sees, conventions, true, false);
  }

  public LoadSource {
    if (!NamedLoad.SOURCE.matcher(name).matches() || NamedLoad.BUILT_IN.contains(name)) {
      throw new IllegalArgumentException(
          "its name must be of a-z 0-9 _ -, and none of " + NamedLoad.BUILT_IN);
    }
    if (conventions.isEmpty()) {
      throw new IllegalArgumentException("it must have at least 1 convention, had none");
    }
    if (conventions.stream().map(each -> each.queue().isPresent()).distinct().count() > 1) {
      throw new IllegalArgumentException("all of its conventions must have a backlog, or none");
    }
    if (conventions.stream().map(each -> each.model().isPresent()).distinct().count() > 1) {
      throw new IllegalArgumentException("all of its conventions must have a model, or none");
    }
    sees = Set.copyOf(sees);
    conventions = List.copyOf(conventions);
  }

  public boolean seesOverload() {
    return Sight.showOverload(sees);
  }

  /** Returns the series of its first convention, if it is a model server. */
  public Optional<ModelSeries> model() {
    return conventions.get(0).model();
  }

  public boolean isQueue() {
    return conventions.get(0).queue().isPresent();
  }

  /**
   * One set of series.
   *
   * @param requests counter of requests, or the first one of finished items
   * @param responseTime empty if the source measures none
   * @param ready gauge whose sum is the replicas that a proxy sends requests to; empty if it has
   *     none
   * @param poolSize gauges of the workers of a replica, of which the first with data counts
   */
  public record Convention(
      Naming naming,
      Selector requests,
      Endings endings,
      Optional<ResponseTime> responseTime,
      Optional<Selector> ready,
      List<Selector> poolSize,
      Optional<QueueSeries> queue,
      Optional<ModelSeries> model) {

    /**
     * Returns the series that exist whenever the load does. A queue has no counter before its first
     * item.
     */
    public Selector presence() {
      return queue.map(QueueSeries::backlog).orElse(requests);
    }

    /** Returns this convention without the conditions of its counter on a label. */
    public Convention withoutMatchersOn(String label) {
      List<LabelMatcher> dropped =
          requests.matchers().stream().filter(each -> each.label().equals(label)).toList();
      UnaryOperator<List<Selector>> wider =
          all -> all.stream().map(each -> each.without(dropped)).toList();
      return new Convention(
          naming,
          requests.without(dropped),
          endings.withCounters(wider),
          responseTime.map(time ->
              new ResponseTime(
                  wider.apply(time.series()), time.histogram(), time.unitsPerSecond())),
          ready,
          poolSize,
          queue,
          model);
    }

    public Convention with(Naming other) {
      return new Convention(other, requests, endings, responseTime, ready, poolSize, queue, model);
    }
  }

  /**
   * The series of response times.
   *
   * @param series one histogram without {@code _sum} or {@code _count}, or gauges that add up
   * @param histogram whether it is a histogram, classic or native; else these are gauges of the
   *     mean
   * @param unitsPerSecond 1 for seconds, 1000 for milliseconds
   */
  public record ResponseTime(List<Selector> series, boolean histogram, int unitsPerSecond) {}
}
