package io.productify.optimizer.adapters.recording;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** The lines of a recording: each is one object of JSON. */
final class Lines {
  static final String VERSION = "version";
  static final String STATE = "state";
  static final String DOCUMENT = "document";
  static final String FRAME = "frame";

  /**
   * The version of the frames that this release writes. It rises with each change of their fields.
   * Version 2 has the resources of the replicas, and model servers. Version 3 has one history for
   * all kinds of requests.
   */
  static final int NEWEST_VERSION = 3;

  /** A longer line would cost the recorder and the reader too much memory. */
  static final int MAX_BYTES = 2 << 20;

  private static final ObjectMapper JSON = new ObjectMapper();

  private Lines() {}

  static byte[] write(Map<String, Object> tree) {
    try {
      return (JSON.writeValueAsString(tree) + "\n").getBytes(StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Map<String, Object> read(byte[] line) {
    try {
      return JSON.readValue(line, new TypeReference<>() {});
    } catch (IOException e) {
      throw new IllegalArgumentException("a line is no JSON", e);
    }
  }

  /**
   * Returns the version in the first line of a file or a segment; 1 for a line that has none.
   *
   * @throws IllegalArgumentException if it is no whole number from 1
   */
  static int version(Map<String, Object> line) {
    if (line.getOrDefault(VERSION, 1) instanceof Integer version && version >= 1) {
      return version;
    }
    throw new IllegalArgumentException("a version must be a whole number from 1");
  }

  /** Says why a line cannot be read, as the words after a subject; empty if it can. */
  static Optional<String> tooNew(Map<String, Object> line) {
    return Optional.of(version(line))
        .filter(version -> version > NEWEST_VERSION)
        .map(version ->
            "has the format %d, and this optimizer reads up to %d: use the release that wrote it, or a later one"
                .formatted(version, NEWEST_VERSION));
  }

  /** Returns a member of a gzip file. Several in a row are a gzip file too. */
  static byte[] compressed(Stream<byte[]> lines) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
      for (Iterator<byte[]> each = lines.iterator(); each.hasNext(); ) {
        out.write(each.next());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  static byte[] uncompressed(byte[] body) {
    try (GZIPInputStream in = new GZIPInputStream(new ByteArrayInputStream(body))) {
      return in.readNBytes(MAX_BYTES);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
