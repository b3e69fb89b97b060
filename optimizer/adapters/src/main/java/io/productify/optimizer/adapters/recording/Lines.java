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
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** The lines of a recording: each is one object of JSON. */
final class Lines {
  static final String STATE = "state";
  static final String DOCUMENT = "document";
  static final String FRAME = "frame";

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
