package io.productify.optimizer.wiring.config;

import io.productify.optimizer.adapters.prometheus.settings.SignalSeries;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.wiring.DecisionKeysReader;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import io.smallrye.config.WithKeys;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Supplier;

/**
 * All configuration keys of the service. The key {@code optimizer.request-timeout-ms} is {@code
 * OPTIMIZER_REQUEST_TIMEOUT_MS} in the environment. The classes that use the values check them; an
 * invalid value stops the start with a message that names the key.
 */
@ConfigMapping(prefix = "optimizer")
public interface OptimizerConfig {

  /** Bearer token that callers must send. Without it, every protected route returns 401. */
  Optional<String> token();

  /**
   * File with the accepted tokens instead, one per line; read again when it changes: see <a
   * href="operate.md#tokens-and-secrets">secrets</a>.
   */
  Optional<Path> tokenFile();

  /** Second accepted token, for the time of a token rotation. */
  Optional<String> tokenPrevious();

  /**
   * Bearer token that can change nothing, for the console and dashboards: see <a
   * href="operate.md#tokens-and-secrets">a read-only token</a>.
   */
  Optional<String> readToken();

  /** File with the read-only tokens instead, one per line; read again when it changes. */
  Optional<Path> readTokenFile();

  /** Encrypted connections to the service. */
  TlsKeys tls();

  /**
   * Engine that plans, unless the request or the canary chooses another one: see <a
   * href="reference/advanced.md#engines">engines</a>.
   */
  @WithDefault("milp")
  String engine();

  /**
   * {@code serve} responds with the plan; {@code observe} responds with the current count and
   * records the plan.
   */
  @WithDefault("serve")
  String mode();

  /**
   * The platform for which {@code optimizer doctor} and the console give advice: {@code nomad},
   * {@code swarm} or {@code kubernetes}.
   */
  @WithDefault("nomad")
  String platform();

  /** The canary: an engine that plans for a share of the applications. */
  CanaryKeys canary();

  /** Engines that plan in the background, for comparison. */
  ShadowKeys shadow();

  /** The decision log. */
  DecisionKeys decisions();

  /** The inputs of decisions, for recordings. */
  RecordingKeys recording();

  /** Time limit of a request in milliseconds; after it, the response keeps the current count. */
  @WithDefault("1800")
  long requestTimeoutMs();

  /** Largest number of different requests in progress, including queued ones. */
  @WithDefault("256")
  int maxQueuedRequests();

  /** Threads that forecast and plan; 0 means one per core. */
  @WithDefault("0")
  int computeThreads();

  /** Whether the plan uses the measured load at once when it is above the forecast. */
  @WithDefault("true")
  boolean surgeGuard();

  /**
   * Largest number of applications whose last values, forecasts and gauges are kept. Below it, a
   * new application replaces the forecasts and gauges of one that has not asked for about a day.
   */
  @WithDefault("10000")
  int servingCapacity();

  /**
   * <a href="how-it-decides.md#the-forecast">Drift score</a> at which the models of an application
   * are fitted again, above 0 and at most 1; 1 turns this off.
   */
  @WithDefault("0.5")
  double driftRefitThreshold();

  /** Address of Prometheus or of a service with the same query API, with the path prefix. */
  @WithDefault("http://127.0.0.1:9090")
  String prometheusUrl();

  /** Time limit of a query that a plan waits for, in milliseconds. */
  @WithDefault("1000")
  int prometheusTimeoutMs();

  /** Time limit of a query for a history or for an older part of a window, in milliseconds. */
  @WithDefault("30000")
  int prometheusBackgroundTimeoutMs();

  /** Seconds by which the newest load is read earlier, for a Prometheus whose samples come late. */
  @WithDefault("0")
  int prometheusQueryOffsetSeconds();

  /** PEM file with the trusted certificates for Prometheus. */
  Optional<Path> prometheusCaFile();

  /** PEM file with our certificate, for a Prometheus that asks for one. */
  Optional<Path> prometheusCertFile();

  /** PEM file with the key of this certificate, without a password. */
  Optional<Path> prometheusKeyFile();

  /** HTTP proxy on the way to Prometheus, as {@code http://host:port}. */
  Optional<String> prometheusProxyUrl();

  /** Further parameters of every query, as in an address: {@code latency_offset=1s}. */
  Optional<String> prometheusQueryParameters();

  /** Bearer token for Prometheus. */
  Optional<String> prometheusBearerToken();

  /** File with this token instead; read again when it changes. */
  Optional<Path> prometheusBearerTokenFile();

  /** User for basic authentication at Prometheus. */
  Optional<String> prometheusUser();

  /** Password for basic authentication at Prometheus. */
  Optional<String> prometheusPassword();

  /** File with this password instead; read again when it changes. */
  Optional<Path> prometheusPasswordFile();

  /** Additional request headers for Prometheus, for example {@code X-Scope-OrgID}. */
  Map<String, String> prometheusHeaders();

  /** Seconds without a response from Prometheus until the service is not ready. */
  @WithDefault("60")
  int readyGraceSeconds();

  /** Seconds of a step. The scrape interval of each application is found from its samples. */
  @WithDefault("15")
  int scrapeIntervalSeconds();

  /** Minutes of load that the forecast reads. */
  @WithDefault("240")
  int trainingWindowMinutes();

  /**
   * Most seconds between two complete reads of the training window; other reads fetch only its end.
   * A window with gaps is read within 600.
   */
  @WithDefault("14400")
  int fullRefreshSeconds();

  /** Days of load from which the daily and weekly pattern is learned, 0 to 60; 0 turns it off. */
  @WithDefault("14")
  int historyDays();

  /** Smallest number of seconds between two points of this history, 60 to 3600. */
  @WithDefault("300")
  int historyStepSeconds();

  /**
   * Seconds after which the end of this history is read again, 60 to 86400; every 24th time, all of
   * it.
   */
  @WithDefault("3600")
  int historyRefreshSeconds();

  /**
   * Points of load, at the step of the window, from which boosted trees learn, 0 to 200000; 0 turns
   * them off.
   */
  @WithDefault("40320")
  int treeHistoryPoints();

  /**
   * Length of a day in seconds, for demos and tests: at least 20, and a divisor of 86400. Shorter
   * days are learned from the training window, without the history.
   */
  @WithDefault("86400")
  int daySeconds();

  /** Time zone of the users, for example {@code Europe/Berlin}. Without one, UTC applies. */
  Optional<String> timezone();

  /** Time zone of the users of one application. */
  Map<String, String> appTimezone();

  /**
   * Dates to treat as another weekday, and events with a multiplier of the load or a lowest count:
   * see <a href="how-it-decides.md#calendar">calendar</a>.
   */
  Optional<List<String>> calendar();

  /** Additional calendar entries for one application. */
  Map<String, List<String>> appCalendar();

  /** Largest age in seconds of the newest request rate; older load counts as missing. */
  @WithDefault("300")
  int stalenessSeconds();

  /**
   * YAML file with further <a href="reference/load-sources.md#your-own-source">load sources</a>;
   * one with the name of a shipped source replaces it.
   */
  Optional<Path> loadSourcesFile();

  /**
   * YAML file with further <a href="reference/load-sources.md#your-own-resource">resources of a
   * replica</a>, such as a pool of workers; one with the key of a shipped resource replaces it.
   */
  Optional<Path> resourcesFile();

  /**
   * Whether a policy may name its own query as its load. Every holder of the token can then read
   * all series in Prometheus.
   */
  @WithDefault("true")
  boolean loadQuery();

  /** Label that names the application in the default series. */
  @WithDefault("app")
  String appLabel();

  /** Label matchers for every query of an application, for example {@code cluster="eu"}. */
  Optional<List<String>> labelMatchers();

  /** Additional label values of one application. */
  Map<String, List<String>> appAliases();

  /** Names of the load metrics, if they differ from the defaults. */
  @WithKeys(SeriesKeys.class)
  Map<String, Optional<String>> series();

  /**
   * Regressors of SARIMAX for days and weeks: {@code seasonal_profile}, {@code fourier_only} or
   * {@code none}; see <a href="how-it-decides.md#the-forecast">forecast</a>.
   */
  @WithDefault("seasonal_profile")
  String exogStrategy();

  /**
   * Transformation of the load before the fit: {@code sqrt}, {@code log1p}, {@code none} or {@code
   * auto}.
   */
  @WithDefault("sqrt")
  String transform();

  /**
   * Combination of the models to one forecast: {@code weighted}, {@code best} or {@code sarimax}.
   */
  @WithDefault("weighted")
  String combine();

  /**
   * Order of the SARIMAX model, as <a href="reference/commands.md#commands">{@code optimizer
   * select-order}</a> prints it, for example {@code (1,0,1)(1,0,0)[20]}.
   */
  @WithDefault("(1,1,1)")
  String sarimaxOrder();

  /** Largest number of applications whose fitted models are kept. */
  @WithDefault("10000")
  int fitCacheCapacity();

  /**
   * Whether models are fitted in the background, so that no plan waits for a fit. Recorded load is
   * always fitted at once.
   */
  @WithDefault("true")
  boolean backgroundFits();

  /** Whether to use recorded load instead of Prometheus. */
  @WithDefault("false")
  boolean onlyTestData();

  /** Speed of the recorded load as a multiple of real time. */
  @WithDefault("1")
  double testDataSpeed();

  /** File with the current time, for the demo. It counts only with recorded load. */
  Optional<String> testClockFile();

  /** Response time in seconds for an application without a measured one. */
  @WithDefault("0.1")
  double defaultResponseTimeSeconds();

  /** CPU of one replica in MHz, for an application that has never had a replica. */
  @WithDefault("100")
  double fallbackCpuAlloc();

  /** Memory of one replica in bytes, for an application that has never had a replica: 16 MiB. */
  @WithDefault("16777216")
  double fallbackMemAlloc();

  /** Demand units per MHz. */
  @WithDefault("0.001")
  double costCpuCapacity();

  /** Demand units per GiB. */
  @WithDefault("0.0")
  double costMemCapacity();

  /** Cost units per MHz and hour. */
  @WithDefault("0.002")
  double costCpuMhzHour();

  /** Cost units per GiB and hour. */
  @WithDefault("0.5")
  double costMemGbHour();

  /** Demand units for one unit of a load series, if they differ from the defaults. */
  @WithKeys(WeightKeys.class)
  Map<String, Optional<Double>> weight();

  /**
   * Promised <a href="how-it-decides.md#the-slo-and-the-error-budget">service level</a>: share of
   * the load in percent that replicas must have the capacity to serve, for example {@code 99.9};
   * unset means 0, which promises nothing.
   */
  Optional<String> serviceLevel();

  /** Days over which this share is measured, 1 to 30; unset means 7. */
  Optional<String> serviceLevelWindowDays();

  /** Planning parameters, as in the overrides of a request. */
  @WithKeys(PlanKeys.class)
  Map<String, Optional<String>> plan();

  /**
   * YAML file with scaling policies, read again when it changes: see <a
   * href="reference/advanced.md#the-policy-file">policy file</a>.
   */
  Optional<Path> policyFile();

  /**
   * Source of the nodes for {@code node-share}: {@code nomad}, or {@code prometheus}, which has no
   * node metadata.
   */
  @WithDefault("nomad")
  String nodesFrom();

  /** The API of Nomad. */
  NomadKeys nomad();

  /** Names of the signal metrics, if they differ from the defaults. */
  @WithKeys(SignalKeys.class)
  Map<String, Optional<String>> signals();

  /** The demand for nodes, and the rules for removing one. */
  HostKeys hosts();

  /** Encrypted connections; off without a certificate. */
  interface TlsKeys {

    /**
     * PEM file with the certificate of the service, followed by intermediate certificates; turns on
     * <a href="operate.md#tls">TLS</a>.
     */
    Optional<Path> certFile();

    /** PEM file with the private key of this certificate, without a password. */
    Optional<Path> keyFile();

    /**
     * PEM file with the certificate authorities of clients; every client then needs a certificate.
     */
    Optional<Path> clientCaFile();

    /** Port for TLS; the usual port then stays open without TLS, for scrapes and health checks. */
    Optional<Integer> port();
  }

  /** The API of Nomad. */
  interface NomadKeys {

    /** Address of the API of Nomad; used only by {@code node-share} and {@code doctor}. */
    @WithDefault("${NOMAD_ADDR:http://127.0.0.1:4646}")
    String address();

    /** Token with the capability {@code node:read}. */
    @WithDefault("${NOMAD_TOKEN:}")
    Optional<String> token();

    /** File with this token instead; read again when it changes. */
    Optional<Path> tokenFile();

    /** PEM file with the trusted certificates for Nomad. */
    @WithDefault("${NOMAD_CACERT:}")
    Optional<Path> caFile();

    /** PEM file with a client certificate, for a Nomad with {@code verify_https_client}. */
    @WithDefault("${NOMAD_CLIENT_CERT:}")
    Optional<Path> certFile();

    /** PEM file with the key of this certificate. */
    @WithDefault("${NOMAD_CLIENT_KEY:}")
    Optional<Path> keyFile();

    /** Name in Nomad's certificate, if that is not the host of the address. */
    @WithDefault("${NOMAD_TLS_SERVER_NAME:}")
    Optional<String> tlsServerName();

    /** The namespace that {@code doctor} checks; all if it is unset or {@code *}. */
    @WithDefault("${NOMAD_NAMESPACE:}")
    Optional<String> namespace();

    /** The region that {@code doctor} checks. */
    @WithDefault("${NOMAD_REGION:}")
    Optional<String> region();

    /**
     * Whether to read the metadata of the nodes, for policies that filter by it; this takes one
     * request per node.
     */
    @WithDefault("false")
    boolean nodeMeta();
  }

  /** The keys of {@link #signals}. */
  final class SignalKeys implements Supplier<Iterable<String>> {
    @Override
    public Iterable<String> get() {
      return Arrays.stream(SignalSeries.values()).map(SignalSeries::key).toList();
    }
  }

  /** The demand for nodes, and the rules for removing one. */
  interface HostKeys {

    /** Consecutive evaluations with a pending allocation until the host signal is raised. */
    @WithDefault("3")
    int pendingCycles();

    /** Seconds without demand for nodes until the host signal is cleared. */
    @WithDefault("60")
    int releaseSeconds();

    /** Cooldown in seconds between two raises of the host signal. */
    @WithDefault("300")
    int cooldownSeconds();

    /** Seconds after a demand for nodes until a node may be removed. */
    @WithDefault("600")
    int scaleInAfterOutSeconds();

    /** Cooldown in seconds between two removals of a node. */
    @WithDefault("300")
    int scaleInCooldownSeconds();

    /** Smallest number of nodes in a pool. */
    @WithDefault("1")
    int minNodes();

    /** Memory or CPU use in percent that no other node may reach after a removal. */
    @WithDefault("65")
    double reboundThreshold();

    /** Label of the host metrics that names the node. */
    @WithDefault("host")
    String nodeLabel();
  }

  /** The canary: an engine that plans for a share of the applications. */
  interface CanaryKeys {

    /** Engine that plans for a share of the applications; the other canary keys need it. */
    Optional<String> engine();

    /** Share of the applications in percent, 0 to 100; unset means 0. */
    Optional<Double> percent();

    /** Applications that always use the canary: {@code shop}, or {@code web/shop} for one group. */
    Optional<Set<String>> always();

    /** Applications that never use the canary; an application in both lists stops the start. */
    Optional<Set<String>> never();
  }

  /** Engines that plan in the background, for comparison. */
  interface ShadowKeys {

    /** Engines that also plan every request; their plans are recorded but not served. */
    Optional<Set<String>> engines();
  }

  /** The decision log. */
  interface DecisionKeys {

    /**
     * Database of the <a href="operate.md#the-decision-log">decision log</a>: {@code
     * jdbc:sqlite:FILE}, {@code jdbc:postgresql://HOST:PORT/DATABASE}, or {@code none}. Credentials
     * in the URL stop the start.
     */
    @WithDefault(DecisionKeysReader.DEFAULT_URL)
    String url();

    /** User for PostgreSQL. */
    Optional<String> user();

    /** Password of this user. */
    Optional<String> password();

    /** File with this password instead; read again when it changes. */
    Optional<Path> passwordFile();

    /** Days after which decisions are deleted. */
    @WithDefault("7")
    int retentionDays();

    /**
     * Days without a request after which all that was learned of an application is deleted. The
     * default outlasts the pause of a service that runs once a year.
     */
    @WithDefault("400")
    int stateRetentionDays();

    /**
     * <a href="operate.md#size-limit">Largest size</a> of the database; 4000 if it is not set. An
     * SQLite file never takes more than 90 % of the room on its volume.
     */
    OptionalInt maxMegabytes();

    /** Largest number of rows that wait while the database is down. */
    @WithDefault("10000")
    int queue();
  }

  /** The keys below {@code optimizer.recording}. */
  interface RecordingKeys {

    /**
     * Room in the database for the inputs of decisions, which a <a
     * href="operate.md#report-a-fault">recording</a> replays. The oldest go first; 0 keeps none.
     */
    @WithDefault("200")
    int maxMegabytes();

    /**
     * Names of the applications whose inputs are kept, at most 100. Without it, the first 100 that
     * ask; an application with an incident takes the place of a calm one.
     */
    Optional<Set<String>> applications();
  }

  /** The keys of {@link #series}. */
  final class SeriesKeys implements Supplier<Iterable<String>> {
    @Override
    public Iterable<String> get() {
      return Series.allMetrics().map(Series.Metric::key).toList();
    }
  }

  /** The keys of {@link #weight}. */
  final class WeightKeys implements Supplier<Iterable<String>> {
    @Override
    public Iterable<String> get() {
      return Arrays.stream(Series.values())
          .flatMap(series -> series.weight().stream())
          .map(Series.Weight::key)
          .toList();
    }
  }

  /** The keys of {@link #plan}. */
  final class PlanKeys implements Supplier<Iterable<String>> {

    /** All parameters except those of the service level, which have keys of their own. */
    public static final List<Parameter> PARAMETERS =
        List.copyOf(
            EnumSet.complementOf(
                EnumSet.of(Parameter.SERVICE_LEVEL, Parameter.SERVICE_LEVEL_WINDOW_DAYS)));

    @Override
    public Iterable<String> get() {
      return PARAMETERS.stream().map(PlanKeys::of).toList();
    }

    public static String of(Parameter parameter) {
      return parameter.key().replace('_', '-');
    }
  }
}
