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
import io.productify.strategy.telemetry.AgentLog;
import io.productify.strategy.telemetry.Level;
import io.productify.strategy.telemetry.Meter;
import io.productify.strategy.telemetry.MetricsEndpoint;
import java.nio.file.InvalidPathException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Supplier;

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
  private volatile Settings settings;
  private boolean configured;

  StrategySetup(AgentConfigParser parser, Executor httpThreads, AgentLog log)
      throws InvalidConfigException {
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
      Optimizer optimizer =
          new HttpOptimizer(
              lanes,
              deadline -> new OptimizerConnection(http, HttpOptimizer.timeouts(deadline)),
              this::warn);
      return new Settings(config, optimizer.countedBy(meter()), groups);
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

    private final AgentConfig agent;
    private final StrategyConfigParser parser;
    private final Optimizer optimizer;
    private final TaskGroups groups;
    private final Map<Map<String, String>, StrategyConfig> blocks =
        new LinkedHashMap<>(16, 0.75f, true);

    Settings(AgentConfig agent, Optimizer optimizer, TaskGroups groups) {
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
