package io.productify.e2e.stand;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.security.auth.module.UnixSystem;
import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.RealParts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.ChildProcess;
import io.productify.e2e.process.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A real Nomad, server and client in one process, that runs tasks with {@code raw_exec}. */
public final class NomadAgent implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();

  /**
   * As root, Nomad mounts file systems for its tasks. In namespaces of its own, these mounts and
   * all tasks end with it, even if it is killed.
   */
  private static final List<String> NAMESPACES =
      List.of("unshare", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc");

  private static final String CONFIGURATION =
      """
      data_dir             = "%s"
      bind_addr            = "127.0.0.1"
      log_level            = "INFO"
      disable_update_check = true

      ports {
        http = %d
        rpc  = %d
        serf = %d
      }

      server {
        # A busy machine must not lose its only node.
        heartbeat_grace = "10m"
      }

      client {
        network_interface = "lo"
        min_dynamic_port  = %d
        max_dynamic_port  = %d

        # The replicas mostly wait, so more of them fit than the machine has room for.
        cpu_total_compute = 100000
        memory_total_mb   = 100000

        options = {
          "driver.allowlist"     = "raw_exec"
          "fingerprint.denylist" = "consul,vault,env_aws,env_azure,env_digitalocean,env_gce"
        }
      }

      consul {
        # Nothing listens there.
        address          = "127.0.0.1:%d"
        auto_advertise   = false
        client_auto_join = false
        server_auto_join = false
      }

      telemetry {
        collection_interval = "5s"
      }
      """;

  private final Scene scene;
  private final int port = FreePorts.next();
  private final boolean asRoot = new UnixSystem().getUid() == 0;
  private final ChildProcess process;

  private NomadAgent(Scene scene) {
    this.scene = scene;
    int firstPort = FreePorts.range();
    String configuration =
        CONFIGURATION.formatted(
            scene.path("nomad/data"),
            port,
            FreePorts.next(),
            FreePorts.next(),
            firstPort,
            firstPort + FreePorts.RANGE - 1,
            FreePorts.next());
    List<String> command = new ArrayList<>(asRoot ? NAMESPACES : List.of());
    String file = scene.write("nomad/nomad.hcl", configuration).toString();
    command.addAll(List.of(scene.parts().nomad().toString(), "agent", "-dev", "-config", file));
    this.process = scene.start("nomad", command, Map.of());
  }

  /** Starts Nomad, and waits until its node takes work. */
  public static NomadAgent start(Scene scene) {
    NomadAgent nomad = scene.own(new NomadAgent(scene));
    nomad.process.awaitReady("had a node that is ready", nomad::hasNode);
    RealParts.ran("nomad", RealParts.version(scene.parts().nomad().toString(), "version"));
    return nomad;
  }

  private boolean hasNode() {
    return Http.answers(address() + "/v1/nodes")
        && get("/v1/nodes").path(0).path("Status").asText().equals("ready");
  }

  public int port() {
    return port;
  }

  public String address() {
    return "http://127.0.0.1:" + port;
  }

  /** Reads a path of the API. */
  public JsonNode get(String path) {
    try {
      return JSON.readTree(Http.get(address() + path));
    } catch (IOException e) {
      throw new UncheckedIOException("Nomad did not answer " + path, e);
    }
  }

  void post(String path, JsonNode body) {
    try {
      HttpResponse<String> answer = Http.postJson(address() + path, "anonymous", body.toString());
      if (answer.statusCode() != 200) {
        throw new IllegalStateException("Nomad refused " + path + ": " + answer.body());
      }
    } catch (IOException e) {
      throw new UncheckedIOException("Nomad did not answer " + path, e);
    }
  }

  /** Runs the command {@code nomad} with these arguments, and fails if it does. */
  public void command(String... arguments) {
    List<String> command = new ArrayList<>(List.of(scene.parts().nomad().toString()));
    command.addAll(List.of(arguments));
    Map<String, String> environment =
        Map.of(
            "NOMAD_ADDR", address(), "NOMAD_TOKEN", "", "NOMAD_NAMESPACE", "", "NOMAD_REGION", "");
    try (ChildProcess run = scene.start("nomad/command", command, environment)) {
      if (run.awaitExit().orElse(-1) != 0) {
        throw new IllegalStateException(command + " failed:\n" + run.log().tail(15));
      }
    }
  }

  /** Lets Nomad stop its tasks and remove their control groups, which takes longer than a kill. */
  @Override
  public void close() {
    if (asRoot) {
      process.children().forEach(ProcessHandle::destroy);
    } else {
      process.handle().destroy();
    }
    process.awaitExit();
    process.close();
  }
}
