package io.productify.optimizer.learn.capacity;

/**
 * The requests whose cause has become known.
 *
 * @param shedShare share of the newest refusals that came from full replicas
 * @param earlierShed earlier refusals that a trial has shown to be such
 * @param lost the requests that were bad for lack of replicas, also earlier ones
 * @param avoidable those of them that a margin could have served
 * @param afterAProbe the requests that were lost after a scale-down test has failed
 * @param corrected whether a trial has just corrected the capacity
 */
public record Causes(
    double shedShare,
    double earlierShed,
    double lost,
    double avoidable,
    double afterAProbe,
    boolean corrected) {

  public static final Causes NONE = new Causes(0, 0, 0, 0, 0, false);

  static Causes ofNewest(double shedShare, double lost) {
    return new Causes(shedShare, 0, lost, lost, 0, false);
  }

  /**
   * Returns them as the cost of a scale-down test, which no margin would have prevented.
   *
   * @param booked the lost requests that earlier plans have booked
   */
  Causes ofAProbe(double booked) {
    double rest = Math.max(0, lost - booked);
    return new Causes(shedShare, earlierShed, rest, 0, rest, corrected);
  }

  public Causes plus(Causes more) {
    return new Causes(
        shedShare + more.shedShare,
        earlierShed + more.earlierShed,
        lost + more.lost,
        avoidable + more.avoidable,
        afterAProbe + more.afterAProbe,
        corrected || more.corrected);
  }
}
