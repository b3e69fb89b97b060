package io.productify.e2e.process;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** All lines that a process wrote: in memory for waiting, and in a file for people. */
public final class ProcessLog {
  private final List<String> lines = new ArrayList<>();
  private final PrintStream file;
  private int openStreams;

  /** Opens the log of a process that writes to this number of streams. */
  ProcessLog(Path path, int streams) {
    this.openStreams = streams;
    Unchecked.io(() -> Files.createDirectories(path.toAbsolutePath().getParent()));
    this.file = Unchecked.io(() -> new PrintStream(path.toFile(), StandardCharsets.UTF_8));
  }

  synchronized void add(String line) {
    lines.add(line);
    file.println(line);
    notifyAll();
  }

  synchronized void streamEnded() {
    openStreams--;
    if (openStreams == 0) {
      file.close();
    }
    notifyAll();
  }

  /** Returns the current end of the log, to wait for lines after it. */
  public synchronized int mark() {
    return lines.size();
  }

  public List<String> lines() {
    return linesSince(0);
  }

  public synchronized List<String> linesSince(int mark) {
    return List.copyOf(lines.subList(mark, lines.size()));
  }

  /** Returns the last lines, for the message of a failure. */
  public String tail(int count) {
    List<String> all = lines();
    return String.join("\n", all.subList(Math.max(0, all.size() - count), all.size()));
  }

  /** Waits until the process has closed its output, so that every line is here. */
  void awaitEnd(Duration limit) {
    var _ = await(mark(), limit, line -> false);
  }

  /**
   * Waits for a line after the mark. Returns nothing when the limit is over, or when the process
   * has closed its output.
   */
  public synchronized Optional<String> await(int mark, Duration limit, Predicate<String> wanted) {
    long deadline = System.nanoTime() + limit.toNanos();
    try {
      int next = mark;
      while (true) {
        for (; next < lines.size(); next++) {
          if (wanted.test(lines.get(next))) {
            return Optional.of(lines.get(next));
          }
        }
        long left = deadline - System.nanoTime();
        if (left <= 0 || openStreams == 0) {
          return Optional.empty();
        }
        TimeUnit.NANOSECONDS.timedWait(this, left);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }
}
