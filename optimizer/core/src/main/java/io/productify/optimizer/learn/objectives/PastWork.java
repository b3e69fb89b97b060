package io.productify.optimizer.learn.objectives;

import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.descriptive.rank.Percentile;

/** The items that the workers of a queue have finished in a history. */
public record PastWork(UsageHistory history) {

  private static final double PROVEN_PERCENTILE = 99;

  /** With fewer steps the percentile takes in the highest one, which may be a skipped offset. */
  private static final int MIN_STEPS = 200;

  /** Returns the items per second that are proven for a worker; empty if none are. */
  public Optional<LatencyCapacity> proven() {
    double[] rates =
        IntStream.range(0, history.grid().length())
            .mapToDouble(step -> history.at(Usage.FINISHED, step) / history.at(Usage.RUNNING, step))
            .filter(Double::isFinite)
            .toArray();

    return Optional.of(new Percentile(PROVEN_PERCENTILE).evaluate(rates))
        .filter(rate -> rate > 0 && rates.length >= MIN_STEPS)
        .map(rate -> new LatencyCapacity(rate, false));
  }

  /** Returns that rate, or the higher estimate at which a worker is half busy. */
  public Optional<LatencyCapacity> capacity() {
    return proven()
        .map(rate ->
            rate.withoutWaiting(
                new Percentile(50).evaluate(history.points(Usage.RESPONSE_SECONDS))));
  }
}
