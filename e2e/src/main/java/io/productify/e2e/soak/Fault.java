package io.productify.e2e.soak;

import io.productify.e2e.process.ChildProcess;
import io.productify.e2e.soak.PrometheusProxy.Answers;
import io.productify.e2e.soak.Workload.Samples;
import java.util.function.Function;

/** The faults that the test injects, one at a time. */
enum Fault {
  PROMETHEUS_KILLED("Prometheus killed", Impact.DOUBT, Fault::killPrometheus),
  PROMETHEUS_SLOW("Prometheus slow", Impact.DOUBT, stand -> answer(stand, Answers.SLOW)),
  ANSWERS_CUT("answers of Prometheus cut off", Impact.DOUBT, stand -> answer(stand, Answers.CUT)),
  ANSWERS_HALVED(
      "half of the load, with a warning", Impact.DOUBT, stand -> answer(stand, Answers.HALVED)),
  ANSWERS_GARBAGE("garbage from Prometheus", Impact.DOUBT, stand -> answer(stand, Answers.GARBAGE)),
  SCRAPES_LOST(
      "a third of the replicas not scraped", Impact.NONE, stand -> deliver(stand, Samples.LOST)),
  SAMPLES_LATE(
      "samples of a third of the replicas late",
      Impact.NONE,
      stand -> deliver(stand, Samples.LATE)),
  FALSE_RESETS("counters that go back", Impact.NONE, stand -> deliver(stand, Samples.GOING_BACK)),
  STREAMS_CLOSE(
      "bursts of closing streams", Impact.NONE, stand -> deliver(stand, Samples.STREAMS_CLOSE)),
  OPTIMIZER_KILLED("optimizer killed", Impact.SILENCE, Fault::killOptimizer),
  OPTIMIZER_STOPPED("optimizer stopped", Impact.STANDSTILL, Fault::stopOptimizer),
  FILES_EXHAUSTED("optimizer out of file descriptors", Impact.SILENCE, Fault::exhaustFiles),
  PLUGIN_KILLED("plugin's JVM killed", Impact.NONE, Fault::killPlugin),
  DISK_FULL("disk of the decision log full", Impact.NONE, Fault::fillDisk),
  CLOCK_SET_BACK("wall clock set back by two minutes", Impact.NONE, Fault::setClockBack),
  HALF_REQUESTS(
      "450 half-open connections",
      Impact.NONE,
      stand -> Flood.ofHalfRequests(stand.optimizer.port())::close),
  HUGE_BODIES(
      "450 unfinished bodies of 1 MB",
      Impact.NONE,
      stand -> Flood.ofHugeBodies(stand.optimizer.port())::close),
  WRONG_TOKENS(
      "wrong tokens at a high rate",
      Impact.NONE,
      stand -> Flood.ofWrongTokens(stand.optimizer.address())::close);

  /** The effects of a fault that are not failures while it lasts. */
  enum Impact {
    NONE,
    /** The load is unknown, so no count may fall. */
    DOUBT,
    /** The optimizer may answer late, or not at all. */
    SILENCE,
    /** Both. */
    STANDSTILL;

    boolean isDoubt() {
      return this == DOUBT || this == STANDSTILL;
    }

    boolean isSilence() {
      return this == SILENCE || this == STANDSTILL;
    }
  }

  private static final long CLOCK_SHIFT_SECONDS = -120;

  private final String label;
  private final Impact impact;
  private final Function<Stand, Runnable> begin;

  Fault(String label, Impact impact, Function<Stand, Runnable> begin) {
    this.label = label;
    this.impact = impact;
    this.begin = begin;
  }

  Impact impact() {
    return impact;
  }

  /** Injects the fault. The result ends it, unless it ends by itself. */
  Runnable begin(Stand stand) {
    return begin.apply(stand);
  }

  /** Returns whether a supervisor repairs it, from the first moment. */
  boolean isOverAtOnce() {
    return this == OPTIMIZER_KILLED || this == PLUGIN_KILLED;
  }

  /** Returns the reason why this machine cannot have the fault; empty if it can. */
  String missing(Machine machine) {
    return switch (this) {
      case DISK_FULL -> machine.canFillDisk() ? "" : "takes root, to mount a small file system";
      case CLOCK_SET_BACK -> machine.canSetClock() ? "" : "takes a C compiler (cc)";
      default -> "";
    };
  }

  private static Runnable killPrometheus(Stand stand) {
    stand.prometheus.kill();
    return stand.prometheus::restart;
  }

  private static Runnable answer(Stand stand, Answers answers) {
    stand.proxy.answer(answers);
    return () -> stand.proxy.answer(Answers.WHOLE);
  }

  private static Runnable deliver(Stand stand, Samples samples) {
    stand.workload.deliver(samples);
    return () -> stand.workload.deliver(Samples.WHOLE);
  }

  private static Runnable killOptimizer(Stand stand) {
    stand.optimizer.kill();
    return () -> {};
  }

  private static Runnable stopOptimizer(Stand stand) {
    ChildProcess optimizer = stand.optimizer.process();
    optimizer.signal("STOP");
    return () -> optimizer.signal("CONT");
  }

  private static Runnable exhaustFiles(Stand stand) {
    long pid = stand.optimizer.process().pid();
    long usual = Machine.mostOpenFiles(pid);
    stand.machine.limitOpenFiles(pid, Machine.openFiles(pid));
    return () -> stand.machine.limitOpenFiles(pid, usual);
  }

  private static Runnable killPlugin(Stand stand) {
    stand.agent.pluginJvm().destroyForcibly();
    return () -> {};
  }

  private static Runnable fillDisk(Stand stand) {
    stand.machine.fillDisk();
    return stand.machine::freeDisk;
  }

  private static Runnable setClockBack(Stand stand) {
    stand.machine.shiftClock(CLOCK_SHIFT_SECONDS);
    return () -> stand.machine.shiftClock(0);
  }

  @Override
  public String toString() {
    return label;
  }
}
