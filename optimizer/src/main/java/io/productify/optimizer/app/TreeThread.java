package io.productify.optimizer.app;

import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;

/**
 * The one thread that fits boosted trees. It rests after each fit, so that the fits use at most a
 * fifth of a core, and of one connection to Prometheus. The thread ends when it has no work.
 */
final class TreeThread implements Executor {

  private static final Logger LOG = Logger.getLogger(TreeThread.class);

  private static final int REST_PER_WORK = 4;

  private final Executor thread;

  /**
   * @param capacity fits that may wait; more are rejected
   */
  TreeThread(int capacity) {
    this.thread =
        new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.MINUTES,
            new LinkedBlockingQueue<>(capacity),
            task -> {
              Thread daemon = new Thread(task, "tree-fits");
              daemon.setDaemon(true);
              return daemon;
            });
  }

  @Override
  public void execute(Runnable fit) {
    thread.execute(() -> runAndRest(fit));
  }

  private static void runAndRest(Runnable fit) {
    long start = System.nanoTime();
    try {
      fit.run();
    } catch (RuntimeException e) {
      LOG.error("a fit of boosted trees failed; the other models forecast", e);
    }
    try {
      TimeUnit.NANOSECONDS.sleep(REST_PER_WORK * (System.nanoTime() - start));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
