package io.productify.e2e.swarm;

import io.productify.e2e.process.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A TCP port in front of Docker's socket. While it is broken, it closes each connection at once.
 */
final class SocketProxy implements AutoCloseable {

  volatile boolean broken;

  private final int port = FreePorts.next();
  private final ServerSocketChannel server;

  private final ExecutorService threads = Executors.newCachedThreadPool();

  SocketProxy(String host) throws IOException {
    server =
        ServerSocketChannel.open()
            .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    var _ = threads.submit(() -> accept(UnixDomainSocketAddress.of(URI.create(host).getPath())));
  }

  private boolean accept(UnixDomainSocketAddress socket) throws IOException {
    while (true) {
      SocketChannel caller = server.accept();
      if (broken) {
        caller.close();
      } else {
        SocketChannel docker = SocketChannel.open(socket);
        var _ =
            List.of(
                threads.submit(() -> copy(caller, docker)),
                threads.submit(() -> copy(docker, caller)));
      }
    }
  }

  private static boolean copy(SocketChannel from, SocketChannel to) throws IOException {
    try (to) {
      for (ByteBuffer bytes = ByteBuffer.allocate(65_536); from.read(bytes) >= 0; bytes.clear()) {
        to.write(bytes.flip());
      }
    }
    return true;
  }

  String host() {
    return "tcp://127.0.0.1:" + port;
  }

  @Override
  public void close() throws IOException {
    server.close();
    threads.shutdownNow();
  }
}
