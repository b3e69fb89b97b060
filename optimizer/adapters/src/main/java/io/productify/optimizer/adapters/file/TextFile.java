package io.productify.optimizer.adapters.file;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;

/**
 * Opens a text as editors, shells and spreadsheets save it: in UTF-8, UTF-16 or Windows-1252, with
 * or without a byte order mark, and compressed by gzip or not.
 */
public final class TextFile {

  private static final int PROBED_BYTES = 1 << 16;

  private TextFile() {}

  /** Returns the whole text, without its byte order mark. */
  public static String read(Path file) throws IOException {
    try (BufferedReader text = open(file)) {
      StringWriter all = new StringWriter();
      text.transferTo(all);
      return all.toString();
    }
  }

  public static BufferedReader open(Path file) throws IOException {
    InputStream bytes = new BufferedInputStream(Files.newInputStream(file));
    try {
      if (startsWith(head(bytes), 0x1f, 0x8b)) {
        bytes = new BufferedInputStream(new GZIPInputStream(bytes, PROBED_BYTES));
      }
      BufferedReader text = new BufferedReader(new InputStreamReader(bytes, charset(head(bytes))));
      text.mark(1);
      if (text.read() != '\uFEFF') {
        text.reset();
      }
      return text;
    } catch (IOException e) {
      bytes.close();
      throw e;
    }
  }

  private static byte[] head(InputStream bytes) throws IOException {
    bytes.mark(PROBED_BYTES);
    byte[] head = bytes.readNBytes(PROBED_BYTES);
    bytes.reset();
    return head;
  }

  private static boolean startsWith(byte[] head, int first, int second) {
    return head.length >= 2 && head[0] == (byte) first && head[1] == (byte) second;
  }

  /** Without a byte order mark, UTF-16 shows in the zero halves of its first two characters. */
  private static Charset charset(byte[] head) {
    boolean twoCharacters = head.length >= 4;
    if (startsWith(head, 0xff, 0xfe) || (twoCharacters && head[1] == 0 && head[3] == 0)) {
      return StandardCharsets.UTF_16LE;
    }
    if (startsWith(head, 0xfe, 0xff) || (twoCharacters && head[0] == 0 && head[2] == 0)) {
      return StandardCharsets.UTF_16BE;
    }
    boolean utf8 =
        !StandardCharsets.UTF_8
            .newDecoder()
            .decode(ByteBuffer.wrap(head), CharBuffer.allocate(head.length), false)
            .isError();
    return utf8 ? StandardCharsets.UTF_8 : Charset.forName("windows-1252");
  }
}
