package io.productify.optimizer.simulation.search;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.apache.commons.math3.distribution.BetaDistribution;

/**
 * The present result of a search, which must not get worse.
 *
 * @param played the seeds from 1 up to this one are known
 */
record KnownFailures(long played, List<Long> failing) {

  private static final Path FILE = Path.of("src/test/resources/known-failures.txt");
  private static final double CONFIDENCE = 0.95;

  static KnownFailures of(String kind) {
    try {
      List<Long> numbers =
          Files.readAllLines(FILE).stream()
              .filter(line -> line.startsWith(kind + " "))
              .flatMap(line -> Arrays.stream(line.split("[ :]+", -1)).skip(1))
              .filter(word -> !word.isEmpty())
              .map(Long::valueOf)
              .toList();
      return new KnownFailures(numbers.get(0), numbers.subList(1, numbers.size()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Returns the failed seeds that make a result worse: known ones that held, and the fresh ones if
   * their share is higher by more than chance.
   */
  List<Long> worse(List<Long> seeds, List<Long> failed) {
    long fresh = seeds.stream().filter(seed -> seed > played).count();
    long failedFresh = failed.stream().filter(seed -> seed > played).count();
    boolean tooMany =
        share(failedFresh, fresh, 1 - CONFIDENCE) > share(failing.size(), played, CONFIDENCE);
    return failed.stream()
        .filter(seed -> seed > played ? tooMany : !failing.contains(seed))
        .toList();
  }

  private static double share(long some, long all, double quantile) {
    return new BetaDistribution(some + 1.0, all - some + 1.0)
        .inverseCumulativeProbability(quantile);
  }
}
