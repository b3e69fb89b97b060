package io.productify.optimizer.load;

/**
 * The replicas or proxies whose rates a window adds up.
 *
 * @param counts their number at each point of the window
 * @param proxies whether they are proxies, whose number does not follow that of the replicas
 * @param memorySteps steps for which a rate remembers a sample, at least 3; after this time a new
 *     reporter has a rate, and one that has ended has none
 * @param ended at each point, the proxies that are known to have ended, and so are not missing
 */
public record Reporters(int[] counts, boolean proxies, int memorySteps, int[] ended) {

  /** Creates reporters of which none is known to have ended. */
  public Reporters(int[] counts, boolean proxies, int memorySteps) {
    this(counts, proxies, memorySteps, new int[counts.length]);
  }
}
