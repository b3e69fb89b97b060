package io.productify.optimizer.adapters.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/** A small file system of its own, which only root can mount. */
final class SmallVolume implements AutoCloseable {

  private final Path folder;

  SmallVolume(Path folder, int megabytes) {
    this.folder = folder;
    run("mount", "-t", "tmpfs", "-o", "size=" + megabytes + "m", "store", folder.toString());
  }

  void resize(long bytes) {
    run("mount", "-o", "remount,size=" + bytes, folder.toString());
  }

  @Override
  public void close() {
    run("umount", "--lazy", folder.toString());
  }

  private static void run(String... command) {
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      assertThat(process.inputReader().lines()).as("output of " + command[0]).isEmpty();
      assertThat(process.onExit().join().exitValue()).isZero();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
