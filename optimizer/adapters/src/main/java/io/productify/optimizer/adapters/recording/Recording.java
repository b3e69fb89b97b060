package io.productify.optimizer.adapters.recording;

import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.view.Excerpt;
import io.productify.optimizer.view.Version;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.zip.GZIPInputStream;

/**
 * A file that replays decisions: lines of JSON, compressed with gzip. The first line has the
 * format, the second the {@link Summary}, and each further one a {@link Frame}. Each method throws
 * an {@code IllegalArgumentException} with the cause and the remedy if the file cannot be used.
 *
 * @param optimizer the version that has written it
 */
public record Recording(Path file, String optimizer, Summary summary) {
  public static final String SUFFIX = ".recording.gz";

  private static final String BEGINNING = "{\"format\":\"productify-recording\"";

  /** No recording has more text than this, whether it is compressed or not. */
  static final int MAX_BYTES = 64 << 20;

  private static final String AGAIN = ": copy it again, or make another with optimizer record";

  /**
   * @param version the highest of its segments, so that an older release refuses the file at once
   */
  static byte[] firstLine(int version) {
    return "%s,\"version\":%d,\"optimizer\":\"%s\"}\n"
        .formatted(BEGINNING, version, Version.NUMBER)
        .getBytes(StandardCharsets.UTF_8);
  }

  /** Tells whether a file begins as a recording does. */
  public static boolean isOne(Path file) {
    if (!Files.isRegularFile(file)) {
      return false;
    }
    try (InputStream bytes = Files.newInputStream(file);
        InputStream in = text(bytes)) {
      return new String(in.readNBytes(BEGINNING.length()), StandardCharsets.UTF_8)
          .equals(BEGINNING);
    } catch (IOException e) {
      return false;
    }
  }

  /** Some browsers unpack a download. */
  private static InputStream text(InputStream bytes) throws IOException {
    InputStream in = new BufferedInputStream(bytes);
    in.mark(1);
    boolean plain = in.read() == '{';
    in.reset();
    return plain ? in : new GZIPInputStream(in);
  }

  /** Checks that a file is whole, and reads its summary. */
  public static Recording open(Path file) {
    if (!isOne(file)) {
      throw new Refusal(
          file,
          Files.isReadable(file)
              ? "is no recording: make one with optimizer record"
              : "cannot be read: check its path and its permissions");
    }
    List<Map<String, Object>> head = new ArrayList<>();
    int lines =
        read(
            file,
            (line, number) -> {
              Map<String, Object> fields = Lines.read(line);
              if (number < 2) {
                head.add(fields);
              }
              Optional<String> tooNew = Lines.tooNew(fields);
              if (tooNew.isPresent()) {
                throw new Refusal(file, tooNew.get());
              }
              if (number == 1) {
                TreeReader.read(head.get(1), Summary.class).history();
              }
            });
    if (lines < 2 || !Objects.equals(head.get(1).get("frames"), lines - 2)) {
      throw new Refusal(file, "is cut off" + AGAIN);
    }
    return new Recording(
        file,
        Excerpt.line(String.valueOf(head.get(0).get("optimizer"))),
        TreeReader.read(head.get(1), Summary.class));
  }

  /** Plans each recorded decision again. */
  public void replay(List<Engine> engines, Consumer<Player.Played> results) {
    Player player = new Player(engines);
    read(
        file,
        (line, number) -> {
          if (number >= 2) {
            results.accept(player.play(Lines.read(line)));
          }
        });
  }

  /** Passes on each whole line with its number from 0, and returns their count. */
  private static int read(Path file, ObjIntConsumer<byte[]> lines) {
    int count = 0;
    try (InputStream bytes = Files.newInputStream(file);
        InputStream in = text(bytes)) {
      byte[] line = new byte[Lines.MAX_BYTES];
      int length = 0;
      long total = 0;
      for (byte[] part = in.readNBytes(1 << 16); part.length > 0; part = in.readNBytes(1 << 16)) {
        for (byte each : part) {
          if (length == line.length || ++total > MAX_BYTES) {
            throw new Refusal(file, "is larger than any recording" + AGAIN);
          }
          line[length++] = each;
          if (each == '\n') {
            lines.accept(Arrays.copyOf(line, length), count);
            count++;
            length = 0;
          }
        }
      }
      return count;
    } catch (Refusal e) {
      throw e;
    } catch (EOFException e) {
      throw new IllegalArgumentException(file + " is cut off" + AGAIN, e);
    } catch (IOException | RuntimeException e) {
      throw new IllegalArgumentException(
          "%s is damaged in line %d%s".formatted(file, count + 1, AGAIN), e);
    }
  }

  private static final class Refusal extends IllegalArgumentException {
    Refusal(Path file, String why) {
      super(file + " " + why);
    }
  }
}
