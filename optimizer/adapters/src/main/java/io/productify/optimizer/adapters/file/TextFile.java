package io.productify.optimizer.adapters.file;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import org.mozilla.universalchardet.UnicodeBOMInputStream;
import org.mozilla.universalchardet.UniversalDetector;
import org.yaml.snakeyaml.reader.UnicodeReader;

/** Turns files into text, without a byte order mark. */
public final class TextFile {

  /** The cause and remedy of a {@link CharacterCodingException}. */
  public static final String NOT_UNICODE = "it is not UTF-8: save it in that encoding";

  /** That of spreadsheets on Windows, for a text that gives the detector too little. */
  private static final Charset USUAL = Charset.forName("windows-1252");

  private TextFile() {}

  /**
   * Reads settings or a secret, in UTF-8 or in UTF-16 with its mark. Their encoding is never
   * guessed, because a wrong guess would change a password.
   *
   * @throws CharacterCodingException for any other encoding
   */
  public static String read(Path file) throws IOException {
    try (Reader text = new UnicodeReader(Files.newInputStream(file))) {
      return text.readAllAsString();
    }
  }

  /** Opens data that another program has exported, in any encoding, and with gzip or without. */
  public static BufferedReader open(Path file) throws IOException {
    try (InputStream probed = unpacked(file)) {
      String detected =
          Objects.requireNonNullElse(UniversalDetector.detectCharset(probed), USUAL.name());
      Charset charset = Charset.forName(detected, USUAL);
      return new BufferedReader(
          new InputStreamReader(new UnicodeBOMInputStream(unpacked(file)), charset));
    }
  }

  private static InputStream unpacked(Path file) throws IOException {
    try (InputStream head = Files.newInputStream(file)) {
      boolean gzip = (head.read() | head.read() << Byte.SIZE) == GZIPInputStream.GZIP_MAGIC;
      InputStream bytes = Files.newInputStream(file);
      return gzip ? new GZIPInputStream(bytes) : bytes;
    }
  }
}
