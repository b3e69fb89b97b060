package io.productify.e2e.scenario;

import io.productify.e2e.process.Await;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The part of the EC2 Auto Scaling API that the agent's target {@code aws-asg} uses, for one group
 * of machines. New machines run at once.
 *
 * <p>Head and body of an answer leave in one write, which the JDK's server cannot do. The agent's
 * AWS client may close its connection as soon as it has the head. It then takes an order for
 * failed, starts no cooldown, and orders again.
 */
final class AutoscalingGroup implements AutoCloseable {
  private static final Pattern CONTENT_LENGTH = Pattern.compile("(?i)content-length: (\\d+)");
  private static final int PATIENCE_MILLIS = (int) Await.LIMIT.toMillis();

  private final String name;
  private final ServerSocket server;
  private final List<Integer> orders = new CopyOnWriteArrayList<>();
  private volatile int machines;

  /** Serves a group of this size on a free port of the loopback interface. */
  AutoscalingGroup(String name, int machines) {
    this.name = name;
    this.machines = machines;
    try {
      server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Thread thread = new Thread(this::serve, "autoscaling-group");
    thread.setDaemon(true);
    thread.start();
  }

  /** Returns the environment variables with which an AWS client uses this API. */
  Map<String, String> environment() {
    return Map.of(
        "AWS_ENDPOINT_URL", "http://127.0.0.1:" + server.getLocalPort(),
        "AWS_REGION", "eu-central-1",
        "AWS_ACCESS_KEY_ID", "nobody",
        "AWS_SECRET_ACCESS_KEY", "nothing",
        "AWS_EC2_METADATA_DISABLED", "true");
  }

  /** Returns the sizes that were ordered, oldest first. */
  List<Integer> orders() {
    return List.copyOf(orders);
  }

  private void serve() {
    while (!server.isClosed()) {
      try (Socket client = server.accept()) {
        client.setSoTimeout(PATIENCE_MILLIS);
        String body = answer(formOf(client));
        String head = "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: " + body.length();
        client.getOutputStream().write((head + "\r\n\r\n" + body).getBytes(StandardCharsets.UTF_8));
      } catch (IOException e) {
        // The server is closed, or a client has left without a request.
      }
    }
  }

  private static String formOf(Socket client) throws IOException {
    InputStream in = new BufferedInputStream(client.getInputStream());
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      int next = in.read();
      if (next < 0) {
        throw new EOFException();
      }
      head.append((char) next);
    }
    Matcher length = CONTENT_LENGTH.matcher(head);
    int bytes = length.find() ? Integer.parseInt(length.group(1)) : 0;
    return new String(in.readNBytes(bytes), StandardCharsets.UTF_8);
  }

  private String answer(String form) {
    Map<String, String> asked =
        Arrays.stream(form.split("&"))
            .map(pair -> pair.split("=", 2))
            .collect(
                Collectors.toMap(
                    pair -> pair[0], pair -> URLDecoder.decode(pair[1], StandardCharsets.UTF_8)));
    String action = asked.getOrDefault("Action", "");
    String result =
        switch (action) {
          case "DescribeAutoScalingGroups" -> described();
          case "DescribeScalingActivities" -> "<Activities/>";
          case "DescribeInstanceRefreshes" -> "<InstanceRefreshes/>";
          case "UpdateAutoScalingGroup" -> ordered(Integer.parseInt(asked.get("DesiredCapacity")));
          default -> throw new IllegalStateException("not served here: " + action);
        };
    return "<%1$sResponse><%1$sResult>%2$s</%1$sResult></%1$sResponse>".formatted(action, result);
  }

  private String ordered(int wanted) {
    orders.add(wanted);
    machines = wanted;
    return "";
  }

  private String described() {
    String instances =
        IntStream.range(0, machines)
            .mapToObj("<member><InstanceId>i-%d</InstanceId></member>"::formatted)
            .collect(Collectors.joining());
    return """
    <AutoScalingGroups><member>
      <AutoScalingGroupName>%s</AutoScalingGroupName>
      <DesiredCapacity>%d</DesiredCapacity>
      <AvailabilityZones><member>eu-central-1a</member></AvailabilityZones>
      <Instances>%s</Instances>
    </member></AutoScalingGroups>
    """
        .formatted(name, machines, instances);
  }

  @Override
  public void close() {
    try {
      server.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
