package io.productify.optimizer.tools.output;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;

/** A progress bar with the time that is left, on one line that is erased at the end. */
public final class Progress implements AutoCloseable {

  private static final int WIDTH = 30;
  private static final String WIPE_LINE = "\r\u001b[K";

  private final PrintWriter out;
  private final boolean shown;
  private final int total;
  private final long started = System.nanoTime();
  private long drawn = -1;

  public Progress(PrintWriter out, boolean shown, int total) {
    this.out = out;
    this.shown = shown;
    this.total = total;
  }

  /** Tells whether standard error is a terminal; false if that is unknown. */
  public static boolean isSeen() {
    try {
      Path target = Files.readSymbolicLink(Path.of("/proc/self/fd/2"));
      return target.startsWith("/dev/pts") || target.toString().startsWith("/dev/tty");
    } catch (IOException | UnsupportedOperationException e) {
      return false;
    }
  }

  /** Redraws the line if at least another thousandth is done. */
  public void show(int done) {
    long thousandths = 1000L * done / total;
    if (!shown || thousandths == drawn) {
      return;
    }
    drawn = thousandths;
    int filled = (int) (thousandths * WIDTH / 1000);
    out.printf(
        "%s[%s%s] %d of %d%s",
        WIPE_LINE, "#".repeat(filled), ".".repeat(WIDTH - filled), done, total, left(done));
    out.flush();
  }

  private String left(int done) {
    if (done == 0 || done == total) {
      return "";
    }
    long seconds = Math.round((System.nanoTime() - started) * 1e-9 * (total - done) / done);
    return ", %d:%02d left".formatted(seconds / 60, seconds % 60);
  }

  /** Erases the line. */
  @Override
  public void close() {
    if (shown) {
      out.print(WIPE_LINE);
      out.flush();
    }
  }
}
