package io.productify.optimizer.wiring;

import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;

/**
 * One thread for fits. It rests after each, so that plans have the processor. The thread ends when
 * it has no work.
 */
final class FitThread implements Executor {

  private static final Logger LOG = Logger.getLogger(FitThread.class);

  private final Executor thread;
  private final int restPerWork;

  /**
   * @param restPerWork the pause after a fit, as a multiple of its time
   * @param capacity fits that may wait; more are rejected
   */
  FitThread(String name, int restPerWork, int capacity) {
    this.restPerWork = restPerWork;
    this.thread =
        new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.MINUTES,
            new LinkedBlockingQueue<>(capacity),
            Thread.ofPlatform().daemon().name(name).factory());
  }

  @Override
  public void execute(Runnable fit) {
    thread.execute(() -> runAndRest(fit));
  }

  private void runAndRest(Runnable fit) {
    long start = System.nanoTime();
    try {
      fit.run();
    } catch (RuntimeException e) {
      LOG.error("a fit failed; the other models forecast", e);
    }
    try {
      TimeUnit.NANOSECONDS.sleep(restPerWork * (System.nanoTime() - start));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
