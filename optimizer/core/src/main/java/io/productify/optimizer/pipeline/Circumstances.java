package io.productify.optimizer.pipeline;

import io.productify.optimizer.learn.headroom.Booking;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.safety.Cause;
import java.util.ArrayList;
import java.util.List;

/**
 * The failed requests and the events at a decision, for the chart of the console.
 *
 * @param failedShare share of the requests since the decision before that have spent error budget,
 *     0 to 1; {@code NaN} if none were counted
 * @param marks any of pause, deploy, scale_up_test and scale_down_test
 */
public record Circumstances(double failedShare, List<String> marks) {

  /** Those of a decision that an older release has logged. */
  public static final Circumstances UNKNOWN = new Circumstances(Double.NaN, List.of());

  public Circumstances {
    marks = List.copyOf(marks);
  }

  static Circumstances of(Decision decision) {
    List<String> marks = new ArrayList<>();
    PlanRequest.Reported reported = decision.request().reported();
    if (decision.parameters().pause().text(decision.stamp().now()).isPresent()) {
      marks.add("pause");
    }
    if (reported.rollingOut() || reported.countReset()) {
      marks.add("deploy");
    }
    if (decision.mode() == Decision.Mode.SERVE) {
      if (decision.served().floors().stream()
          .anyMatch(floor -> floor.cause() == Cause.TRIAL && floor.replicas() > 0)) {
        marks.add("scale_up_test");
      }
      if (decision.load().filter(load -> load.lesson().need().probes()).isPresent()) {
        marks.add("scale_down_test");
      }
    }
    return new Circumstances(
        decision
            .load()
            .flatMap(load -> load.lesson().booking())
            .map(Booking::requests)
            .map(requests -> Math.min(1, requests.failed() / requests.all()))
            .orElse(Double.NaN),
        marks);
  }
}
