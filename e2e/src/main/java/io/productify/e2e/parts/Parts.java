package io.productify.e2e.parts;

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

  public Path agent() {
    return home.resolve("e2e/.parts/nomad-autoscaler");
  }

  public Path nomad() {
    return home.resolve("e2e/.parts/nomad");
  }

  /**
   * Returns a program of Kubernetes, etcd or Helm; {@code productify.kubernetes} names another
   * folder of them.
   */
  public Path kubernetes(String program) {
    String folder = System.getProperty("productify.kubernetes", "conda-kubernetes/bin");
    return home.resolve("e2e/.parts").resolve(folder).resolve(program);
  }

  public Path traefik() {
    return home.resolve("e2e/.parts/traefik");
  }

  /** Returns the service that the jobs of the Nomad stand run. */
  public Path standService() {
    return home.resolve("e2e/.parts/stand-service");
  }

  public Path workflowLinter() {
    return home.resolve("e2e/.parts/actionlint");
  }

  public Path hclReader() {
    return home.resolve("e2e/.parts/hcljson");
  }

  /** Returns the program that tests an HTTP API with its OpenAPI document. */
  public Path schemathesis() {
    return home.resolve("e2e/.parts/schemathesis/bin/schemathesis");
  }

  /** Returns the program that loads a Compose file as docker compose does. */
  public Path composeReader() {
    return home.resolve("e2e/.parts/composecheck");
  }
}
