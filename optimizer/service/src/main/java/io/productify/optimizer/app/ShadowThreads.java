package io.productify.optimizer.app;

import io.productify.optimizer.pipeline.Shadows;
import io.productify.optimizer.plan.engine.Engine;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * One thread of low priority for each shadow engine, with a short queue. A full queue rejects
 * plans. The threads are daemons, so an engine that hangs does not keep the service from stopping.
 */
final class ShadowThreads implements AutoCloseable {

  /** Largest number of plans that wait for one engine; each takes about 10 kB. */
  static final int QUEUE = 64;

  private final List<ExecutorService> executors = new ArrayList<>();
  private final List<Shadows.Lane> lanes = new ArrayList<>();

  /**
   * Starts a thread for each engine.
   *
   * @param signals makes the reader of signals and nodes for an engine, by its name
   */
  ShadowThreads(List<Engine> engines, Function<String, Shadows.SignalReader> signals) {
    for (Engine engine : engines) {
      ThreadPoolExecutor executor = executor(engine.name());
      executors.add(executor);
      lanes.add(new Shadows.Lane(engine, executor, signals.apply(engine.name())));
    }
  }

  // Some systems ignore the priority; nothing depends on it.
  @SuppressWarnings("ThreadPriorityCheck")
  private static ThreadPoolExecutor executor(String engine) {
    return new ThreadPoolExecutor(
        1,
        1,
        0,
        TimeUnit.SECONDS,
        new ArrayBlockingQueue<>(QUEUE),
        Thread.ofPlatform()
            .daemon()
            .name("shadow-" + engine)
            .priority(Thread.MIN_PRIORITY)
            .factory());
  }

  List<Shadows.Lane> lanes() {
    return lanes;
  }

  /** Interrupts running plans and drops waiting ones, without waiting for them to end. */
  @Override
  public void close() {
    executors.forEach(ExecutorService::shutdownNow);
  }
}
