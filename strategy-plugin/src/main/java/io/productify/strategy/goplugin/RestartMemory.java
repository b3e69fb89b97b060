package io.productify.strategy.goplugin;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * Bytes that survive a restart of the JVM, in a file that the launcher holds open. They may contain
 * a token, so the file has no name: other processes cannot find it, and it disappears with the
 * launcher.
 *
 * <p>The file has two slots, and the one with the higher number is valid. A write goes to the other
 * slot, so a crash during it loses nothing.
 */
public final class RestartMemory {

  /** The most bytes that can be kept. */
  public static final int MOST_BYTES = 256 * 1024;

  // Number, length and checksum.
  private static final int HEADER_BYTES = Long.BYTES + Integer.BYTES + Long.BYTES;
  private static final int SLOT_BYTES = HEADER_BYTES + MOST_BYTES;

  private final Path file;

  /** Uses an existing file, which may be empty. */
  public RestartMemory(Path file) {
    this.file = file;
  }

  private record Slot(long number, byte[] bytes) {}

  /** Returns the last kept bytes, or nothing in the first JVM. */
  public synchronized Optional<byte[]> recall() throws IOException {
    return newest().map(Slot::bytes);
  }

  /** Replaces the kept bytes. */
  public synchronized void keep(byte[] bytes) throws IOException {
    if (bytes.length > MOST_BYTES) {
      throw new IOException("at most " + MOST_BYTES + " bytes are kept, not " + bytes.length);
    }
    long number = newest().map(Slot::number).orElse(0L) + 1;
    ByteBuffer slot = ByteBuffer.allocate(HEADER_BYTES + bytes.length);
    slot.putLong(number).putInt(bytes.length).putLong(checksum(number, bytes)).put(bytes);
    try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
      out.seek(position(number));
      out.write(slot.array());
      // Erases the previous bytes, which may contain an old token.
      out.seek(position(number + 1));
      out.write(new byte[SLOT_BYTES]);
    }
  }

  private Optional<Slot> newest() throws IOException {
    ByteBuffer both = ByteBuffer.wrap(Arrays.copyOf(Files.readAllBytes(file), 2 * SLOT_BYTES));
    return Stream.of(0, SLOT_BYTES)
        .flatMap(from -> read(both.slice(from, SLOT_BYTES)).stream())
        .max(Comparator.comparingLong(Slot::number));
  }

  private static long position(long number) {
    return number % 2 * SLOT_BYTES;
  }

  private static Optional<Slot> read(ByteBuffer slot) {
    long number = slot.getLong();
    int length = slot.getInt();
    long checksum = slot.getLong();
    if (number == 0 || length < 0 || length > slot.remaining()) {
      return Optional.empty();
    }
    byte[] bytes = new byte[length];
    slot.get(bytes);
    return checksum == checksum(number, bytes)
        ? Optional.of(new Slot(number, bytes))
        : Optional.empty();
  }

  private static long checksum(long number, byte[] bytes) {
    CRC32 checksum = new CRC32();
    checksum.update(ByteBuffer.allocate(Long.BYTES).putLong(number).flip());
    checksum.update(bytes);
    return checksum.getValue();
  }
}
