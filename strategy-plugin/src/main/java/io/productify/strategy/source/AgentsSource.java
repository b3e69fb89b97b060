package io.productify.strategy.source;

import com.google.protobuf.Timestamp;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.productify.strategy.wire.APMPluginServiceGrpc;
import io.productify.strategy.wire.QueryRequest;
import io.productify.strategy.wire.QueryResponse;
import io.productify.strategy.wire.TimeRange;
import io.productify.strategy.wire.TimestampedMetric;
import io.productify.timeout.FixedTimeout;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads Prometheus through the process that the same agent has started as its source. The address
 * and the credentials are thus configured once, and stay in that process.
 */
public final class AgentsSource implements LoadReader {

  private static final Duration LIMIT = FixedTimeout.ofSeconds(10);

  private final Supplier<List<Path>> sockets;
  private final Consumer<String> warn;
  private volatile Optional<Path> socket = Optional.empty();
  private @Nullable ManagedChannel channel;

  /**
   * @param sockets looks for those of the agent's sources
   */
  public AgentsSource(Supplier<List<Path>> sockets, Consumer<String> warn) {
    this.sockets = sockets;
    this.warn = warn;
  }

  /**
   * Looks for the source until it is found; its socket then stays through restarts. It blocks. The
   * agent does not tell a source its name, so of several none is known to have the load.
   */
  public void find() {
    if (socket.isEmpty()) {
      socket = Optional.of(sockets.get()).filter(all -> all.size() == 1).map(List::getFirst);
    }
  }

  @Override
  public boolean isPresent() {
    return socket.isPresent();
  }

  @Override
  public CompletableFuture<OptionalDouble> read(String query) {
    return socket
        .map(path -> read(channel(path), query))
        .orElseGet(() -> CompletableFuture.completedFuture(OptionalDouble.empty()));
  }

  private CompletableFuture<OptionalDouble> read(ManagedChannel source, String query) {
    Timestamp now = Timestamp.newBuilder().setSeconds(Instant.now().getEpochSecond()).build();
    CompletableFuture<OptionalDouble> load = new CompletableFuture<>();
    APMPluginServiceGrpc.newStub(source)
        .withDeadlineAfter(LIMIT)
        .query(
            QueryRequest.newBuilder()
                .setQuery(query)
                .setTimeRange(TimeRange.newBuilder().setFrom(now).setTo(now))
                .build(),
            new StreamObserver<>() {
              @Override
              public void onNext(QueryResponse response) {
                load.complete(
                    response.getTimestampedMetricList().stream()
                        .mapToDouble(TimestampedMetric::getValue)
                        .max());
              }

              @Override
              public void onError(Throwable fault) {
                warn.accept("the load is not read, so no count follows it: " + fault.getMessage());
                source.resetConnectBackoff();
                onCompleted();
              }

              @Override
              public void onCompleted() {
                load.complete(OptionalDouble.empty());
              }
            });
    return load;
  }

  private synchronized ManagedChannel channel(Path path) {
    if (channel == null) {
      EventLoopGroup events =
          new MultiThreadIoEventLoopGroup(
              1, new DefaultThreadFactory("source", true), NioIoHandler.newFactory());
      channel =
          NettyChannelBuilder.forAddress(UnixDomainSocketAddress.of(path))
              .channelType(NioDomainSocketChannel.class)
              .eventLoopGroup(events)
              .directExecutor()
              .overrideAuthority("source")
              .usePlaintext()
              .build();
    }
    return channel;
  }
}
