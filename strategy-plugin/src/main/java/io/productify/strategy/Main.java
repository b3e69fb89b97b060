package io.productify.strategy;

import io.grpc.BindableService;
import io.productify.client.TlsFiles;
import io.productify.strategy.goplugin.HandshakeException;
import io.productify.strategy.goplugin.HostOffer;
import io.productify.strategy.goplugin.ParentWatch;
import io.productify.strategy.goplugin.PluginServer;
import io.productify.strategy.goplugin.PluginSocket;
import io.productify.strategy.goplugin.Pulse;
import io.productify.strategy.goplugin.RestartMemory;
import io.productify.strategy.policy.AgentConfigParser;
import io.productify.strategy.policy.InvalidConfigException;
import io.productify.strategy.source.QueryService;
import io.productify.strategy.telemetry.AgentLog;
import io.productify.strategy.telemetry.Level;
import io.productify.strategy.telemetry.LibraryLogs;
import io.productify.strategy.wire.PluginInfoResponse;
import io.productify.strategy.wire.PluginType;
import java.io.FileDescriptor;
import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * The plugin process. It serves until the agent stops it or is gone. After any exit code but 0 the
 * launcher starts it again. It is the strategy, or with the argument {@code source} the source of
 * metrics.
 */
public final class Main {

  private static final String DRIVER_PROPERTY = "productify.driver";
  private static final String DIRECTORY_PROPERTY = "productify.directory";
  private static final String MEMORY_PROPERTY = "productify.memory";
  private static final String PULSE_PROPERTY = "productify.pulse";
  private static final String LOG_PROPERTY = "productify.log";
  private static final String ANCESTORS_PROPERTY = "productify.ancestors";
  private static final int HTTP_THREADS = 4;
  private static final int CALL_THREADS = 4;
  private static final int LOOK_SECONDS = 5;

  private Main() {}

  public static void main(String[] args) throws InterruptedException {
    // The agent reads the first line of stdout as the handshake: nothing else may go there.
    PrintStream stdout = System.out;
    System.setOut(System.err);
    if (!HostOffer.isFromHost(System.getenv())) {
      System.err.println(HostOffer.RUN_BY_HAND);
      System.exit(1);
    }
    AgentLog log = agentLog();
    try {
      PluginServer server = server(HostOffer.read(System.getenv()), List.of(args), log);
      String handshake = server.start();
      Runtime.getRuntime().addShutdownHook(new Thread(() -> stopBeforeExit(server)));
      ParentWatch.stopWithOneOf(ancestors(), server);
      // The launcher reads stdout and stderr from one pipe. The first line end closes any partial
      // line of other output.
      stdout.print("\n" + handshake + "\n");
      stdout.flush();
      Pulse.start(server, Path.of(required(PULSE_PROPERTY)));
      log.log(Level.INFO, "serving", Map.of("version", version(), "socket", server.path()));
      String why = server.awaitStopRequest();
      server.stop();
      log.log(Level.INFO, "stopped", Map.of("why", why));
    } catch (HandshakeException | InvalidConfigException e) {
      log.log(Level.ERROR, "cannot start: " + e.getMessage(), Map.of());
      System.exit(1);
    }
  }

  private static AgentLog agentLog() {
    AgentLog log =
        new AgentLog(new PrintStream(logStream(), false, StandardCharsets.UTF_8), Instant::now);
    LibraryLogs.sendTo(log);
    // A restart would lose all plans, so the process survives the failure of a thread.
    Thread.setDefaultUncaughtExceptionHandler(
        (thread, fault) -> log.log(Level.ERROR, "thread " + thread.getName() + " failed", fault));
    return log;
  }

  // The agent's stderr. The JVM's own stderr goes to the launcher, which repeats its last lines
  // after a crash.
  private static FileOutputStream logStream() {
    String path = System.getProperty(LOG_PROPERTY);
    try {
      return path == null
          ? new FileOutputStream(FileDescriptor.err)
          : new FileOutputStream(path, true);
    } catch (FileNotFoundException e) {
      return new FileOutputStream(FileDescriptor.err);
    }
  }

  private static PluginServer server(HostOffer offer, List<String> args, AgentLog log)
      throws HandshakeException, InvalidConfigException {
    if (!args.isEmpty() && !args.equals(List.of("source"))) {
      throw new HandshakeException(
          "args must be [\"source\"] in an apm block and empty in a strategy block, were " + args);
    }
    RestartMemory memory = new RestartMemory(Path.of(required(MEMORY_PROPERTY)));
    ExecutorService calls = Executors.newFixedThreadPool(CALL_THREADS, Main::daemon);
    List<BindableService> services;
    try {
      services = args.isEmpty() ? strategy(memory, calls, log) : source(memory, log);
    } catch (IOException e) {
      throw new HandshakeException("The configuration kept by the launcher cannot be read.", e);
    }
    return new PluginServer(
        PluginSocket.in(Path.of(required(DIRECTORY_PROPERTY)), offer),
        calls,
        Set.of(StrategyService.RUN),
        services);
  }

  private static List<BindableService> strategy(
      RestartMemory memory, ExecutorService calls, AgentLog log)
      throws IOException, InvalidConfigException, HandshakeException {
    long agent = ancestors().getLast();
    AgentConfigParser parser = new AgentConfigParser(System.getenv(), TlsFiles::mistakes);
    StrategySetup setup = new StrategySetup(parser, httpThreads(), log, () -> sourcesOf(agent));
    BaseService base =
        new BaseService(info(PluginType.PLUGIN_TYPE_STRATEGY), setup::configure, memory, log);
    EvaluationLog evaluations = new EvaluationLog(log, setup.meter());
    PredictiveStrategy strategy =
        new PredictiveStrategy(setup.settings(), PredictiveStrategy::now, evaluations);
    var _ =
        Executors.newSingleThreadScheduledExecutor(Main::daemon)
            .scheduleWithFixedDelay(setup::lookAround, 0, LOOK_SECONDS, TimeUnit.SECONDS);
    return List.of(base, new StrategyService(strategy, calls, evaluations));
  }

  /** Returns the sockets of the JVMs that the agent runs as sources, by their command lines. */
  private static List<Path> sourcesOf(long agent) {
    String option = "-D" + DIRECTORY_PROPERTY + "=";
    return ProcessHandle.of(agent).stream()
        .flatMap(ProcessHandle::descendants)
        .flatMap(process -> process.info().arguments().stream())
        .map(List::of)
        .filter(arguments -> arguments.contains("source"))
        .flatMap(List::stream)
        .filter(argument -> argument.startsWith(option))
        .distinct()
        .map(argument -> PluginSocket.pathIn(Path.of(argument.substring(option.length()))))
        .toList();
  }

  private static List<BindableService> source(RestartMemory memory, AgentLog log)
      throws IOException, InvalidConfigException {
    QueryService queries = new QueryService(httpThreads(), log);
    return List.of(
        new BaseService(info(PluginType.PLUGIN_TYPE_APM), queries::configure, memory, log),
        queries);
  }

  private static PluginInfoResponse info(PluginType type) {
    String driver = System.getProperty(DRIVER_PROPERTY, "productify-scaler");
    return PluginInfoResponse.newBuilder().setName(driver).setType(type).build();
  }

  private static ExecutorService httpThreads() {
    return Executors.newFixedThreadPool(HTTP_THREADS, Main::daemon);
  }

  private static List<Long> ancestors() throws HandshakeException {
    String numbers = required(ANCESTORS_PROPERTY);
    return Arrays.stream(numbers.split(",", -1)).map(Long::valueOf).toList();
  }

  private static String required(String property) throws HandshakeException {
    String value = System.getProperty(property);
    if (value == null) {
      throw new HandshakeException(
          property + " is not set: start the plugin by its productify-scaler file.");
    }
    return value;
  }

  static Thread daemon(Runnable work) {
    return Thread.ofPlatform().daemon().name("work").unstarted(work);
  }

  // After SIGTERM, exit code 0 instead of the signal's tells the launcher not to restart.
  private static void stopBeforeExit(PluginServer server) {
    try {
      server.stop();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    Runtime.getRuntime().halt(0);
  }

  static String version() {
    String version = Main.class.getPackage().getImplementationVersion();
    return version == null ? "development" : version;
  }
}
