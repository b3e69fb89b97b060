package io.productify.e2e.goplugin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.Timestamp;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.productify.e2e.process.Await;
import io.productify.e2e.process.ChildProcess;
import io.productify.e2e.process.Launch;
import io.productify.e2e.process.Unchecked;
import io.productify.strategy.goplugin.wire.Empty;
import io.productify.strategy.goplugin.wire.GRPCControllerGrpc;
import io.productify.strategy.wire.BasePluginServiceGrpc;
import io.productify.strategy.wire.PluginInfoRequest;
import io.productify.strategy.wire.PluginInfoResponse;
import io.productify.strategy.wire.PluginType;
import io.productify.strategy.wire.RunRequest;
import io.productify.strategy.wire.ScalingAction;
import io.productify.strategy.wire.ScalingPolicyCheck;
import io.productify.strategy.wire.ScalingPolicyStrategy;
import io.productify.strategy.wire.SetConfigRequest;
import io.productify.strategy.wire.StrategyPluginServiceGrpc;
import io.productify.strategy.wire.TimestampedMetric;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * A strategy plugin that is started and called as the Nomad Autoscaler agent does: with a cookie in
 * the environment, the socket in the first line of output, and gRPC on that socket.
 */
public final class PluginProcess implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Netty warns that a UNIX socket has no keep-alive, which gRPC always asks for. */
  private static final Logger NETTY_START = Logger.getLogger("io.netty.bootstrap");

  static {
    NETTY_START.setLevel(Level.SEVERE);
  }

  /** Not a secret: the plugin refuses to start without it, so nobody starts it by hand. */
  private static final Map<String, String> HANDSHAKE =
      Map.of(
          "NOMAD_AUTOSCALER_PLUGIN_MAGIC_COOKIE",
          "e082fa04d587a6525d683666fa253d6afda00f20c122c54a80a3ed57fec99ff3",
          "PLUGIN_PROTOCOL_VERSIONS",
          "1",
          "PLUGIN_MIN_PORT",
          "10000",
          "PLUGIN_MAX_PORT",
          "25000");

  /** The socket is the fourth field. */
  private static final String HANDSHAKE_LINE = "^1\\|1\\|unix\\|[^|]+\\|grpc";

  private static final Duration SHUTDOWN_LIMIT = Duration.ofSeconds(2);

  private final ChildProcess process;
  private final MultiThreadIoEventLoopGroup threads;
  private final ManagedChannel channel;

  private PluginProcess(ChildProcess process, Path socket) {
    this.process = process;
    this.threads =
        new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("agent", true), NioIoHandler.newFactory());
    this.channel =
        NettyChannelBuilder.forAddress(UnixDomainSocketAddress.of(socket))
            .channelType(NioDomainSocketChannel.class, UnixDomainSocketAddress.class)
            .eventLoopGroup(threads)
            .overrideAuthority("plugin")
            .usePlaintext()
            .build();
  }

  /** Starts the plugin, checks that it is a strategy of this name, and configures it. */
  public static PluginProcess start(Launch launch, Map<String, String> config) {
    ChildProcess process = ChildProcess.start(launch.with(HANDSHAKE));
    try {
      Path socket = Path.of(process.awaitLine(0, HANDSHAKE_LINE).split("\\|", -1)[3]);
      PluginProcess plugin = new PluginProcess(process, socket);
      plugin.introduce(launch.name(), config);
      return plugin;
    } catch (RuntimeException e) {
      process.close();
      throw new IllegalStateException("the plugin did not start: " + e.getMessage(), e);
    }
  }

  /** The JVM that a plugin's launcher runs now; none between the end of one and the next start. */
  public static Optional<ProcessHandle> jvm(ProcessHandle launcher) {
    return launcher
        .children()
        .filter(ProcessHandle::isAlive)
        .filter(child -> child.info().command().orElse("").endsWith("/java"))
        .findFirst();
  }

  private void introduce(String name, Map<String, String> config) {
    BasePluginServiceGrpc.BasePluginServiceBlockingStub base =
        BasePluginServiceGrpc.newBlockingStub(channel)
            .withDeadlineAfter(Await.LIMIT.toMillis(), TimeUnit.MILLISECONDS);
    PluginInfoResponse info = base.pluginInfo(PluginInfoRequest.getDefaultInstance());
    if (info.getType() != PluginType.PLUGIN_TYPE_STRATEGY || !info.getName().equals(name)) {
      throw new IllegalStateException(
          "it says it is " + info.getName() + " (" + info.getType() + ")");
    }
    base.setConfig(SetConfigRequest.newBuilder().putAllConfig(config).build());
  }

  public ChildProcess process() {
    return process;
  }

  /** Runs the strategy for one check. */
  public Action run(Evaluation evaluation, long running) {
    RunRequest request =
        RunRequest.newBuilder()
            .setAction(ScalingAction.getDefaultInstance())
            .setCheck(check(evaluation))
            .addTimestampedMetric(metric(evaluation.value()))
            .setCount(running)
            .build();
    ScalingAction action =
        StrategyPluginServiceGrpc.newBlockingStub(channel)
            .withDeadlineAfter(Await.LIMIT.toMillis(), TimeUnit.MILLISECONDS)
            .run(request)
            .getAction();
    JsonNode meta = Unchecked.io(() -> JSON.readTree(action.getMeta().getValue().toStringUtf8()));
    return new Action(action.getCount(), action.getReason(), meta);
  }

  private static ScalingPolicyCheck check(Evaluation evaluation) {
    return ScalingPolicyCheck.newBuilder()
        .setName(evaluation.check())
        .setSource("prometheus")
        .setQuery(evaluation.query())
        .setStrategy(
            ScalingPolicyStrategy.newBuilder()
                .setName("productify-scaler")
                .putAllConfig(
                    Optional.ofNullable(System.getProperty("productify.run-deadline"))
                        .map(deadline -> Map.of("run_deadline", deadline))
                        .orElse(Map.of()))
                .putAllConfig(evaluation.config()))
        .build();
  }

  private static TimestampedMetric metric(double value) {
    return TimestampedMetric.newBuilder()
        .setTimestamp(Timestamp.newBuilder().setSeconds(Instant.now().getEpochSecond()))
        .setValue(value)
        .build();
  }

  /** Ends it as the agent does: it calls shutdown, waits 2 s, and kills it. */
  @Override
  public void close() {
    try {
      GRPCControllerGrpc.newBlockingStub(channel)
          .withDeadlineAfter(SHUTDOWN_LIMIT.toMillis(), TimeUnit.MILLISECONDS)
          .shutdown(Empty.getDefaultInstance());
      process.awaitExit(SHUTDOWN_LIMIT);
    } catch (StatusRuntimeException e) {
      // It is gone already, or about to be: the process is ended below in either case.
      process.kill();
    } finally {
      channel.shutdownNow();
      threads
          .shutdownGracefully(0, 100, TimeUnit.MILLISECONDS)
          .awaitUninterruptibly(1, TimeUnit.SECONDS);
      process.close();
    }
  }
}
