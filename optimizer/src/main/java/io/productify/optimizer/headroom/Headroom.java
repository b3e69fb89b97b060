package io.productify.optimizer.headroom;

import io.productify.optimizer.forecast.Forecast;
import java.util.Arrays;

/**
 * The load that replicas must be able to serve, so that the promised service level is kept.
 *
 * @param requestsPerSecond one value for each forecast step; 0 if no replica is needed
 * @param promise the promise, and how much of it was kept
 * @param rule the rule behind these values, for people
 */
public record Headroom(double[] requestsPerSecond, Promise promise, String rule) {

  /** Returns this load as a forecast without any doubt. */
  public Forecast forecast() {
    double[][] scenarios =
        Arrays.stream(requestsPerSecond)
            .mapToObj(rate -> new double[] {rate})
            .toArray(double[][]::new);
    return new Forecast(
        requestsPerSecond, requestsPerSecond, scenarios, new Forecast.Model("headroom", rule));
  }
}
