package io.productify.e2e.parts;

import io.productify.e2e.process.Unchecked;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Paths of the programs: those of this project in {@code target}, the others as {@code e2e/parts}
 * installs them.
 */
public record Parts(Path home, Path work) {
  public Parts {
    home = home.toAbsolutePath().normalize();
    work = work.toAbsolutePath().normalize();
  }

  /**
   * Reads {@code productify.home} and {@code productify.work}; the default home is the current
   * directory.
   */
  public static Parts fromSystemProperties() {
    Path home = Path.of(System.getProperty("productify.home", "."));
    String work = System.getProperty("productify.work", home.resolve("e2e/target/e2e").toString());
    return new Parts(home, Path.of(work));
  }

  /** Returns the Java of this JVM, which also runs the optimizer. */
  public String java() {
    return Path.of(System.getProperty("java.home"), "bin", "java").toString();
  }

  public Path optimizerJar() {
    return home.resolve("optimizer/target/quarkus-app/quarkus-run.jar");
  }

  /** Returns the optimizer's launcher, which uses the Java of {@code JAVA_HOME}. */
  public Path optimizer() {
    return home.resolve("optimizer/target/quarkus-app/optimizer");
  }

  /** Returns the agent's {@code plugin_dir}. */
  public Path pluginDirectory() {
    return home.resolve("strategy-plugin/target/dist");
  }

  public Path plugin() {
    return pluginDirectory().resolve("productify-scaler");
  }

  public Path policies() {
    return home.resolve("policies");
  }

  /** Returns a file that {@code e2e/parts} has installed. */
  public Path installed(String name) {
    return home.resolve("e2e/.parts").resolve(name);
  }

  /** Returns the text of a file in the repository. */
  public String read(String file) {
    return Unchecked.io(() -> Files.readString(home.resolve(file)));
  }

  public Path agent() {
    return installed("nomad-autoscaler");
  }

  public Path nomad() {
    return installed("nomad");
  }

  /**
   * Returns a program of Kubernetes, etcd or Helm; {@code productify.kubernetes} names another
   * folder of them.
   */
  public Path kubernetes(String program) {
    String folder = System.getProperty("productify.kubernetes", "conda-kubernetes/bin");
    return installed(folder).resolve(program);
  }

  /** Returns the service that the jobs of the Nomad stand run. */
  public Path standService() {
    return installed("stand-service");
  }
}
