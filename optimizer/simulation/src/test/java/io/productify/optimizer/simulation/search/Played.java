package io.productify.optimizer.simulation.search;

import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.simulation.Agent;
import io.productify.optimizer.simulation.Run;
import io.productify.optimizer.simulation.Scenario;
import io.productify.optimizer.simulation.Simulation;
import io.productify.optimizer.simulation.Step;
import io.productify.optimizer.simulation.Timeline;
import io.productify.optimizer.view.baseline.Autoscaler;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.LongToIntFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.LongStream;

/**
 * The truth of a run, step by step, beside the optimizer's account of it. Each attempt of a client
 * counts as a request, because a proxy cannot tell a retry from a first attempt.
 *
 * @param timeline the same steps, to be printed
 */
record Played(List<Moment> moments, Timeline timeline) {

  /**
   * The state of the newest plan.
   *
   * @param unknown whether it calls the good share unknown
   * @param ceiling the cores that it allows a replica
   */
  record Planned(boolean tries, boolean unknown, double ceiling) {

    static final Planned NONE = new Planned(false, false, Double.POSITIVE_INFINITY);

    Planned after(Step step) {
      return new Planned(
          step.tries().orElse(tries),
          step.decision().flatMap(Decision::slo).map(slo -> !slo.isKnown()).orElse(unknown),
          step.decision().flatMap(Decision::cpu).map(cpu -> cpu.ceiling().cores()).orElse(ceiling));
    }
  }

  /**
   * One step.
   *
   * @param second its beginning, since the optimizer took over
   * @param refused whether the orchestrator refused an order
   * @param cores the true use of all replicas
   * @param utilization the true one of their workers
   */
  record Moment(
      long second, Step step, boolean refused, Planned plan, double cores, double utilization) {

    Moment(long second, Step step) {
      this(second, step, false, Planned.NONE, 0, 0);
    }

    double sent() {
      return step.seconds() * step.traffic().attempts();
    }

    double dropped() {
      return step.seconds() * step.traffic().counted().clientErrors().refused();
    }

    double lost() {
      return step.seconds() * step.traffic().lostAttempts();
    }

    /** Returns the use beyond the ceiling; below 0 if the replicas have room. */
    double coresAbove() {
      return cores - Math.max(1, step.ready()) * plan.ceiling;
    }
  }

  static Played of(Scenario scenario, long seconds) {
    Run run = scenario.start();
    return of(run.simulation(), run.agent(), seconds);
  }

  /** Plays the same history, and then another autoscaler in the place of the optimizer. */
  static Played under(Autoscaler autoscaler, Scenario scenario, long seconds) {
    return of(scenario.afterTheHistory(), scenario.agent(autoscaler), seconds);
  }

  private static Played of(Simulation simulation, Agent agent, long seconds) {
    long first = simulation.epochSecond();
    List<Moment> moments = new ArrayList<>();
    Timeline timeline = new Timeline();
    Planned plan = Planned.NONE;
    while (simulation.epochSecond() < first + seconds) {
      Step step = simulation.step(agent);
      timeline.add(step);
      plan = plan.after(step);
      moments.add(
          new Moment(
              step.epochSecond() - first,
              step.withoutDecision(),
              simulation.hasRefusedAnOrder(),
              plan,
              simulation.cores(),
              simulation.utilization()));
    }
    return new Played(moments, timeline);
  }

  /** Plays a scenario on counts that are given by the second. */
  static Played on(LongToIntFunction replicas, Scenario scenario, long seconds) {
    List<Step> steps =
        scenario
            .history("0s")
            .earlierCount(replicas.applyAsInt(0))
            .under(now -> OptionalInt.of(replicas.applyAsInt(now.epochSecond() - Scenario.ORIGIN)))
            .takeWhile(step -> step.epochSecond() < Scenario.ORIGIN + seconds + 60)
            .toList();
    long first = steps.get(0).epochSecond();
    return new Played(
        steps.stream()
            .map(step -> new Moment(step.epochSecond() - first, step))
            .filter(moment -> moment.second < seconds)
            .toList(),
        new Timeline());
  }

  /** Plays a world on its highest count, without a history. */
  static Played atMax(World world, long seconds) {
    return on(any -> world.max(), world.scenario(), seconds);
  }

  long seconds() {
    return (long) moments.size() * moments.get(0).step().seconds();
  }

  /** Returns the first second of each minute. */
  LongStream minutes() {
    return LongStream.range(0, seconds() / 60).map(minute -> 60 * minute);
  }

  /** Returns the minute in which a second lies. */
  List<Moment> minute(long second) {
    return between(second / 60 * 60, second / 60 * 60 + 60);
  }

  static double mean(List<Moment> some, ToDoubleFunction<Moment> value) {
    return some.stream().mapToDouble(value).average().orElse(0);
  }

  static double sent(List<Moment> some) {
    return some.stream().mapToDouble(Moment::sent).sum();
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
          new Moment(moment.second(), run.simulation().step(new Agent(snapshot -> count, policy))));
    }
    return new Played(again, new Timeline());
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
    for (long second = 0; second <= seconds(); second += 60) {
      if (!isHarm(between(second, second + 60))) {
        if (second > from) {
          harms.add(between(from, second));
        }
        from = second + 60;
      }
    }
    return harms;
  }
}
