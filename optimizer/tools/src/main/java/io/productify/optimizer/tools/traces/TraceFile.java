package io.productify.optimizer.tools.traces;

import io.productify.optimizer.adapters.file.TextFile;
import io.productify.optimizer.simulation.service.Trace;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/**
 * A recorded load in a file: a table of times and values, the JSON of a metrics store, or the
 * output of promtool. Each format gives {@link Samples}, and {@link Resampler} puts them on a grid.
 */
public final class TraceFile {

  /** Values that a file, and points that its grid may have: 2.3 years at a step of 15 seconds. */
  public static final int MAX_POINTS = 5_000_000;

  /** Heap that reading and replaying take for one value. */
  private static final int HEAP_BYTES_PER_POINT = 120;

  private static final int HEAP_BYTES_PER_JSON_CHARACTER = 25;
  private static final int LONGEST_LINE = 1_000_000;
  private static final int TITLE_LINES = 200;

  private final Path path;
  private final String name;
  private final long heapBytes;

  /**
   * A trace, and how it was read.
   *
   * @param summary one line with columns, time zone, step and missing share
   * @param warnings doubts about it, each with its cause and its remedy
   */
  public record Reading(Trace trace, String summary, List<String> warnings) {}

  public TraceFile(Path path) {
    this(path, path.toString(), Runtime.getRuntime().maxMemory());
  }

  TraceFile(Path path, String name, long heapBytes) {
    this.path = path;
    this.name = name;
    this.heapBytes = heapBytes;
  }

  /**
   * Reads a stream, by way of a temporary file.
   *
   * @param name what messages call it
   */
  public static Reading read(InputStream stream, String name, TraceOptions options) {
    try {
      Path copy = Files.createTempFile("trace", "");
      try {
        try (OutputStream out = Files.newOutputStream(copy)) {
          stream.transferTo(out);
        }
        return new TraceFile(copy, name, Runtime.getRuntime().maxMemory()).read(options);
      } finally {
        Files.delete(copy);
      }
    } catch (IOException e) {
      throw new IllegalArgumentException(name + ": cannot be read: " + e.getMessage());
    }
  }

  /**
   * Reads the trace.
   *
   * @throws IllegalArgumentException if the file holds none, or can be read in several ways
   */
  public Reading read(TraceOptions options) {
    try {
      if (Files.isDirectory(path)) {
        throw new Mistake("is a directory");
      }
      if (!Files.isRegularFile(path)) {
        // A pipe can be read only once.
        try (InputStream pipe = Files.newInputStream(path)) {
          return read(pipe, name, options);
        }
      }
      return new Resampler(samples(options), options).reading();
    } catch (Mistake e) {
      String mistake = String.valueOf(e.getMessage());
      throw bad(mistake.contains("\uFFFD") ? mistake + "; " + TextFile.NOT_UNICODE : mistake);
    } catch (NoSuchFileException e) {
      throw bad("there is no such file");
    } catch (AccessDeniedException e) {
      throw bad("reading it is not allowed");
    } catch (EOFException e) {
      throw bad("the compressed file is cut off");
    } catch (IOException e) {
      throw bad("cannot be read: " + e.getMessage());
    }
  }

  private Samples samples(TraceOptions options) throws IOException {
    int most = (int) Math.min(MAX_POINTS, heapBytes / HEAP_BYTES_PER_POINT);
    String head = head();
    boolean json = JsonExport.begins(head);
    int lines = lines(json, most);
    if (json) {
      try (BufferedReader text = TextFile.open(path)) {
        return JsonExport.read(text.readAllAsString(), new Samples("point", 0, most), options);
      }
    }
    return PromtoolExport.begins(head)
        ? PromtoolExport.read(path, new Samples("line", lines, most), options)
        : TableExport.read(path, new Samples("line", lines, most), options);
  }

  private String head() throws IOException {
    try (BufferedReader text = TextFile.open(path)) {
      char[] start = new char[8192];
      String head = new String(start, 0, Math.max(0, text.read(start))).stripLeading();
      if (head.startsWith("PK\3\4") || head.startsWith("\u00d0\u00cf\u0011")) {
        throw new Mistake("is a workbook or a zip archive: save the sheet as CSV, or unpack it");
      }
      if (head.indexOf('\0') >= 0) {
        throw new Mistake("is no text: export the load as CSV or JSON, in UTF-8");
      }
      return head;
    }
  }

  /** Counts the lines, and refuses a file that is too large before any of it is kept. */
  private int lines(boolean json, int most) throws IOException {
    long longest = json ? heapBytes / HEAP_BYTES_PER_JSON_CHARACTER : LONGEST_LINE;
    int lines = 1;
    long length = 0;
    char before = '\n';
    char[] buffer = new char[1 << 16];
    try (BufferedReader text = TextFile.open(path)) {
      for (int read = text.read(buffer); read >= 0; read = text.read(buffer)) {
        for (int i = 0; i < read; i++) {
          boolean ends = !json && (buffer[i] == '\n' || buffer[i] == '\r');
          lines += ends && before != '\n' && before != '\r' ? 1 : 0;
          length = ends ? 0 : length + 1;
          before = buffer[i];
        }
        if (lines > most + TITLE_LINES) {
          throw Samples.tooMany(most);
        }
        if (length > longest) {
          throw new Mistake(
              "%s has more than %d characters: export fewer series, or a longer step",
              json ? "the JSON" : "a line", longest);
        }
      }
    }
    return lines;
  }

  private IllegalArgumentException bad(String what) {
    return new IllegalArgumentException(name + ": " + what);
  }
}
