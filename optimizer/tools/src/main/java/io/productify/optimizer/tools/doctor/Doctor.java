package io.productify.optimizer.tools.doctor;

import io.productify.optimizer.adapters.nomad.NomadPolicies;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SignalSettings;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.fleet.ServiceLoads;
import io.productify.optimizer.load.source.FoundLoad;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.tools.Tool;
import io.productify.optimizer.tools.options.ApplicationOptions;
import io.productify.optimizer.tools.options.PrometheusReader;
import io.productify.optimizer.tools.output.TextTable;
import io.productify.optimizer.view.Excerpt;
import io.productify.optimizer.view.advice.Platform;
import io.productify.optimizer.wiring.NomadWiring;
import io.productify.optimizer.wiring.PrometheusWiring;
import io.productify.optimizer.wiring.SettingsWarnings;
import io.productify.optimizer.wiring.config.Configuration;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Command {@code doctor}: finds the loads in Prometheus, and checks one of them. */
@Command(
    name = "doctor",
    header = "Checks that Prometheus has what a service needs, and prints its policy.",
    description = {
      "Lists the loads that Prometheus has under any source, and prints the policy, labels or resource for one. Given one"
          + " application, it says what is missing and which setting mends it.",
      "It reads the same configuration as the service. With NOMAD_ADDR it also checks the token, and the policies in Nomad's jobs.",
      "Exit code: 0; 1 if Prometheus cannot be read, has no load, or a plan would fail; 2 if an"
          + " option is wrong."
    })
public final class Doctor extends Tool {

  private static final String LOCAL_NOMAD = "http://127.0.0.1:4646";
  private static final String NO_TIME_ZONE =
      "no time zone is set, so daily patterns follow UTC, and are an hour off after the clocks"
          + " change: set %s to that of your users, such as Europe/Berlin or UTC";

  @Parameters(
      arity = "0..1",
      paramLabel = "LOAD",
      description = "The same as --load or, without a source, as --app.")
  private @Nullable String named;

  @Mixin private final ApplicationOptions application = new ApplicationOptions();

  @Option(names = "--task", paramLabel = "NAME", description = "Nomad task.")
  private @Nullable String task;

  @Option(
      names = "--replica-matchers",
      paramLabel = "MATCHERS",
      description = "Label matchers that select the replicas' own series, such as job=shop.")
  private @Nullable String replicaMatchers;

  @Option(
      names = "--platform",
      paramLabel = "NAME",
      description = "nomad, swarm or kubernetes; default: optimizer.platform.")
  private @Nullable String platformName;

  private final Clock clock;

  /**
   * @param clock gives the time of the samples
   */
  public Doctor(Clock clock) {
    this.clock = clock;
  }

  @Override
  protected boolean takesTheServicesEnvironment() {
    return true;
  }

  @Override
  protected int run() {
    OptimizerConfig config = checked(Configuration::read);
    checked(() -> SettingsWarnings.of(config)).forEach(text -> print("warning: " + text + "\n"));
    PrometheusSettings settings = checked(() -> application.settings(config));
    SignalSettings signals = checked(() -> PrometheusWiring.signals(config));

    Platform platform =
        checked(() ->
            platformName == null
                ? ApplicationOptions.platform(config)
                : Platform.of("--platform", platformName));
    Optional<ScalingTarget> target = checked(() -> target(settings, platform));
    Optional<String> ofReplicas = checked(() -> replicaMatchers(target, settings));
    if (config.timezone().isEmpty()
        && target.filter(one -> config.appTimezone().containsKey(one.name())).isEmpty()) {
      String setting =
          platform == Platform.KUBERNETES ? "the chart's value timezone" : "OPTIMIZER_TIMEZONE";
      print("warning: " + NO_TIME_ZONE.formatted(setting) + "\n");
    }
    Instant now = clock.instant();
    List<FoundLoad> loads = PrometheusReader.loads(settings, now);
    Function<ScalingTarget, Diagnosis> diagnosis =
        one -> new Diagnosis(settings, signals, one, now, platform);
    if (target.isPresent()) {
      return report(diagnosis.apply(target.get()), loads, ofReplicas);
    }
    int ofNomad =
        platform == Platform.NOMAD
            ? checkNomad(config.nomad(), settings, one -> diagnosis.apply(one).load(loads))
            : 0;
    return Math.max(ofNomad, list(loads, settings, platform));
  }

  private Optional<ScalingTarget> target(PrometheusSettings settings, Platform platform) {
    Optional.ofNullable(named).ifPresent(application::name);
    return application.isGiven() || task != null
        ? Optional.of(application.target(task, settings, () -> platform))
        : Optional.empty();
  }

  private Optional<String> replicaMatchers(
      Optional<ScalingTarget> target, PrometheusSettings settings) {
    if (replicaMatchers == null) {
      return Optional.empty();
    }
    require(
        target
            .map(one -> one.identity().loadOrDefault())
            .filter(settings.series().sources()::mayCountErrors)
            .isPresent(),
        "--replica-matchers needs a --load of requests that counts errors");
    String typed = replicaMatchers;
    return Optional.of(
        (String) named("--replica-matchers ", () -> Parameter.REPLICA_MATCHERS.accept(typed)));
  }

  private int list(List<FoundLoad> loads, PrometheusSettings settings, Platform platform) {
    if (loads.isEmpty()) {
      return failed(
          "Prometheus at %s has no counter of requests with two samples in the last ten minutes, under any of the sources %s. Let it scrape your proxy or service, and send a request; for other series set optimizer.load-sources-file, or use a query as the load. %s"
              .formatted(
                  settings.endpoint().url(),
                  settings.series().sources().names(),
                  offerOfCpu(platform)));
    }
    print(table(loads, platform));
    FoundLoad offered = new ServiceLoads(loads).around(loads.get(0)).best().orElse(loads.get(0));

    print(
        "\n%s.\n\n%s %s. optimizer doctor --load LOAD checks one load, and prints the same for it.\n\n%s"
            .formatted(
                offerOfCpu(platform),
                platform.instruction(),
                Excerpt.line(offered.load().text()),
                platform.configuration(offered)));
    return 0;
  }

  private static String offerOfCpu(Platform platform) {
    return "A service without a counter of requests can scale by its CPU: optimizer doctor --load cpu "
        + ApplicationOptions.cpuOptions(platform.orchestrator());
  }

  private static String table(List<FoundLoad> loads, Platform platform) {
    boolean narrowed = loads.stream().anyMatch(each -> !each.matchers().isEmpty());
    TextTable table = new TextTable(2);
    table.row(
        "load",
        narrowed ? platform.key("load_matchers") : "",
        loads.stream().anyMatch(FoundLoad::isQueue) ? "requests or items/s" : "requests/s",
        "updated every");
    for (FoundLoad each : loads) {
      table.row(
          Excerpt.line(each.load().text()),
          Excerpt.line(LabelMatcher.text(each.matchers())),
          TextTable.decimal(each.requestsPerSecond(), 1),
          each.scrapeIntervalSeconds().stream().mapToObj(s -> s + " s").findAny().orElse("-"));
    }
    return table.toString();
  }

  private int report(Diagnosis diagnosis, List<FoundLoad> loads, Optional<String> ofReplicas) {
    List<Finding> findings = new ArrayList<>(diagnosis.findings(loads));
    if (!diagnosis.isOfAModel() && findings.stream().noneMatch(Finding::isFault)) {
      findings.addAll(new ResourceDiagnosis(diagnosis).findings(ofReplicas));
    }
    if (printsAFault(findings)) {
      return failed(
          diagnosis.isQueue()
              ? "there would be no plan that follows the queue"
              : "there would be no plan");
    }
    print("\n" + diagnosis.configuration());
    return 0;
  }

  private int checkNomad(
      OptimizerConfig.NomadKeys keys,
      PrometheusSettings settings,
      Function<ScalingTarget, Finding> loadOf) {
    if (Stream.of("NOMAD_ADDR", "NOMAD_TOKEN", "OPTIMIZER_NOMAD_ADDRESS")
            .allMatch(name -> System.getenv().getOrDefault(name, "").isEmpty())
        && keys.address().equals(LOCAL_NOMAD)) {
      print("Set NOMAD_ADDR to check the scaling policies on Nomad too.\n\n");
      return 0;
    }
    try (NomadPolicies nomad =
        checked(() -> new NomadPolicies(NomadWiring.access(keys), keys.region()))) {
      boolean fault =
          printsAFault(
              new NomadDiagnosis(nomad, PrometheusReader.setup(settings, clock.instant()), loadOf)
                  .findings(keys.namespace().filter(name -> !name.equals("*"))));
      print("\n");
      return fault ? failed("a policy on Nomad gets no plan") : 0;
    }
  }

  private boolean printsAFault(List<Finding> findings) {
    TextTable table = new TextTable(3);
    for (Finding finding : findings) {
      String state = finding.state().name().toLowerCase(Locale.ROOT);
      table.row(state, finding.subject(), Excerpt.line(finding.text()));
    }
    print(table.toString());
    return findings.stream().anyMatch(Finding::isFault);
  }
}
