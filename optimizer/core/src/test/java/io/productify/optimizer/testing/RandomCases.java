package io.productify.optimizer.testing;

/**
 * The number of random cases in a property test: a tenth, and all with {@code -Dtests.thorough}.
 */
public final class RandomCases {

  private static final int SHARE = 10;

  private RandomCases() {}

  /** Returns the number of cases to try in this run. */
  public static int of(int all) {
    return System.getProperty("tests.thorough") == null ? Math.max(1, all / SHARE) : all;
  }
}
