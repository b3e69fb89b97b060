package io.productify.kubernetes.app;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.productify.client.Failure;
import io.productify.client.Log;
import io.productify.client.Program;
import io.productify.control.Stabilizer;
import io.productify.kubernetes.cluster.Restore;
import io.productify.kubernetes.cluster.ShallowJson;
import io.productify.kubernetes.cluster.WatchedCluster;
import io.productify.kubernetes.reconcile.Controller;
import io.productify.kubernetes.reconcile.Planner;
import io.productify.timeout.FixedTimeout;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command line. The exit code is 1 for a failure, and 2 for a wrong option. */
@Command(
    name = "productify-controller",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description =
        "Scales the workloads that ProductifyAutoscalers name. It reaches the cluster as the service account of its pod, or by KUBECONFIG.")
public final class Main implements Runnable {

  private static final Duration API_LIMIT = FixedTimeout.ofSeconds(10);

  @Mixin Settings settings = new Settings();

  private final Log log =
      new Log(
          text -> System.err.println(Instant.now().truncatedTo(ChronoUnit.SECONDS) + " " + text));

  public static void main(String[] arguments) {
    System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "warn");
    // It warns of the version of our own resource.
    System.setProperty(
        "org.slf4j.simpleLogger.log.io.fabric8.kubernetes.client.dsl.internal.VersionUsageUtils",
        "error");
    System.exit(Program.execute(new Main(), arguments));
  }

  @Override
  public void run() {
    Stabilizer.Stabilization stabilization = settings.stabilization();
    KubernetesClient client = client();
    settings.trustTlsSecret(client, log);
    Planner planner = settings.planner(log, settings.token(client));
    Controller controller =
        new Controller(
            new Controller.Setup(
                new WatchedCluster(client, log),
                planner,
                stabilization,
                settings.readyWithoutPlan,
                settings.podDeletionCost,
                settings.clock(),
                log));
    Probes.listen(settings.socket(), controller::metrics);
    Election election = new Election(client, settings.leaseSeconds(), log);
    Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(controller, election)));
    election.await();
    CompletableFuture<?> watches = controller.start();
    log.info("reconciling every " + settings.intervalSeconds + " s");
    CompletableFuture.anyOf(election.lost(), watches).exceptionally(thrown -> thrown).join();
    throw new Failure(
        watches.isDone()
            ? "the cluster can no longer be watched; all counts stay"
            : "the lease could not be renewed; all counts stay until there is a new leader");
  }

  @Command(
      mixinStandardHelpOptions = true,
      description =
          "Gives all HPAs and ScaledObjects their own minimums back. A controller that runs raises them again.")
  void restore(
      @Option(names = "--dry-run", description = "Only list the raised minimums.") boolean dryRun,
      @Option(
              names = "--stop-controller",
              description =
                  "First scale the controller in the context's namespace to 0, unless this is a dry run.")
          boolean stops) {
    Restore restore = new Restore(client(), line -> System.out.println(Log.plain(line)));
    if (stops && !dryRun) {
      restore.stopController();
    }
    restore.run(dryRun);
  }

  /** A request is not repeated: the next reconciliation reads again before it writes. */
  private static KubernetesClient client() {
    Config config = Config.autoConfigure(null);
    if (config.getCurrentContext() == null
        && !System.getenv().containsKey("KUBERNETES_SERVICE_HOST")) {
      throw new Failure(
          "there is no cluster: run in a pod, or name a file with a current context in KUBECONFIG");
    }
    config.setRequestTimeout((int) API_LIMIT.toMillis());
    config.setRequestRetryBackoffLimit(0);
    return new KubernetesClientBuilder()
        .withConfig(config)
        .withKubernetesSerialization(new ShallowJson())
        .build();
  }

  /** The lease is given up last, so that two controllers never write at once. */
  private static void stop(Controller controller, Election election) {
    try {
      controller.stop();
      if (!election.lost().isDone()) {
        controller.reportStop();
      }
      election.resign();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
