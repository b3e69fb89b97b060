package io.productify.e2e.stand;

import com.sun.security.auth.module.UnixSystem;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.ChildProcess;
import io.productify.e2e.process.FreePorts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * One process of a real Nomad on the loopback interface, which runs tasks with {@code raw_exec}.
 */
final class NomadProcess implements AutoCloseable {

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
        # A busy machine must not lose a node.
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

  private final int port = FreePorts.next();
  private final int rpcPort = FreePorts.next();
  private final boolean asRoot = new UnixSystem().getUid() == 0;
  private final ChildProcess process;

  NomadProcess(Scene scene, String name, String... arguments) {
    int firstPort = FreePorts.range();
    String configuration =
        CONFIGURATION.formatted(
            scene.path(name + "/data"),
            port,
            rpcPort,
            FreePorts.next(),
            firstPort,
            firstPort + FreePorts.RANGE - 1,
            FreePorts.next());
    List<String> command = new ArrayList<>(asRoot ? NAMESPACES : List.of());
    String file = scene.write(name + "/nomad.hcl", configuration).toString();
    command.addAll(List.of(scene.parts().nomad().toString(), "agent", "-config", file));
    command.addAll(List.of(arguments));
    this.process = scene.start(name, command, Map.of());
  }

  int port() {
    return port;
  }

  int rpcPort() {
    return rpcPort;
  }

  void awaitReady(String what, BooleanSupplier condition) {
    process.awaitReady(what, condition);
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
