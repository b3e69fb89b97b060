package io.productify.swarm.docker;

import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.stream.JsonReader;
import io.productify.client.Failure;
import io.productify.client.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** The Docker Engine API of a manager. Every call has a time limit. */
public final class EngineApi implements Docker {

  private final URI host;
  private final Duration limit;

  /** The timer must not keep a program alive that has failed. */
  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(
          1, Thread.ofPlatform().daemon().name("docker-timer").factory());

  /** The engine's own newest version: an older one drops the fields that it does not know. */
  private volatile String version = "";

  /** Opens no connection yet. The host is {@code unix:///path} or {@code tcp://name:port}. */
  public EngineApi(String host, Duration limit) {
    if (!host.matches("unix:///[\\w./-]+|tcp://[\\w.-]+:\\d{1,5}")) {
      throw new Failure("--docker must be unix:///PATH or tcp://HOST:PORT, was " + host);
    }
    this.host = URI.create(host);
    this.limit = limit;
    timer.setRemoveOnCancelPolicy(true);
  }

  @Override
  public Cluster cluster() {
    version =
        "/v"
            + call("GET /version", "", in -> new Json(JsonParser.parseReader(in)))
                .text("ApiVersion");
    List<Service> services = list("/services", Service::of);
    return new Cluster(services, list("/tasks", Task::of), nodes());
  }

  @Override
  public List<Node> nodes() {
    return list("/nodes", Node::of);
  }

  @Override
  public void scale(Service service, int replicas) {
    update("/services/" + service.id(), service.version(), service.withReplicas(replicas).spec());
  }

  @Override
  public void update(Node node, Json spec) {
    update("/nodes/" + node.id(), node.version(), spec);
  }

  private void update(String path, long readVersion, Json spec) {
    call("POST " + version + path + "/update?version=" + readVersion, spec.toString(), in -> true);
  }

  @Override
  public void remove(Node node) {
    call("DELETE " + version + "/nodes/" + node.id(), "", in -> true);
  }

  /** Converts each entry when it arrives, because all tasks together can be megabytes. */
  private <T> List<T> list(String path, Function<Json, T> convert) {
    return call(
        "GET " + version + path,
        "",
        in -> {
          List<T> all = new ArrayList<>();
          in.beginArray();
          while (in.hasNext()) {
            all.add(convert.apply(new Json(JsonParser.parseReader(in))));
          }
          in.endArray();
          return all;
        });
  }

  private interface Body<T> {
    T read(JsonReader in) throws IOException;
  }

  /**
   * Speaks HTTP/1.0, whose answers end with the connection. A channel has no time limit, so a timer
   * closes it.
   */
  private <T> T call(String request, String body, Body<T> answer) {
    boolean unix = host.getScheme().equals("unix");
    try (SocketChannel channel =
        unix ? SocketChannel.open(StandardProtocolFamily.UNIX) : SocketChannel.open()) {
      Future<?> late =
          timer.schedule(() -> close(channel), limit.toMillis(), TimeUnit.MILLISECONDS);
      try {
        channel.connect(unix ? UnixDomainSocketAddress.of(host.getPath()) : tcp());
        String head =
            request
                + " HTTP/1.0\r\nHost: docker\r\nContent-Type: application/json\r\nContent-Length: "
                + body.getBytes(StandardCharsets.UTF_8).length
                + "\r\n\r\n";
        Channels.newOutputStream(channel).write((head + body).getBytes(StandardCharsets.UTF_8));
        return answer.read(
            bodyOf(new BufferedReader(Channels.newReader(channel, StandardCharsets.UTF_8))));
      } catch (ClosedChannelException e) {
        throw new DockerFailure(
            "Docker at " + host + " does not respond within " + limit.toSeconds() + " s");
      } finally {
        late.cancel(false);
      }
    } catch (IOException
        | JsonParseException
        | IllegalStateException
        | IllegalArgumentException e) {
      throw new DockerFailure("Docker at " + host + " cannot be read", e);
    }
  }

  private static boolean close(SocketChannel channel) throws IOException {
    channel.close();
    return true;
  }

  private SocketAddress tcp() {
    String[] address = host.getAuthority().split(":", 2);
    return new InetSocketAddress(address[0], Integer.parseInt(address[1]));
  }

  private static JsonReader bodyOf(BufferedReader in) throws IOException {
    String status = Objects.requireNonNullElse(in.readLine(), "no answer");
    String header = in.readLine();
    while (header != null && !header.isEmpty()) {
      header = in.readLine();
    }
    if (!status.startsWith(" 2", "HTTP/1.0".length())) {
      String message = Json.parse(String.valueOf(in.readLine())).text("message");
      String text = "Docker refused: " + (message.isEmpty() ? status : message);
      // Docker answers 500 or 503 to a conflict of versions, and without a leader.
      throw status.startsWith(" 4", "HTTP/1.0".length())
          ? new Failure(text)
          : new DockerFailure(text);
    }
    return new JsonReader(in);
  }
}
