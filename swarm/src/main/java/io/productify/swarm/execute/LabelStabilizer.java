package io.productify.swarm.execute;

import io.productify.client.Log;
import io.productify.strategy.stabilizer.Stabilizer;
import io.productify.swarm.docker.Service;
import io.productify.swarm.labels.Labels;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The stabilizer of one service, set by its labels as a check sets that of the Nomad plugin. One
 * thread uses it at a time.
 */
public final class LabelStabilizer {

  private static final Duration LONGEST_WINDOW = Duration.ofHours(24);

  private final Log log;
  private Optional<Stabilizer.State> state = Optional.empty();

  public LabelStabilizer(Log log) {
    this.log = log;
  }

  /** Returns why the service must not follow a count now; empty if it may. */
  public Optional<String> hold(Service service, int count, Instant now) {
    Labels labels = new Labels(service);
    Stabilizer.Stabilization sides =
        new Stabilizer.Stabilization(side(service, "scale_up"), side(service, "scale_down"));
    Stabilizer.Verdict verdict =
        new Stabilizer(sides, List.of(sides, labels.overrides()))
            .observe(state, count, service.replicas(), nanos(now));
    state = Optional.of(verdict.state());
    return verdict
        .hold()
        .map(
            hold ->
                hold.ends()
                    .map(wait -> hold.key() + " for " + wait.toSeconds() + " s more, then " + count)
                    .orElse(count + " is within " + hold.key()))
        .map(why -> "held at " + service.replicas() + " (" + why + ")");
  }

  /** Notes a cycle without a count, which delays a scale-down. */
  public void unseen(Instant now) {
    state = state.map(known -> known.unseen(nanos(now)));
  }

  /** Forgets the past, so that the next count is followed at once. */
  public void reset() {
    state = Optional.empty();
  }

  private static long nanos(Instant time) {
    return Duration.between(Instant.EPOCH, time).toNanos();
  }

  private Stabilizer.Side side(Service service, String direction) {
    return new Stabilizer.Side(
        read(service, direction + "_tolerance_percent", "0 to 100", LabelStabilizer::percent)
            .orElse(0),
        read(
                service,
                direction + "_stabilization",
                "0s to 24h, such as 15m",
                LabelStabilizer::window)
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
          .filter(time -> !time.isNegative() && time.compareTo(LONGEST_WINDOW) <= 0);
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }
}
