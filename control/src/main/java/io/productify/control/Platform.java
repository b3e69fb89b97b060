package io.productify.control;

import java.time.Duration;
import java.util.Optional;

/**
 * All in which the follower differs between platforms.
 *
 * @param restore the falls of the count that are undone
 * @param keepsZero whether a count of 0 that somebody else has set ends the scaling. Nomad shows
 *     only running replicas, so there it looks like a crash
 * @param scalesUpInRollout on Swarm a scale would push the update on, and use up its rollback
 * @param actsBeforeFirstPlan whether the minimum applies while it is not known whether the
 *     optimizer only observes. Nomad's agent applies its own minimum in any case
 * @param orders present if the platform does not answer an order
 */
public record Platform(
    Restore restore,
    boolean keepsZero,
    boolean scalesUpInRollout,
    boolean actsBeforeFirstPlan,
    Optional<OrderTiming> orders) {

  /** Kubernetes does not say who has lowered a count, and every {@code apply} may do it. */
  public static final Platform KUBERNETES =
      new Platform(Restore.EVERY_FALL, true, true, false, Optional.empty());

  /**
   * The count is the minimum of an HPA or a ScaledObject. The user may lower it, and a minimum of 0
   * is a usual one.
   */
  public static final Platform ASSIST =
      new Platform(Restore.NEVER, false, true, false, Optional.empty());

  /** The falls of the count that are undone, if the follower has not ordered them. */
  public enum Restore {
    NEVER,
    /** A crash or a rolling update takes one replica at a time, and the platform replaces it. */
    LARGE_FALL,
    /** A change by hand is adopted. */
    AFTER_DEPLOY,
    EVERY_FALL
  }

  /**
   * The times by which the fate of an order is inferred from the running replicas.
   *
   * @param startupGrace how long a scale-up counts as starting; zero infers nothing
   * @param interval time from an order until the next one can take effect
   * @param refusedAfter a scale-up without any effect for this long is refused
   */
  public record OrderTiming(Duration startupGrace, Duration interval, Duration refusedAfter) {

    /** A deployment takes half a minute, and the next evaluation follows within ten seconds. */
    public static final OrderTiming NOMAD =
        new OrderTiming(Duration.ofMinutes(2), Duration.ofSeconds(40), Duration.ofSeconds(30));

    public OrderTiming {
      if (startupGrace.isNegative() || interval.isNegative()) {
        throw new IllegalArgumentException(
            "startupGrace and interval must be at least 0 s, were "
                + startupGrace
                + " and "
                + interval);
      }
    }
  }

  /** Returns the platform of a check on Nomad. */
  public static Platform nomad(OrderTiming timing, boolean restoresCount) {
    return new Platform(
        restoresCount ? Restore.LARGE_FALL : Restore.NEVER, false, true, true, Optional.of(timing));
  }

  /**
   * Returns the platform of a service on Swarm.
   *
   * @param mayBeZero whether the optimizer may plan no replica. swarmctl stores nothing, so after a
   *     restart it cannot tell whose zero it finds
   */
  public static Platform swarm(boolean mayBeZero) {
    return new Platform(Restore.AFTER_DEPLOY, !mayBeZero, false, false, Optional.empty());
  }
}
