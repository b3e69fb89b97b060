package io.productify.optimizer.testing;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/**
 * Free ports for servers that tests start. Each JVM has blocks of ports of its own, below those
 * that Linux gives to outgoing connections, so JVMs that run at the same time never draw the same
 * port.
 */
public final class FreePorts {

  private static final int FIRST = 20_000;
  private static final int BLOCK = 100;

  /** This JVM listens on the first port of each of its blocks until it ends. */
  private static final List<ServerSocket> BLOCKS = new ArrayList<>();

  private static int last = FIRST - 1;

  private FreePorts() {}

  /** Returns a port on which nothing listens, never the same one twice. */
  public static synchronized int next() {
    do {
      last++;
      while (last % BLOCK == 0) {
        last += takeBlock(last) ? 1 : BLOCK;
      }
    } while (!isFree(last));
    return last;
  }

  private static boolean takeBlock(int first) {
    try {
      return BLOCKS.add(new ServerSocket(first, 1, InetAddress.getLoopbackAddress()));
    } catch (IOException e) {
      return false;
    }
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return socket.isBound();
    } catch (IOException e) {
      return false;
    }
  }
}
