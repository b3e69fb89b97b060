package io.productify.swarm.docker;

import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.stream.JsonReader;
import io.productify.client.Failure;
import io.productify.client.Http;
import io.productify.client.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/** The Docker Engine API of a manager. Every call has a time limit. */
public final class EngineApi implements Docker {

  private final URI host;
  private final Duration limit;

  /** The engine's own newest version: an older one drops the fields that it does not know. */
  private volatile String version = "";

  /** Opens no connection yet. The host is {@code unix:///path} or {@code tcp://name:port}. */
  public EngineApi(String host, Duration limit) {
    if (!host.matches("unix:///[\\w./-]+|tcp://[\\w.-]+:\\d{1,5}")) {
      throw new Failure("--docker must be unix:///PATH or tcp://HOST:PORT, was " + host);
    }
    this.host = URI.create(host);
    this.limit = limit;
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

  private <T> T call(String request, String body, Body<T> answer) {
    String head =
        request
            + " HTTP/1.0\r\nHost: docker\r\nContent-Type: application/json\r\nContent-Length: "
            + body.getBytes(StandardCharsets.UTF_8).length
            + "\r\n\r\n";
    try {
      return Http.overSocket(address(), head + body, limit, in -> answer.read(bodyOf(in)));
    } catch (ClosedChannelException e) {
      throw new DockerFailure(
          "Docker at " + host + " does not respond within " + limit.toSeconds() + " s");
    } catch (IOException
        | JsonParseException
        | IllegalStateException
        | IllegalArgumentException e) {
      throw new DockerFailure("Docker at " + host + " cannot be read", e);
    }
  }

  private SocketAddress address() {
    if (host.getScheme().equals("unix")) {
      return UnixDomainSocketAddress.of(host.getPath());
    }
    String[] address = host.getAuthority().split(":", 2);
    return new InetSocketAddress(address[0], Integer.parseInt(address[1]));
  }

  private static JsonReader bodyOf(InputStream answer) throws IOException {
    BufferedReader in = new BufferedReader(new InputStreamReader(answer, StandardCharsets.UTF_8));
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
