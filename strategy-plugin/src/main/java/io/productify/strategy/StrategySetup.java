package io.productify.strategy;

import io.productify.client.Failure;
import io.productify.client.OptimizerConnection;
import io.productify.client.RenewedHttpClient;
import io.productify.client.TlsFiles;
import io.productify.strategy.nomad.HttpNomad;
import io.productify.strategy.nomad.NomadGroups;
import io.productify.strategy.nomad.TaskGroups;
import io.productify.strategy.optimizer.HttpOptimizer;
import io.productify.strategy.optimizer.Optimizer;
import io.productify.strategy.optimizer.OptimizerLanes;
import io.productify.strategy.policy.AgentConfig;
import io.productify.strategy.policy.AgentConfigParser;
import io.productify.strategy.policy.InvalidConfigException;
import io.productify.strategy.policy.StrategyConfig;
import io.productify.strategy.policy.StrategyConfigParser;
import io.productify.strategy.source.AgentsSource;
import io.productify.strategy.state.KeptChecks;
import io.productify.strategy.telemetry.AgentLog;
import io.productify.strategy.telemetry.Level;
import io.productify.strategy.telemetry.Meter;
import io.productify.strategy.telemetry.MetricsEndpoint;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Keeps the strategy's settings, which each agent-level configuration replaces. */
final class StrategySetup {

  private static final String INHERIT = "nomad_config_inherit";
  private static final int NOMAD_THREADS = 4;

  private final Executor nomadThreads = Executors.newFixedThreadPool(NOMAD_THREADS, Main::daemon);
  private final AgentConfigParser parser;
  private final Executor httpThreads;
  private final OptimizerLanes lanes = new OptimizerLanes();
  private final AgentLog log;
  private final MetricsEndpoint metrics;
  private final KeptChecks kept =
      new KeptChecks(Executors.newSingleThreadExecutor(Main::daemon), this::warn);
  private final AgentsSource source;
  private volatile Optional<RemovedJobs> removedJobs = Optional.empty();
  private volatile Settings settings;
  private boolean configured;

  /**
   * @param sources looks for the sockets of the agent's sources
   */
  StrategySetup(
      AgentConfigParser parser, Executor httpThreads, AgentLog log, Supplier<List<Path>> sources)
      throws InvalidConfigException {
    this.source = new AgentsSource(sources, this::warn);
    this.metrics = new MetricsEndpoint(Main.version(), log);
    this.parser = parser;
    this.httpThreads = httpThreads;
    this.log = log;
    this.settings = settingsFor(parser.parse(Map.of()), TaskGroups.UNKNOWN);
  }

  /** Returns a supplier of the newest configuration's settings. */
  Supplier<Settings> settings() {
    return () -> settings;
  }

  /** Returns a supplier of the metrics: {@link Meter#NONE} while they are off. */
  Supplier<Meter> meter() {
    return metrics::meter;
  }

  /** Does what no evaluation asks for. It blocks, and is called every few seconds. */
  void lookAround() {
    try {
      source.find();
      removedJobs.ifPresent(jobs -> jobs.look(PredictiveStrategy.now()));
    } catch (RuntimeException e) {
      log.log(Level.ERROR, "the search for the source and for removed jobs has failed", e);
    }
  }

  void configure(Map<String, String> config) throws InvalidConfigException {
    try {
      take(config);
    } catch (InvalidConfigException e) {
      metrics.meter().misconfigured("agent");
      throw e;
    }
  }

  private void take(Map<String, String> config) throws InvalidConfigException {
    AgentConfig next = parser.parse(config);
    // The first configuration need not name an optimizer: the checks may, and none is known yet.
    List<String> mistakes = configured ? settings.mistakesOf(next) : List.of();
    if (!mistakes.isEmpty()) {
      throw new InvalidConfigException(AgentConfigParser.WHERE, mistakes);
    }
    settings = settingsFor(next, groupsOf(config));
    configured = true;
    kept.keepIn(next.stateDirectory(), PredictiveStrategy.now());
    log.setThreshold(Level.named(next.logLevel()));
    metrics.listenAt(next.metrics());
    next.warnings().forEach(warning -> warn("odd configuration: " + warning));
    log.log(Level.INFO, "configuration taken", Map.of("log_level", next.logLevel()));
  }

  /**
   * The agent has checked its own access to Nomad, so one that the plugin cannot use stops nothing.
   */
  private TaskGroups groupsOf(Map<String, String> config) {
    if (!config.containsKey(HttpNomad.ADDRESS)) {
      if (config.containsKey(INHERIT)) {
        warn(NomadGroups.UNREAD + "remove " + INHERIT + " from the agent's strategy block");
      }
      return TaskGroups.UNKNOWN;
    }
    try {
      return new NomadGroups(
          new HttpNomad(config, httpThreads, this::warn),
          config.getOrDefault("nomad_namespace", "default"),
          nomadThreads,
          this::warn);
    } catch (Failure | InvalidPathException e) {
      warn(NomadGroups.UNREAD + e.getMessage() + "; the paths of files must be absolute");
      return TaskGroups.UNKNOWN;
    }
  }

  private Settings settingsFor(AgentConfig config, TaskGroups groups)
      throws InvalidConfigException {
    try {
      RenewedHttpClient http =
          new RenewedHttpClient(
              config.tls(), HttpOptimizer.LONGEST_ATTEMPT, httpThreads, this::warn);
      HttpOptimizer optimizer =
          new HttpOptimizer(
              lanes,
              deadline -> new OptimizerConnection(http, HttpOptimizer.timeouts(deadline)),
              this::warn);
      Settings next =
          new Settings(config, optimizer.countedBy(meter()), groups, new WithoutPlan(kept, source));
      // After a restart only the agent's own optimizer is known, because no file holds a token.
      Predicate<KeptChecks.Entry> report =
          gone ->
              gone.config()
                  .or(() -> next.ofNames(Map.of()))
                  .map(last ->
                      optimizer.reportRemoved(
                          gone.kept().identity(), gone.kept().policy().orElseThrow(), last))
                  .orElse(true);
      removedJobs = Optional.of(new RemovedJobs(kept, groups, report));
      return next;
    } catch (TlsFiles.InvalidException e) {
      throw new InvalidConfigException(AgentConfigParser.WHERE, e.mistakes());
    }
  }

  private void warn(String words) {
    log.log(Level.WARN, words, Map.of());
  }

  /**
   * The settings of one agent-level configuration; a reload replaces the whole object. It keeps
   * parsed strategy blocks, so that each is parsed, and its warnings logged, only once.
   */
  static final class Settings {

    private static final int MAX_BLOCKS = 10_000;
    private static final Pattern NAMES =
        Pattern.compile(
            "load(_matchers)?|app|metric_app_name|namespace|job|group|task|optimizer_.*");

    private final AgentConfig agent;
    private final StrategyConfigParser parser;
    private final Optimizer optimizer;
    private final TaskGroups groups;
    private final WithoutPlan withoutPlan;
    private final Map<Map<String, String>, StrategyConfig> blocks =
        new LinkedHashMap<>(16, 0.75f, true);

    /** Creates the settings of a plugin that has no source and no state directory. */
    Settings(AgentConfig agent, Optimizer optimizer, TaskGroups groups) {
      this(
          agent,
          optimizer,
          groups,
          new WithoutPlan(
              new KeptChecks(Runnable::run, _ -> {}), new AgentsSource(List::of, _ -> {})));
    }

    Settings(AgentConfig agent, Optimizer optimizer, TaskGroups groups, WithoutPlan withoutPlan) {
      this.withoutPlan = withoutPlan;
      this.groups = groups;
      this.agent = agent;
      this.parser = new StrategyConfigParser(agent);
      this.optimizer = optimizer;
    }

    /** Returns the optimizer's client, with this configuration's certificates. */
    Optimizer optimizer() {
      return optimizer;
    }

    TaskGroups groups() {
      return groups;
    }

    WithoutPlan withoutPlan() {
      return withoutPlan;
    }

    /**
     * Returns what is valid of the names and the optimizer in a block with mistakes; empty if it
     * leaves no optimizer.
     */
    Optional<StrategyConfig> ofNames(Map<String, String> block) {
      Map<String, String> names = new HashMap<>(block);
      names.keySet().removeIf(key -> !NAMES.matcher(key).matches());
      Map<String, String> unnamed = new HashMap<>(names);
      unnamed.keySet().removeIf(key -> !key.startsWith("optimizer_"));
      unnamed.put("app", "unnamed");
      return parsed(names).or(() -> parsed(unnamed));
    }

    private Optional<StrategyConfig> parsed(Map<String, String> block) {
      try {
        return Optional.of(parser.parse(block));
      } catch (InvalidConfigException e) {
        return Optional.empty();
      }
    }

    /**
     * Returns the mistakes of {@code next} that would break checks evaluated since the last call,
     * and forgets these checks.
     */
    List<String> mistakesOf(AgentConfig next) {
      synchronized (blocks) {
        List<String> mistakes = agent.mistakesOf(next, blocks.keySet());
        blocks.clear();
        return mistakes;
      }
    }

    /** Returns whether a strategy block is parsed already. */
    boolean knows(Map<String, String> block) {
      synchronized (blocks) {
        return blocks.containsKey(block);
      }
    }

    /**
     * Returns a strategy block's configuration. {@code warn} receives the warnings of a new block.
     */
    StrategyConfig of(Map<String, String> block, Consumer<List<String>> warn)
        throws InvalidConfigException {
      synchronized (blocks) {
        StrategyConfig known = blocks.get(block);
        if (known != null) {
          return known;
        }
      }
      StrategyConfig config = parser.parse(block);
      if (isNew(Map.copyOf(block), config) && !config.warnings().isEmpty()) {
        warn.accept(config.warnings());
      }
      return config;
    }

    private boolean isNew(Map<String, String> block, StrategyConfig config) {
      synchronized (blocks) {
        boolean isNew = blocks.put(block, config) == null;
        if (blocks.size() > MAX_BLOCKS) {
          blocks.remove(blocks.keySet().iterator().next());
        }
        return isNew;
      }
    }
  }
}
