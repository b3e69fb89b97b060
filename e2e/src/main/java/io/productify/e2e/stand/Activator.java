package io.productify.e2e.stand;

import io.productify.e2e.parts.HclText;
import io.productify.e2e.parts.RealParts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.process.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The shipped recipe for scaling to zero: the activator's job with the installed Caddy, before a
 * job of the stand's service with the shipped policy. Both are in the default namespace.
 *
 * @param job begins without a replica; its load is {@code caddy:NAME}
 * @param address where Caddy takes its requests
 */
public record Activator(Job job, String address) {

  private static final JobFile.Replica REPLICA =
      new JobFile.Replica(400, Duration.ofSeconds(3), Duration.ofSeconds(1), 100);

  /**
   * Runs both jobs, and waits until Caddy runs.
   *
   * @param name of letters alone
   * @param idleTime at least 10 s; it is also the range of the check's query
   */
  public static Activator start(NomadStand stand, String name, Duration idleTime) {
    NomadAgent nomad = stand.nomad();
    Scene scene = nomad.scene();
    int port = FreePorts.next();
    String caddy = scene.parts().installed("caddy").toString();
    String proxy =
        shipped(scene, "activator", name)
            .setText("driver", "raw_exec")
            .setText("command", caddy)
            .set("static", Integer.toString(port))
            .setText("mode", "host")
            .replace(":8081", ":" + FreePorts.next())
            .replace("auto_https off", "auto_https off\ndefault_bind 127.0.0.1")
            .replace("servers :", "servers 127.0.0.1:")
            .replace("lb_try_duration 2m", "lb_try_duration " + Await.LIMIT.toSeconds() + "s")
            .text()
            .replaceAll("(?m)^ *(image|ports) +=.*\n", "");
    nomad.command("job", "run", "-detach", scene.write(name + "-activator.hcl", proxy).toString());
    Await.until(
        "the activator of " + name,
        () ->
            nomad
                    .get("/v1/job/%s-activator/scale".formatted(name))
                    .at("/TaskGroups/caddy/Running")
                    .asInt()
                == 1);
    RealParts.ran("caddy", caddy, "version");
    Await.until("Caddy's port", () -> listens(port));

    String idle = idleTime.toSeconds() + "s";
    String job =
        shipped(scene, "scale-from-zero", name)
            .setText("idle_time", idle)
            .replace("[1m]", "[" + idle + "]")
            .text();
    String scaling = job.substring(job.indexOf("    scaling {"), job.indexOf("    network {"));
    return new Activator(
        stand.run(JobFile.of(name, 0, REPLICA, scaling)),
        "http://127.0.0.1:%d/%s".formatted(port, name));
  }

  /** Sends no request, which would start a replica. */
  private static boolean listens(int port) {
    try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private static HclText shipped(Scene scene, String file, String name) {
    return HclText.read(scene.parts().policies().resolve("jobs/" + file + ".nomad.hcl"))
        .replace("reports", name);
  }

  /** Waits until the last replica has stopped. */
  public void awaitZero() {
    Await.until("no replica", () -> job.count() == 0 && job.running() == 0);
  }

  /** Waits for that, sends one request a second, and returns their answers. */
  public List<Answer> wakeUp(int requests) {
    awaitZero();
    Instant begin = Instant.now();
    return Client.start(
            address,
            IntStream.range(0, requests).mapToObj(begin::plusSeconds).iterator(),
            new Client.Patience(Await.LIMIT, 0),
            () -> "")
        .allAnswers();
  }
}
