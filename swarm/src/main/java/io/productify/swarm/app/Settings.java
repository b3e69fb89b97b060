package io.productify.swarm.app;

import static io.productify.client.Program.within;

import io.productify.client.Http;
import io.productify.client.Log;
import io.productify.client.OptimizerOptions;
import io.productify.client.Seconds;
import io.productify.swarm.Time;
import io.productify.swarm.docker.EngineApi;
import io.productify.swarm.drain.Mover;
import io.productify.swarm.metrics.Scraper;
import io.productify.swarm.metrics.Signals;
import io.productify.swarm.optimizer.Optimizer;
import io.productify.swarm.watch.WatchLoop;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The options that all commands share. Their defaults come from the environment, so that commands
 * work inside the daemon's container.
 */
final class Settings {

  @Option(
      names = "--docker",
      paramLabel = "HOST",
      description = "Docker on a manager (DOCKER_HOST, else unix:///var/run/docker.sock).")
  String host = OptimizerOptions.env("DOCKER_HOST", "unix:///var/run/docker.sock");

  @Mixin OptimizerOptions optimizer = new OptimizerOptions();

  @Option(
      names = "--cadvisor",
      paramLabel = "URLS",
      description =
          "Metrics of cAdvisor on each node, with commas; a host tasks.NAME stands for all replicas of a service (SWARMCTL_CADVISOR).")
  String cadvisor = OptimizerOptions.env("SWARMCTL_CADVISOR", "");

  @Option(
      names = "--max-sample-age",
      converter = Seconds.class,
      paramLabel = "TIME",
      defaultValue = "${env:SWARMCTL_MAX_SAMPLE_AGE}",
      description =
          "Age after which a sample of cAdvisor counts as missing (SWARMCTL_MAX_SAMPLE_AGE, else two intervals).")
  @Nullable Integer sampleSeconds;

  @Option(
      names = "--traefik",
      paramLabel = "URLS",
      description = "Metrics of Traefik, in the same form (SWARMCTL_TRAEFIK).")
  String traefik = OptimizerOptions.env("SWARMCTL_TRAEFIK", "");

  @Option(
      names = "--docker-timeout",
      converter = Seconds.class,
      paramLabel = "TIME",
      defaultValue = "${env:SWARMCTL_DOCKER_TIMEOUT:-5s}",
      description = "Time limit of a call to Docker (SWARMCTL_DOCKER_TIMEOUT, else 5s).")
  int dockerSeconds = 5;

  @Option(
      names = "--move-timeout",
      converter = Seconds.class,
      paramLabel = "SECONDS",
      description = "Time for moved replicas to start (120).")
  int moveSeconds = 120;

  @Option(
      names = "--settle",
      converter = Seconds.class,
      paramLabel = "SECONDS",
      description =
          "Time in which your proxy finds a moved replica, before another stops (20). Traefik polls every 15 s.")
  int settleSeconds = 20;

  @Option(names = "--dry-run", description = "Show what would be done, and change nothing.")
  boolean dryRun;

  /** Returns the mover of this process, which ends a running move when the process is stopped. */
  Mover mover(WatchLoop.Setup setup, Log log) {
    Mover.Timing timing =
        new Mover.Timing(
            Duration.ofSeconds(within("--move-timeout", moveSeconds, 1, 3600)),
            Duration.ofSeconds(within("--settle", settleSeconds, 1, 3600)),
            setup.time());
    Mover mover = new Mover(setup.docker(), timing, log, setup.optimizer()::record);
    Runtime.getRuntime().addShutdownHook(new Thread(mover::stop));
    return mover;
  }

  WatchLoop.Setup setup(Duration interval, Log log) {
    Scraper containers = new Scraper(urls("--cadvisor", cadvisor), log);
    Scraper proxies = new Scraper(urls("--traefik", traefik), log);
    Duration maxAge =
        sampleSeconds == null
            ? interval.multipliedBy(2)
            : Duration.ofSeconds(within("--max-sample-age", sampleSeconds, 1, 3600));
    return new WatchLoop.Setup(
        new EngineApi(host, Duration.ofSeconds(within("--docker-timeout", dockerSeconds, 1, 3600))),
        () -> Signals.read(containers, Instant.now().minus(maxAge), proxies),
        new Optimizer(optimizer.client(log), log),
        interval,
        dryRun,
        Time.SYSTEM);
  }

  private static List<URI> urls(String option, CharSequence list) {
    return Pattern.compile("[,\\s]+")
        .splitAsStream(list)
        .filter(url -> !url.isEmpty())
        .map(url -> Http.url(option, url))
        .toList();
  }
}
