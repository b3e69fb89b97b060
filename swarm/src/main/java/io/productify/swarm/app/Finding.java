package io.productify.swarm.app;

import io.productify.client.Decision;
import io.productify.client.Json;
import io.productify.client.Log;
import io.productify.swarm.docker.Service;
import io.productify.swarm.labels.Labels;
import io.productify.swarm.labels.TraefikLabels;
import io.productify.swarm.watch.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One line of {@code swarmctl doctor}.
 *
 * @param state ok, hint if the service scales without the part, or missing
 */
record Finding(String part, String state, String text) {

  private static final String MISSING = "missing";
  private static final String HINT = "hint";

  /** Examines a service; it has no row unless it has opted in. */
  static List<Finding> of(Service service, Optional<Row> row) {
    Labels labels = new Labels(service);
    List<Finding> all = new ArrayList<>();
    all.add(
        ok("labels", "swarmctl.enable=true")
            .unless(
                !labels.enabled() || labels.mistake().isPresent(),
                MISSING,
                labels
                    .mistake()
                    .orElse("swarmctl.enable is not true: set it under deploy.labels")));
    all.add(
        ok("limits", "100 % is " + service.cpus() + " CPUs")
            .unless(
                service.limit().nanoCpus() == 0,
                HINT,
                "there is no CPU limit, so 100 % is "
                    + service.cpus()
                    + " CPUs: set deploy.resources.limits.cpus"));
    row.stream()
        .flatMap(seen -> measurements(seen, labels.app()).stream())
        .filter(found -> !labels.scalesByCpu() || !found.part.equals("Traefik"))
        .forEach(all::add);
    all.addAll(proxy(new TraefikLabels(service)));
    row.flatMap(Row::decision).ifPresent(decision -> all.addAll(blockers(decision.rules())));
    return all;
  }

  private static List<Finding> proxy(TraefikLabels traefik) {
    List<Finding> all = new ArrayList<>();
    traefik.fault().ifPresent(fault -> all.add(new Finding("Traefik", MISSING, fault)));
    String loss =
        "until its next refresh it may call a replica that has stopped: add a retry middleware ";
    if (traefik.hasUnknownRouters()) {
      all.add(new Finding("Traefik", HINT, loss + "to the routers, which no label here defines"));
    } else if (!traefik.missingRetry().isEmpty()) {
      all.add(
          new Finding(
              "Traefik",
              HINT,
              loss + "with the labels " + String.join(" ", traefik.missingRetry())));
    }
    return all;
  }

  /** Names the optimizers of a stack that was deployed without a time zone. */
  static List<Finding> ofTimeZone(List<Service> services) {
    return services.stream()
        .filter(service ->
            service.spec().list("TaskTemplate/ContainerSpec/Env").stream()
                .anyMatch(variable -> variable.text().equals("OPTIMIZER_TIMEZONE=")))
        .map(optimizer ->
            new Finding(
                "time zone",
                HINT,
                optimizer.name()
                    + " has none, so daily patterns are an hour off after the clocks change: deploy its stack with TIMEZONE, such as Europe/Berlin or UTC"))
        .toList();
  }

  /** Names the limits of a replica that some labels state, if any. */
  static Optional<Finding> ofStatedLimits(Labels labels) {
    List<String> stated =
        Stream.of(
                "requests_per_second_per_replica", "concurrency_per_replica", "max_cpu_utilization")
            .flatMap(name -> labels.get(name).map(value -> name + "=" + value).stream())
            .toList();
    return Optional.of(ok("stated", "the limit of a replica: " + String.join(", ", stated)))
        .filter(_ -> !stated.isEmpty());
  }

  static Finding ofIgnored(String label, String cause) {
    return new Finding("labels", HINT, label + " is ignored: it " + cause);
  }

  private static List<Finding> blockers(Json rules) {
    return rules.list("scale_down_blockers").stream()
        .map(one ->
            new Finding(
                "removal",
                one.is("missing") ? MISSING : HINT,
                "even with an idle CPU no replica is removed: "
                    + one.text("reason").replace(": no removal", "").replace("no removal: ", "")))
        .toList();
  }

  private static List<Finding> measurements(Row row, String app) {
    String measured = row.measured() + " of " + row.running() + " replicas are measured";
    return List.of(
        ok("cAdvisor", measured)
            .unless(
                row.measured() < row.running(),
                MISSING,
                measured + ": run cAdvisor on every node, and name it with --cadvisor"),
        ok("Traefik", "it counts requests for " + app)
            .unless(
                !row.signals().containsKey("request_rate"),
                HINT,
                "no requests for "
                    + app
                    + " are counted: check that Traefik runs and gets requests, that --traefik names it, and that swarmctl.app is its name of the service"),
        ok("forecast", "Prometheus has the load of " + app)
            .unless(
                row.decision().filter(Decision::forecast).isEmpty(),
                HINT,
                "the count only follows current signals: a forecast needs the load of "
                    + app
                    + " in Prometheus"),
        ok("decision", row.why()).unless(row.decision().isEmpty(), MISSING, row.why()));
  }

  private static Finding ok(String part, String text) {
    return new Finding(part, "ok", text);
  }

  private Finding unless(boolean lacking, String otherState, String advice) {
    return lacking ? new Finding(part, otherState, advice) : this;
  }

  boolean prevents() {
    return state.equals(MISSING);
  }

  String line() {
    return "%-8s %-9s %s".formatted(state, part, Log.plain(text));
  }
}
