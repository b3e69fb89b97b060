package io.productify.swarm.execute;

import io.productify.client.Log;
import io.productify.control.Follower;
import io.productify.control.Limits;
import io.productify.control.Moment;
import io.productify.control.Plan;
import io.productify.control.Platform;
import io.productify.control.Result;
import io.productify.control.Stabilizer;
import io.productify.control.State;
import io.productify.control.Workload;
import io.productify.swarm.docker.Service;
import io.productify.swarm.labels.Labels;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.function.Function;

/**
 * The {@link Follower} of one service, set by its labels, with its state. One thread uses it at a
 * time.
 */
public final class ServiceFollower {

  private static final Duration MAX_WINDOW = Duration.ofHours(24);

  private final Log log;
  private State state = State.NONE;

  public ServiceFollower(Log log) {
    this.log = log;
  }

  /** Returns the rule that leaves the service alone, whatever the optimizer would say. */
  public Optional<Result.Rule> suspension(Service service, Workload workload) {
    return follower(service).suspension(state, workload);
  }

  /** Returns the count by a new plan. The optimizer has applied the limits, which it knows best. */
  public Result follow(Service service, Workload workload, Plan plan, Instant now) {
    Moment moment = Moment.of(now);
    return kept(follower(service).follow(state.keeping(plan, moment), workload, "", moment));
  }

  /** Returns the count without a plan, within the limits that the labels name. */
  public Result followBlind(Service service, Workload workload, String failure, Instant now) {
    Follower follower = follower(service, new Labels(service).limits());
    return kept(follower.follow(state.withoutPlan(), workload, failure, Moment.of(now)));
  }

  /** Notes that Docker has taken a count. */
  public void applied(Service service, int count, Instant now) {
    state = follower(service).applied(state, count, Moment.of(now));
  }

  private Result kept(Result result) {
    state = result.next();
    return result;
  }

  private Follower follower(Service service) {
    return follower(service, Limits.of(0, 0));
  }

  private Follower follower(Service service, Limits limits) {
    Labels labels = new Labels(service);
    return new Follower(
        Platform.swarm(labels.mayBeZero()),
        limits,
        new Stabilizer.Stabilization(side(service, "scale_up"), side(service, "scale_down")),
        labels.overrides());
  }

  private Stabilizer.Side side(Service service, String direction) {
    return new Stabilizer.Side(
        read(service, direction + "_tolerance_percent", "0 to 100", ServiceFollower::percent)
            .orElse(0),
        read(
                service,
                direction + "_stabilization",
                "0s to 24h, such as 15m",
                ServiceFollower::window)
            .orElse(Duration.ZERO));
  }

  private <T> Optional<T> read(
      Service service, String label, String legal, Function<String, Optional<T>> parser) {
    Optional<String> given = new Labels(service).get(label);
    Optional<T> value = given.flatMap(parser);
    if (given.isPresent() && value.isEmpty()) {
      log.warn(
          service.name() + ": swarmctl." + label + "=" + given.get(),
          "the label is ignored: it must be " + legal);
    }
    return value;
  }

  private static Optional<Integer> percent(String text) {
    return Optional.of(text)
        .filter(given -> given.matches("(100|\\d\\d?)%?"))
        .map(given -> Integer.valueOf(given.replace("%", "")));
  }

  private static Optional<Duration> window(String text) {
    try {
      return Optional.of(Duration.parse("PT" + text + (text.matches("\\d+") ? "s" : "")))
          .filter(time -> !time.isNegative() && time.compareTo(MAX_WINDOW) <= 0);
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }
}
