package io.productify.optimizer.simulation.search;

import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.simulation.Agent;
import io.productify.optimizer.simulation.Run;
import io.productify.optimizer.simulation.Scenario;
import io.productify.optimizer.simulation.Step;
import io.productify.optimizer.simulation.Timeline;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.apache.commons.math3.stat.descriptive.rank.Median;

/**
 * The truth of a run, step by step, beside the optimizer's account of it.
 *
 * @param timeline the same steps, to be printed
 */
record Played(List<Moment> moments, Timeline timeline) {

  /**
   * One step.
   *
   * @param second its beginning, since the optimizer took over
   * @param refused whether the orchestrator refused an order
   * @param reason that of the newest plan
   * @param coresAbove the true use of the replicas beyond the ceiling of that plan; below 0 if they
   *     have room
   */
  record Moment(long second, Step step, boolean refused, String reason, double coresAbove) {

    double sent() {
      return step.seconds() * step.traffic().sent();
    }

    double dropped() {
      return step.seconds() * step.traffic().counted().clientErrors().refused();
    }

    double lost() {
      return step.seconds() * step.traffic().lost();
    }
  }

  static Played of(Scenario scenario, long seconds) {
    Run run = scenario.start();
    long first = run.simulation().epochSecond();
    List<Moment> moments = new ArrayList<>();
    Timeline timeline = new Timeline();
    String reason = "";
    double ceiling = Double.POSITIVE_INFINITY;
    while (run.simulation().epochSecond() < first + seconds) {
      Step step = run.step();
      timeline.add(step);
      reason = step.decision().map(Decision::reason).orElse(reason);
      ceiling =
          step.decision().flatMap(Decision::cpu).map(cpu -> cpu.ceiling().cores()).orElse(ceiling);
      moments.add(
          new Moment(
              step.epochSecond() - first,
              step.withoutDecision(),
              run.simulation().hasRefusedAnOrder(),
              reason,
              run.simulation().cores() - Math.max(1, step.ready()) * ceiling));
    }
    return new Played(moments, timeline);
  }

  /** Plays the scenario of this run again, without its scale-downs from a second on. */
  Played withoutScaleDowns(Scenario scenario, long from, long until) {
    Run run = scenario.start();
    Agent.Policy policy =
        new Agent.Policy(new Limits(0, 10_000), moments.get(0).step().seconds(), 0, 0, true);
    List<Moment> again = new ArrayList<>();
    int highest = 0;
    for (Moment moment : between(0, until)) {
      highest =
          Math.max(
              moment.second() < from
                  ? 0
                  : Math.max(highest, moment.step().desired() - moment.step().change()),
              moment.step().desired());
      OptionalInt count = OptionalInt.of(highest);
      again.add(
          new Moment(
              moment.second(),
              run.simulation().step(new Agent(snapshot -> count, policy)),
              false,
              "",
              0));
    }
    return new Played(again, new Timeline());
  }

  /** Plays a scenario on a fixed count. */
  static Played on(int replicas, Scenario scenario, long seconds) {
    List<Step> steps =
        scenario
            .history("0s")
            .earlierCount(replicas)
            .withoutOptimizer()
            .takeWhile(step -> step.epochSecond() < Scenario.ORIGIN + seconds + 60)
            .toList();
    return new Played(
        steps.stream()
            .map(
                step ->
                    new Moment(step.epochSecond() - steps.get(0).epochSecond(), step, false, "", 0))
            .toList(),
        new Timeline());
  }

  List<Moment> between(long from, long until) {
    int seconds = moments.get(0).step().seconds();
    return moments.subList(
        (int) Math.min(moments.size(), Math.max(0, from) / seconds),
        (int) Math.min(moments.size(), until / seconds));
  }

  /** A single request is no harm, also if it is over 1 % of a small load. */
  static boolean isHarm(List<Moment> minute) {
    return lost(minute) > 1 + 0.01 * minute.stream().mapToDouble(Moment::sent).sum();
  }

  static double coresAbove(List<Moment> some) {
    return some.stream().mapToDouble(Moment::coresAbove).average().orElse(0);
  }

  static double lost(List<Moment> some) {
    return some.stream().mapToDouble(Moment::lost).sum();
  }

  /** Returns the spans of the harmful minutes in a row. */
  List<List<Moment>> harms() {
    List<List<Moment>> harms = new ArrayList<>();
    long from = 0;
    for (long second = 0; second <= World.SECONDS; second += 60) {
      if (!isHarm(between(second, second + 60))) {
        if (second > from) {
          harms.add(between(from, second));
        }
        from = second + 60;
      }
    }
    return harms;
  }

  /** A probe may take a replica for some minutes, so this is the median of the next ten. */
  double countFrom(long second) {
    return new Median()
        .evaluate(
            between(second, second + 600).stream()
                .mapToDouble(moment -> moment.step().desired())
                .toArray());
  }
}
