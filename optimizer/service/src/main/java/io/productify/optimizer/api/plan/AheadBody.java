package io.productify.optimizer.api.plan;

import io.productify.optimizer.adapters.json.Nullables;
import io.productify.optimizer.view.serving.PlanProjection;
import java.time.Instant;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Forecast and plan of the next minutes. The arrays of the load are empty if the engine does not
 * read it.
 *
 * @param from beginning of the first step
 * @param load expected requests per second
 * @param low lower end of the likely range
 * @param high upper end of the likely range
 * @param needed replicas that each step needs, regardless of limits and ramp
 * @param replicas replicas that serve in each step
 * @param served share of the load that they are expected to serve, percent; null without a load
 */
public record AheadBody(
    String from,
    int stepSeconds,
    double[] load,
    double[] low,
    double[] high,
    int[] needed,
    int[] replicas,
    double replicaHours,
    @Nullable Double served) {

  public static AheadBody of(PlanProjection ahead) {
    return new AheadBody(
        time(ahead.grid().startEpochSecond()),
        ahead.grid().stepSeconds(),
        rounded(ahead.load()),
        rounded(ahead.low()),
        rounded(ahead.high()),
        ahead.needed(),
        ahead.replicas(),
        ahead.replicaHours(),
        Nullables.orNull(ahead.served()));
  }

  public static String time(long epochSecond) {
    return Instant.ofEpochSecond(epochSecond).toString();
  }

  /** Rounds to three decimals, which makes an answer half as long. */
  public static double[] rounded(double[] values) {
    return Arrays.stream(values)
        .map(value -> value < 1e9 ? Math.rint(value * 1000) / 1000 : value)
        .toArray();
  }
}
