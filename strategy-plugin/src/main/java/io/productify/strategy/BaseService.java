package io.productify.strategy;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.productify.strategy.goplugin.RestartMemory;
import io.productify.strategy.policy.InvalidConfigException;
import io.productify.strategy.telemetry.AgentLog;
import io.productify.strategy.telemetry.AgentText;
import io.productify.strategy.telemetry.Level;
import io.productify.strategy.wire.BasePluginServiceGrpc;
import io.productify.strategy.wire.PluginInfoRequest;
import io.productify.strategy.wire.PluginInfoResponse;
import io.productify.strategy.wire.SetConfigRequest;
import io.productify.strategy.wire.SetConfigResponse;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** Tells the agent the plugin's name, and receives the configuration of a strategy or a source. */
final class BaseService extends BasePluginServiceGrpc.BasePluginServiceImplBase {

  /** Enough for about thirty mistakes. The agent accepts much longer errors. */
  private static final int MAX_MISTAKES_LENGTH = 6_000;

  private final PluginInfoResponse info;
  private final Configurable plugin;
  private final RestartMemory memory;
  private final AgentLog log;

  /** The strategy or the source. A configuration that it refuses changes nothing. */
  interface Configurable {
    void configure(Map<String, String> config) throws InvalidConfigException;
  }

  /**
   * Restores the configuration that the previous JVM kept in {@code memory}, and keeps new ones
   * there. The agent sends it only at its start and at a reload, not after a crash.
   */
  BaseService(PluginInfoResponse info, Configurable plugin, RestartMemory memory, AgentLog log)
      throws IOException, InvalidConfigException {
    this.info = info;
    this.plugin = plugin;
    this.memory = memory;
    this.log = log;
    Optional<byte[]> kept = memory.recall();
    if (kept.isPresent()) {
      plugin.configure(SetConfigRequest.parseFrom(kept.get()).getConfigMap());
    }
  }

  @Override
  public void pluginInfo(PluginInfoRequest request, StreamObserver<PluginInfoResponse> call) {
    call.onNext(info);
    call.onCompleted();
  }

  // Synchronized, so that two configurations do not mix.
  @Override
  public synchronized void setConfig(
      SetConfigRequest request, StreamObserver<SetConfigResponse> call) {
    try {
      plugin.configure(request.getConfigMap());
      memory.keep(request.toByteArray());
    } catch (InvalidConfigException e) {
      refuse(call, e.words());
      return;
    } catch (IOException e) {
      log.log(Level.ERROR, "the configuration will be lost if the plugin's JVM restarts", e);
    }
    call.onNext(SetConfigResponse.getDefaultInstance());
    call.onCompleted();
  }

  /** Ends a call with the mistakes of a configuration. */
  static void refuse(StreamObserver<?> call, String mistakes) {
    call.onError(
        Status.INVALID_ARGUMENT
            .withDescription(AgentText.of(mistakes, MAX_MISTAKES_LENGTH))
            .asRuntimeException());
  }
}
