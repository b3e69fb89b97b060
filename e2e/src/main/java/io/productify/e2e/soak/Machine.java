package io.productify.e2e.soak;

import io.productify.e2e.parts.Scene;
import io.productify.e2e.parts.WallClock;
import io.productify.e2e.process.Unchecked;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The disk, the wall clock and the file descriptors of the optimizer and the plugin, which the test
 * can take away. A disk needs root, and a clock needs a C compiler.
 */
final class Machine implements AutoCloseable {
  private static final String DISK_SIZE = "size=2g";
  private static final long LEAST_FILLER_BYTES = 16 << 20;

  private final File log;
  private final Path disk;

  private final boolean mounted;
  private final WallClock clock;

  Machine(Scene scene) {
    log = scene.path("machine.log").toFile();
    // Beside the directory of the scene, which is emptied at the start of the next run.
    disk = scene.directory().resolveSibling(scene.directory().getFileName() + "-disk");
    clock = new WallClock(scene);
    Unchecked.io(() -> Files.createDirectories(disk));
    unmount();
    mounted = run("mount", "-t", "tmpfs", "-o", DISK_SIZE, "soak", disk.toString());
    if (mounted) {
      Runtime.getRuntime().addShutdownHook(new Thread(this::unmount, "unmount"));
    }
  }

  /**
   * Returns the directory of the decision log: a small disk, or any disk if none could be mounted.
   */
  Path disk() {
    return disk;
  }

  boolean canFillDisk() {
    return mounted;
  }

  boolean canSetClock() {
    return clock.isBuilt();
  }

  /** Returns the environment variables of a process that uses this clock. */
  Map<String, String> clock() {
    return clock.environment();
  }

  void shiftClock(long seconds) {
    clock.shift(seconds);
  }

  /** Fills the disk with a file that is no part of the store. */
  void fillDisk() {
    FileStore store = Unchecked.io(() -> Files.getFileStore(disk));
    long used = Unchecked.io(() -> store.getTotalSpace() - store.getUsableSpace());
    // The file system shrinks first, because the filler takes memory.
    require("mount", "-o", "remount,size=" + (2 * used + LEAST_FILLER_BYTES), disk.toString());
    if (run("dd", "if=/dev/zero", "of=" + disk.resolve("filler"), "bs=1M")) {
      throw new IllegalStateException(disk + " cannot be filled; see " + log);
    }
  }

  void freeDisk() {
    require("rm", disk.resolve("filler").toString());
    require("mount", "-o", "remount," + DISK_SIZE, disk.toString());
  }

  /** Limits the open files of a process, if it still runs. */
  void limitOpenFiles(long pid, long most) {
    run("prlimit", "--pid", Long.toString(pid), "--nofile=" + most + ":");
  }

  static long openFiles(long pid) {
    try (Stream<Path> files = Files.list(Path.of("/proc/" + pid + "/fd"))) {
      return files.count();
    } catch (IOException e) {
      throw new UncheckedIOException("process " + pid + " has ended", e);
    }
  }

  /** Returns the limit of open files of a process. */
  static long mostOpenFiles(long pid) {
    return Unchecked.io(() -> Files.readAllLines(Path.of("/proc/" + pid + "/limits"))).stream()
        .filter(line -> line.startsWith("Max open files"))
        .mapToLong(line -> Long.parseLong(line.split(" +", -1)[3]))
        .findFirst()
        .orElseThrow();
  }

  private void require(String... command) {
    if (!run(command)) {
      throw new IllegalStateException(String.join(" ", command) + " failed; see " + log);
    }
  }

  /** Runs a program and writes its output to the log; true if it succeeded. */
  private boolean run(String... command) {
    try {
      return new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(Redirect.appendTo(log))
              .start()
              .waitFor()
          == 0;
    } catch (IOException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private void unmount() {
    run("umount", "-l", disk.toString());
  }

  @Override
  public void close() {
    unmount();
  }
}
