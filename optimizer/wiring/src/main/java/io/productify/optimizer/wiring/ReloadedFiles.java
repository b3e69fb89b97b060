package io.productify.optimizer.wiring;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.function.Supplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * A value that is read from files, and read again when one of them changes. Invalid files stop the
 * start; later the previous value stays in use, and the log has one warning.
 *
 * @param <T> type of the value
 */
public final class ReloadedFiles<T> implements Supplier<T> {

  private static final Logger LOG = Logger.getLogger(ReloadedFiles.class);

  private final List<Path> files;
  private final Supplier<T> reader;
  private List<Version> versions;
  private T value;
  private boolean refused;

  /**
   * The attributes that show whether a file has changed.
   *
   * @param modifiedMillis milliseconds since the epoch; -1 if there is no file
   * @param bytes size
   * @param key key of the file system, on Linux the inode
   */
  private record Version(long modifiedMillis, long bytes, @Nullable Object key) {

    static Version of(Path file) {
      try {
        BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
        return new Version(found.lastModifiedTime().toMillis(), found.size(), found.fileKey());
      } catch (IOException e) {
        return new Version(-1, 0, null);
      }
    }
  }

  /**
   * Reads the files.
   *
   * @param reader throws an {@link IllegalArgumentException} if a file is invalid; the message
   *     names the configuration key and contains no secret
   */
  public ReloadedFiles(List<Path> files, Supplier<T> reader) {
    this.files = files;
    this.reader = reader;
    // Before reading: the next call sees a change that happens in between.
    this.versions = versions();
    this.value = reader.get();
  }

  private List<Version> versions() {
    return files.stream().map(Version::of).toList();
  }

  @Override
  public synchronized T get() {
    List<Version> now = versions();
    if (!now.equals(versions)) {
      versions = now;
      try {
        value = reader.get();
        refused = false;
        LOG.infof("%s was read again", files.get(0));
      } catch (IllegalArgumentException e) {
        refused = true;
        LOG.warnf("the previous content stays in use: %s", e.getMessage());
      }
    }
    return value;
  }

  /** Tells whether the present content of the files is not in use. */
  public synchronized boolean isRefused() {
    var _ = get();
    return refused;
  }
}
