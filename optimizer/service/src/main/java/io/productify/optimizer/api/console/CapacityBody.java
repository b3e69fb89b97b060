package io.productify.optimizer.api.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.productify.optimizer.api.plan.AheadBody;
import io.productify.optimizer.learn.capacity.Capacity;
import io.productify.optimizer.learn.resource.Resource;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The learned capacity of a replica.
 *
 * @param basis typed: no harm up to the typed capacity; measured: the utilization of a resource
 *     allows no more; guess: no replica has served well yet; lower_bound: no harm yet; limit:
 *     higher rates did harm
 * @param estimated whether no replica has been seen to serve it, and neither a setting nor a
 *     resource gives it
 * @param probed whether an overload would show, so that scale-down tests may approach a stated
 *     limit
 * @param resource the one that sets the capacity, or else would fill first; missing if none with a
 *     known limit is measured
 * @param drop its last large fall; missing if there was none for a day
 * @param points what replicas have served in the last days, by rising rate
 */
public record CapacityBody(
    double requestsPerSecond,
    @Schema(enumeration = {"typed", "measured", "guess", "lower_bound", "limit"}) String basis,
    boolean estimated,
    boolean probed,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable ResourceBody resource,
    EvidenceBody evidence,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable DropBody drop,
    List<PointBody> points) {

  /**
   * A resource of a replica.
   *
   * @param name such as CPU or threads
   * @param limit its cores or slots; the CPU request if a setting is a share of that
   * @param utilization the share of the limit that is busy now
   * @param target the share up to which plans use it
   * @param stated whether a setting gives the limit; else the platform or the server exports it
   */
  public record ResourceBody(
      String name, double limit, double utilization, double target, boolean stated) {

    static ResourceBody of(Resource resource, Capacity capacity) {
      return new ResourceBody(
          resource.name(),
          resource.limit(),
          resource.utilization(),
          capacity.target(resource),
          resource.stated());
    }
  }

  /**
   * The figures behind a capacity.
   *
   * @param since when the proven rate was last set
   * @param provenRequestsPerSecond the rate that one replica is known to serve well
   * @param seen whether a replica was measured at that rate; else it comes from the history or the
   *     first load
   * @param concurrencyLimit the requests that it works on at that rate
   * @param unloadedMs the mean response time without waiting
   * @param kneeMs the mean response time at the knee
   */
  public record EvidenceBody(
      String since,
      double provenRequestsPerSecond,
      boolean seen,
      double concurrencyLimit,
      double unloadedMs,
      double kneeMs) {

    static EvidenceBody of(Capacity capacity) {
      Capacity.Evidence evidence = capacity.evidence();
      return new EvidenceBody(
          AheadBody.time(evidence.sinceEpochSecond()),
          evidence.provenRate(),
          capacity.wasSeen(),
          evidence.concurrencyLimit(),
          1000 * evidence.unloadedSeconds(),
          1000 * evidence.kneeSeconds());
    }
  }

  /**
   * A fall of the capacity.
   *
   * @param before requests per second until then
   * @param release whether the replicas had just been replaced
   */
  public record DropBody(String at, double before, boolean release) {}

  /**
   * The requests at one rate of a replica.
   *
   * @param badShare share of them that was bad beyond the usual errors, 0 to 1; a slow request
   *     counts by its part of the error budget
   * @param responseMs their mean response time; null if it is not known
   */
  public record PointBody(
      double requestsPerSecond, long requests, double badShare, @Nullable Double responseMs) {}

  static CapacityBody of(Capacity capacity) {
    return new CapacityBody(
        capacity.requestsPerSecond(),
        capacity.basis().label(),
        capacity.isEstimate(),
        capacity.probed(),
        capacity.resource().map(resource -> ResourceBody.of(resource, capacity)).orElse(null),
        EvidenceBody.of(capacity),
        capacity
            .drop()
            .map(drop ->
                new DropBody(AheadBody.time(drop.epochSecond()), drop.before(), drop.release()))
            .orElse(null),
        capacity.points().get().stream()
            .map(point ->
                new PointBody(
                    point.requestsPerSecond(),
                    Math.round(point.requests()),
                    point.badShare(),
                    point.responseSeconds() > 0 ? 1000 * point.responseSeconds() : null))
            .toList());
  }
}
