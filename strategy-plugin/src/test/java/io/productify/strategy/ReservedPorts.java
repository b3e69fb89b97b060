package io.productify.strategy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/**
 * Ports on which nobody listens. They stay bound, so Linux gives them to no other server unless
 * that names one.
 */
public final class ReservedPorts {

  private static final List<Socket> BOUND = new ArrayList<>();

  private ReservedPorts() {}

  public static synchronized int next() throws IOException {
    Socket socket = new Socket();
    socket.setReuseAddress(true);
    socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    BOUND.add(socket);
    return BOUND.get(BOUND.size() - 1).getLocalPort();
  }
}
