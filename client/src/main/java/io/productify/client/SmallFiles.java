package io.productify.client;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads files with a token, certificates or a key. */
public final class SmallFiles {

  private SmallFiles() {}

  /** Refuses pipes, devices and large files, because they could block a request. */
  public static byte[] read(Path file, int maxBytes) throws IOException {
    if (!Files.isRegularFile(file)) {
      throw new IOException("not a regular file");
    }
    try (InputStream content = Files.newInputStream(file)) {
      byte[] bytes = content.readNBytes(maxBytes + 1);
      if (bytes.length > maxBytes) {
        throw new IOException("the file has more than " + maxBytes + " bytes");
      }
      return bytes;
    }
  }
}
