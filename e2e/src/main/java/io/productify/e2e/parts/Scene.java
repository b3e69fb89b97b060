package io.productify.e2e.parts;

import io.productify.e2e.goplugin.PluginProcess;
import io.productify.e2e.process.ChildProcess;
import io.productify.e2e.process.Launch;
import io.productify.e2e.process.Unchecked;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.stream.Stream;

/** A directory and the processes of one run; closing it ends the processes. */
public final class Scene implements AutoCloseable {
  private final Parts parts;
  private final Path directory;
  private final boolean asShipped;
  private final Deque<AutoCloseable> started = new ConcurrentLinkedDeque<>();
  private final Map<String, Integer> runs = new ConcurrentHashMap<>();

  public Scene(Parts parts, String name) {
    this(parts, name, false);
  }

  /**
   * Returns a scene whose programs have their own deadlines and fit in the background. They inherit
   * none of the variables with which the build puts deadlines out of reach.
   */
  public static Scene asShipped(Parts parts, String name) {
    return new Scene(parts, name, true);
  }

  private Scene(Parts parts, String name, boolean asShipped) {
    this.asShipped = asShipped;
    this.parts = parts;
    this.directory = parts.work().resolve(name);
    clear(directory);
  }

  public Parts parts() {
    return parts;
  }

  public boolean isAsShipped() {
    return asShipped;
  }

  public Path directory() {
    return directory;
  }

  public Path path(String name) {
    return directory.resolve(name);
  }

  /** Makes an empty directory. */
  public Path emptyDirectory(String name) {
    Path made = path(name);
    clear(made);
    return made;
  }

  /** Writes a file, with the directories above it. */
  public Path write(String name, String text) {
    Path file = path(name);
    Unchecked.io(() -> Files.createDirectories(file.getParent()));
    return Unchecked.io(() -> Files.writeString(file, text));
  }

  /** Replaces a file at once, so that no program reads half of it. */
  public void replace(String name, String text) {
    Path whole = write(name + ".new", text);
    Unchecked.io(() -> Files.move(whole, path(name), StandardCopyOption.ATOMIC_MOVE));
  }

  /** Starts a program that ends with the scene; its output goes to {@code name.log}. */
  public ChildProcess start(String name, List<String> command, Map<String, String> environment) {
    Map<String, String> all = new HashMap<>(environment);
    if (asShipped) {
      System.getenv().keySet().stream()
          .filter(variable -> variable.matches("(OPTIMIZER|QUARKUS|SWARMCTL|PRODUCTIFY)_.*"))
          .forEach(variable -> all.putIfAbsent(variable, ""));
    }
    return own(ChildProcess.start(new Launch(name, command, all, log(name))));
  }

  /** A program that is started again has another log. */
  private Path log(String name) {
    int run = runs.merge(name, 1, Integer::sum);
    return path(run == 1 ? name + ".log" : name + "-" + run + ".log");
  }

  /** Starts the strategy plugin as an agent does; it ends with the scene. */
  public PluginProcess startPlugin(String optimizerToken, Map<String, String> config) {
    return own(PluginProcess.start(plugin(optimizerToken), config));
  }

  /** The launch of the strategy plugin. */
  public Launch plugin(String optimizerToken) {
    return new Launch(
        "productify-scaler",
        List.of(parts.plugin().toString()),
        Map.of("OPTIMIZER_TOKEN", optimizerToken),
        log("plugin"));
  }

  /** Closes this with the scene. */
  public <T extends AutoCloseable> T own(T closeable) {
    started.push(closeable);
    return closeable;
  }

  /** Closes what was started, the last first. */
  @Override
  public void close() {
    RuntimeException failure = null;
    while (!started.isEmpty()) {
      try {
        started.pop().close();
      } catch (Exception e) {
        if (failure == null) {
          failure = new IllegalStateException("a part of " + directory + " did not close", e);
        }
      }
    }
    if (failure != null) {
      throw failure;
    }
  }

  private static void clear(Path directory) {
    Unchecked.io(() -> {
      if (Files.exists(directory)) {
        delete(directory);
      }
      return Files.createDirectories(directory);
    });
  }

  /** Deletes a directory with all that is in it. */
  static void delete(Path directory) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(path);
      }
    }
  }
}
