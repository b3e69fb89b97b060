package io.productify.optimizer.tools.doctor;

import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.MetricsSource.ResourceQuery;
import io.productify.optimizer.load.ResourceUse;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.LoadSources;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.tools.options.PrometheusReader;
import io.productify.optimizer.tools.output.TextTable;
import io.productify.optimizer.view.advice.Platform;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks which resources the replicas behind a load of requests export, and how busy they are. */
record ResourceDiagnosis(Diagnosis of) {

  private static final String SUBJECT = "resources";
  private static final String MATCHERS = "replica_matchers";

  /** A kind that Kubernetes does not have stands for the pods of any. */
  private static final String ANY_KIND = "workload";

  /**
   * Reads Prometheus. A load that counts no errors has no findings, because its plans read none.
   *
   * @param matchers those that the user has given
   */
  List<Finding> findings(Optional<String> matchers) {
    LoadSources sources = of.sources();
    NamedLoad load = of.namedLoad();
    if (!sources.mayCountErrors(load)) {
      return List.of();
    }
    List<Finding> findings = new ArrayList<>();
    List<ResourceUse> uses = read(matchers);
    if (uses.isEmpty()) {
      List<LabelMatcher> names = PrometheusReader.namesOfReplicas(of.settings(), of.now());
      Optional<String> own =
          names.stream().filter(this::isOwn).findFirst().map(LabelMatcher::toString);
      uses = own.isPresent() ? read(own) : uses;
      findings.add(uses.isEmpty() ? none(names) : toName(own.orElseThrow()));
    }
    uses.stream().map(ResourceDiagnosis::busy).forEach(findings::add);
    limit(uses, sources.seesOverload(load)).ifPresent(findings::add);
    if (!of.target().isCpu() && !sources.isQueue(load)) {
      new LimitDiagnosis(of).finding(asItsCallerNamesIt(), uses).ifPresent(findings::add);
    }
    return List.copyOf(findings);
  }

  private List<ResourceUse> read(Optional<String> matchers) {
    return PrometheusReader.resources(
        of.settings(),
        new ResourceQuery(asItsCallerNamesIt(), of.platform().orchestrator(), matchers, of.now()));
  }

  private ScalingTarget asItsCallerNamesIt() {
    Identity given = of.target().identity();
    if (of.platform() != Platform.KUBERNETES || given.namespace().isEmpty()) {
      return of.target();
    }
    String kind = given.job().isEmpty() ? ANY_KIND : given.job();
    return ScalingTarget.of(
        given.namespace(),
        new Identity(given.name(), given.namespace(), kind, given.load(), given.matchers()),
        "");
  }

  private boolean isOwn(LabelMatcher name) {
    Identity identity = of.target().identity();
    return Stream.of(identity.loadOrDefault().name(), identity.name(), identity.job())
        .map(ResourceDiagnosis::plain)
        .anyMatch(plain(name.value())::equals);
  }

  /** Traefik adds its provider to a name, and has dashes for other signs. */
  private static String plain(String name) {
    return name.toLowerCase(Locale.ROOT).replaceFirst("@.*", "").replaceAll("[_./]", "-");
  }

  private Finding toName(String matchers) {
    return Finding.note(
        SUBJECT,
        "replicas of this name export them; %sset %s"
            .formatted(
                lacksPods()
                    ? "name the workload with --namespace and --app, or "
                    : "to read them, ",
                of.platform().setting(MATCHERS, matchers)));
  }

  private boolean lacksPods() {
    return of.platform() == Platform.KUBERNETES && of.target().identity().namespace().isEmpty();
  }

  private Finding none(List<LabelMatcher> names) {
    String others = Diagnosis.suggestions(names.stream().map(LabelMatcher::toString));
    String remedy;
    if (names.isEmpty()) {
      remedy = "let the server export its busy workers, and Prometheus scrape each replica";
    } else if (lacksPods()) {
      remedy = "name the workload with --namespace and --app";
    } else {
      remedy =
          "if the replicas export them, set %s, such as to %s"
              .formatted(of.platform().key(MATCHERS), others);
    }
    return Finding.note(SUBJECT, "no workers or event loop found: " + remedy);
  }

  private static Finding busy(ResourceUse use) {
    double busy = Arrays.stream(use.busy()).filter(Double::isFinite).average().orElseThrow();
    return Finding.ok(
        use.name(),
        Double.isNaN(use.limit())
            ? TextTable.decimal(busy, 1) + " busy in the mean replica, of an unknown number"
            : "%d %% busy: %s of %s in the mean replica"
                .formatted(
                    Math.round(100 * busy / use.limit()),
                    TextTable.four(busy),
                    TextTable.four(use.limit())));
  }

  /** Only a pool that holds its requests shows an overload, and only if its size is known. */
  private Optional<Finding> limit(List<ResourceUse> uses, boolean seesOverload) {
    List<ResourceUse> pools = uses.stream().filter(ResourceUse::holdsRequests).toList();
    if (pools.stream().anyMatch(pool -> Double.isFinite(pool.limit()))
        || (seesOverload && pools.isEmpty())) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.note(
            "limit",
            "unknown%s: set %s to the requests that one replica works on at once"
                .formatted(
                    seesOverload
                        ? ""
                        : ", and nothing shows an overload, so plans keep more replicas",
                    of.platform().key("concurrency_per_replica"))));
  }
}
