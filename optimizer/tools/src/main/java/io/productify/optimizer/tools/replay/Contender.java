package io.productify.optimizer.tools.replay;

import io.productify.optimizer.plan.engine.policy.SettingType;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.view.baseline.Autoscaler;
import io.productify.optimizer.view.baseline.Comparison;
import io.productify.optimizer.view.baseline.NamedSettings;
import io.productify.optimizer.view.baseline.PodAutoscaler;
import io.productify.optimizer.view.baseline.TargetValue;
import io.productify.optimizer.view.baseline.Threshold;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * An autoscaler that takes part in replays. It is evaluated during a cooldown too, but its counts
 * are dropped.
 *
 * @param name its name in the report
 * @param cooldownSeconds cooldown after scaling down
 * @param countsStarting whether its count is compared with running and starting replicas, as
 *     Kubernetes does, instead of running ones only, as the Nomad Autoscaler does
 * @param cooldownOnScaleUpSeconds cooldown after scaling up
 * @param autoscaler creates the autoscaler for a replay
 */
public record Contender(
    String name,
    int cooldownSeconds,
    boolean countsStarting,
    int cooldownOnScaleUpSeconds,
    Function<Replay, Autoscaler> autoscaler) {

  /** Names of the reactive autoscalers. */
  public static final String BASELINES = "target-value, threshold, hpa, last-week";

  private static final int NOMAD_COOLDOWN_SECONDS = 300;

  /**
   * Returns an engine of the optimizer behind the strategy plugin. Its settings {@code cooldown}
   * and {@code cooldown_on_scale_up} are those of the agent.
   *
   * @param options engine, time that a plan is used for, and parameters that differ from the
   *     configured ones
   */
  public static Contender engine(NamedSettings settings, PlanRequest.Options options) {
    int cooldown = settings.cooldown("cooldown", 0);
    return new Contender(
        settings.text(),
        cooldown,
        false,
        settings.cooldown("cooldown_on_scale_up", cooldown),
        replay -> replay.engine(options));
  }

  /**
   * Returns a reactive autoscaler; the default settings are those of its documentation.
   *
   * @throws IllegalArgumentException if the name or a setting is wrong; the message names it
   */
  public static Contender baseline(NamedSettings settings) {
    return switch (settings.name()) {
      case "target-value" ->
          nomad(settings, NOMAD_COOLDOWN_SECONDS, checked(() -> new TargetValue(settings)));
      case "threshold" ->
          nomad(settings, NOMAD_COOLDOWN_SECONDS, checked(() -> new Threshold(settings)));
      case "hpa" ->
          new Contender(settings.text(), 0, true, 0, checked(() -> new PodAutoscaler(settings)));
      case "last-week" -> {
        settings.requireKeys("target", "cooldown");
        double target = settings.get("target", SettingType.positive(100), 1).doubleValue();
        yield nomad(settings, 0, replay -> new LastWeek(replay.played(), target));
      }
      default ->
          throw new IllegalArgumentException(
              "there is no baseline %s, there are %s".formatted(settings.name(), BASELINES));
    };
  }

  /** Returns the reactive rules that plans are compared with at equal service. */
  static List<Contender> reactiveRules() {
    return Comparison.RULES.stream().map(Contender::baseline).toList();
  }

  private static Contender nomad(
      NamedSettings settings, int cooldown, Function<Replay, Autoscaler> autoscaler) {
    int seconds = settings.cooldown("cooldown", cooldown);
    return new Contender(settings.text(), seconds, false, seconds, autoscaler);
  }

  /** Creates an autoscaler to check its settings, and another one for each replay. */
  private static Function<Replay, Autoscaler> checked(Supplier<Autoscaler> autoscaler) {
    Objects.requireNonNull(autoscaler.get());
    return replay -> autoscaler.get();
  }
}
