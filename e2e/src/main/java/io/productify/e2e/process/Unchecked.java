package io.productify.e2e.process;

import java.io.IOException;
import java.io.UncheckedIOException;

/** Runs work whose failure ends a run in any case, so that no caller has to catch it. */
public final class Unchecked {

  /** Work on files, processes or the network. */
  public interface Work<T> {
    T run() throws IOException, InterruptedException;
  }

  private Unchecked() {}

  public static <T> T io(Work<T> work) {
    try {
      return work.run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }
}
