package io.productify.kubernetes.app;

import static io.productify.client.Program.within;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.productify.client.Log;
import io.productify.client.OptimizerOptions;
import io.productify.client.Seconds;
import io.productify.control.Stabilizer;
import io.productify.kubernetes.cluster.GeneratedSecret;
import io.productify.kubernetes.reconcile.Planner;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of the controller. Each method fails if one of its options is out of range. */
final class Settings {

  private static final int MAX_WINDOW_SECONDS = 86_400;

  @Mixin OptimizerOptions optimizer = new OptimizerOptions();

  @Option(
      names = "--token-secret",
      paramLabel = "NAME",
      description =
          "A Secret that gets a random token if it has none, and is read while --token-file is missing (OPTIMIZER_TOKEN_SECRET).")
  String tokenSecret = OptimizerOptions.env("OPTIMIZER_TOKEN_SECRET", "");

  @Option(
      names = "--tls-secret",
      paramLabel = "NAME",
      description =
          "A Secret with the optimizer's certificate, the only one to trust. If it has none, it gets a self-signed one (OPTIMIZER_TLS_SECRET).")
  String tlsSecret = OptimizerOptions.env("OPTIMIZER_TLS_SECRET", "");

  @Option(
      names = "--interval",
      converter = Seconds.class,
      paramLabel = "TIME",
      description = "Time between two plans of a resource (15s).")
  int intervalSeconds = 15;

  @Option(
      names = "--scale-up-stabilization",
      converter = Seconds.class,
      paramLabel = "TIME",
      description =
          "Time that a share of the nodes must be above the count before it is followed (15m).")
  int upSeconds = 900;

  @Option(
      names = "--scale-down-stabilization",
      converter = Seconds.class,
      paramLabel = "TIME",
      description = "The same below the count (15m).")
  int downSeconds = 900;

  @Option(
      names = "--scale-up-tolerance-percent",
      paramLabel = "N",
      description = "A share of the nodes that is up to so much above the count is ignored (10).")
  int upPercent = 10;

  @Option(
      names = "--scale-down-tolerance-percent",
      paramLabel = "N",
      description = "The same below the count (10).")
  int downPercent = 10;

  @Option(
      names = "--allow-queries",
      arity = "0..1",
      description = "Let resources name their load in PromQL, which can read all namespaces.")
  boolean allowsQueries;

  @Option(
      names = "--ready-without-plan",
      arity = "0..1",
      description = "Keep a missing plan out of the condition Ready, so that it fails no deploy.")
  boolean readyWithoutPlan;

  @Option(
      names = "--pod-deletion-cost",
      arity = "0..1",
      description =
          "Let the least busy pods of a Deployment go first. It needs the right to patch pods.")
  boolean podDeletionCost;

  @Option(
      names = "--lease-duration",
      converter = Seconds.class,
      paramLabel = "TIME",
      description = "Time after which a silent leader is replaced (15s).")
  int leaseSeconds = 15;

  @Option(names = "--port", description = "Port of /healthz and /metrics (8890).")
  int port = 8890;

  @Option(
      names = "--address",
      description = "Address on which that port is opened (all addresses).")
  String address = "";

  /** For tests: a file with the time of the stabilization windows. */
  @Option(names = "--test-clock-file", hidden = true)
  String clockFile = "";

  /** Returns the source of the token. A kubelet takes a minute to mount a new one. */
  Supplier<String> token(KubernetesClient client) {
    if (tokenSecret.isEmpty()) {
      optimizer.token();
      return optimizer::token;
    }
    GeneratedSecret secret =
        new GeneratedSecret(
            client, tokenSecret, () -> Map.of("token", UUID.randomUUID().toString()));
    secret.read("token");
    return () -> optimizer.hasTokenFile() ? optimizer.token() : secret.read("token");
  }

  void trustTlsSecret(KubernetesClient client, Log log) {
    if (!tlsSecret.isEmpty()) {
      optimizer.trust(
          OptimizerCertificate.follow(client, tlsSecret, optimizer.address().getHost(), log));
    }
  }

  Planner planner(Log log, Supplier<String> token) {
    Duration interval = Duration.ofSeconds(within("--interval", intervalSeconds, 1, 3600));
    return new Planner(optimizer.client(log, token), interval, allowsQueries, log);
  }

  Stabilizer.Stabilization stabilization() {
    return new Stabilizer.Stabilization(
        side("up", upPercent, upSeconds), side("down", downPercent, downSeconds));
  }

  private static Stabilizer.Side side(String direction, int percent, int seconds) {
    String option = "--scale-" + direction;
    return new Stabilizer.Side(
        within(option + "-tolerance-percent", percent, 0, 100),
        Duration.ofSeconds(within(option + "-stabilization", seconds, 0, MAX_WINDOW_SECONDS)));
  }

  int leaseSeconds() {
    return within("--lease-duration", leaseSeconds, 5, 3600);
  }

  InetSocketAddress socket() {
    within("--port", port, 1, 65_535);
    return address.isEmpty() ? new InetSocketAddress(port) : new InetSocketAddress(address, port);
  }

  InstantSource clock() {
    return clockFile.isEmpty()
        ? InstantSource.system()
        : () -> Instant.parse(OptimizerOptions.read(clockFile));
  }
}
