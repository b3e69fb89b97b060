package io.productify.optimizer.plan.request;

import java.util.EnumMap;
import java.util.Map;
import java.util.function.LongSupplier;

/** Measures the stages of one request, and the time left until its time limit. */
public final class StageTimer {

  private static final double NANOS_PER_MILLI = 1e6;

  private final LongSupplier nanoTime;
  private final long deadlineNanos;
  private final EnumMap<Stage, Double> millis = new EnumMap<>(Stage.class);
  private Stage current = Stage.QUEUE;
  private long since;
  private boolean answered;

  /**
   * @param nanoTime a monotonic clock, nanoseconds
   * @param sinceNanos arrival of the request on that clock
   * @param limitMillis time limit of the request, milliseconds
   */
  public StageTimer(LongSupplier nanoTime, long sinceNanos, long limitMillis) {
    this.nanoTime = nanoTime;
    this.since = sinceNanos;
    this.deadlineNanos = since + Math.round(limitMillis * NANOS_PER_MILLI);
  }

  /** Returns the milliseconds until the time limit; negative after it. */
  public long remainingMillis() {
    return Math.round((deadlineNanos - nanoTime.getAsLong()) / NANOS_PER_MILLI);
  }

  /** Starts a stage and ends the previous one. */
  public synchronized void enter(Stage stage) {
    long now = nanoTime.getAsLong();
    millis.merge(current, (now - since) / NANOS_PER_MILLI, Double::sum);
    current = stage;
    since = now;
  }

  /**
   * Returns true to its first caller alone: either the plan answers a request, or its time limit.
   */
  public synchronized boolean claimAnswer() {
    boolean first = !answered;
    answered = true;
    return first;
  }

  /** Returns the current stage. */
  public synchronized Stage current() {
    return current;
  }

  /** Returns the milliseconds spent in each stage so far, including the current one. */
  public synchronized Map<Stage, Double> millis() {
    EnumMap<Stage, Double> all = new EnumMap<>(millis);
    all.merge(current, (nanoTime.getAsLong() - since) / NANOS_PER_MILLI, Double::sum);
    return all;
  }
}
