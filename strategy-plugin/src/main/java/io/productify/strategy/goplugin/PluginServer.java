package io.productify.strategy.goplugin;

import io.grpc.BindableService;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallExecutorSupplier;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.productify.timeout.FixedTimeout;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The gRPC server on a UNIX socket that the agent connects to.
 *
 * <p>The host kills the plugin two seconds after its shutdown call. Running calls therefore get 250
 * ms to end, and are then cancelled.
 */
public final class PluginServer {

  private static final int LARGEST_MESSAGE_BYTES = 8 * 1024 * 1024;
  private static final long GRACE_MILLIS = FixedTimeout.of(Duration.ofMillis(250)).toMillis();
  private static final long CUT_OFF_MILLIS = 500;

  private final PluginSocket socket;
  private final HostServices host = new HostServices(() -> requestStop("the host asked for it"));
  private final CompletableFuture<String> stopRequest = new CompletableFuture<>();
  private final EventLoopGroup events =
      new MultiThreadIoEventLoopGroup(
          1, new DefaultThreadFactory("events", true), NioIoHandler.newFactory());
  private final Server server;

  /**
   * Creates a server.
   *
   * @param socket the socket to listen on
   * @param calls the threads that handle calls
   * @param inPlace full names of methods that never block: the thread that reads from the socket
   *     handles them, which saves two changes of thread
   * @param services the plugin's own services; the protocol's are added
   */
  public PluginServer(
      PluginSocket socket, Executor calls, Set<String> inPlace, List<BindableService> services) {
    this.socket = socket;
    NettyServerBuilder builder =
        NettyServerBuilder.forAddress(socket.address())
            .channelType(NioServerDomainSocketChannel.class)
            .bossEventLoopGroup(events)
            .workerEventLoopGroup(events)
            .directExecutor()
            .callExecutor(
                new ServerCallExecutorSupplier() {
                  @Override
                  public <Q, P> @Nullable Executor getExecutor(
                      ServerCall<Q, P> call, Metadata metadata) {
                    String method = call.getMethodDescriptor().getFullMethodName();
                    return inPlace.contains(method) ? null : calls;
                  }
                })
            .maxInboundMessageSize(LARGEST_MESSAGE_BYTES)
            .addServices(host.definitions());
    services.forEach(builder::addService);
    server = builder.build();
  }

  /** Listens, and returns the handshake line: the first line on stdout, with the socket's path. */
  public String start() throws HandshakeException {
    try {
      server.start();
    } catch (IOException e) {
      socket.delete();
      throw new HandshakeException("The server cannot listen on " + socket.path() + ".", e);
    }
    socket.restrict();
    return socket.handshakeLine();
  }

  /** Returns the socket's path. */
  public Path path() {
    return socket.path();
  }

  UnixDomainSocketAddress address() {
    return socket.address();
  }

  /** Requests a stop. {@link #awaitStopRequest} returns the first reason. */
  public void requestStop(String why) {
    stopRequest.complete(why);
  }

  /** Waits for a stop request and returns its reason. */
  public String awaitStopRequest() {
    return stopRequest.join();
  }

  /** Stops the server and deletes the socket within a second. */
  public synchronized void stop() throws InterruptedException {
    server.shutdown();
    host.endStreams();
    if (!server.awaitTermination(GRACE_MILLIS, TimeUnit.MILLISECONDS)) {
      server.shutdownNow();
      server.awaitTermination(CUT_OFF_MILLIS, TimeUnit.MILLISECONDS);
    }
    socket.delete();
  }
}
