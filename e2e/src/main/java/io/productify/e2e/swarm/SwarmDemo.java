package io.productify.e2e.swarm;

import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.FreePorts;
import io.productify.e2e.process.Launch;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Shows {@code swarmctl watch} on a real swarm, while load comes and goes: {@code make demo-swarm}.
 */
public final class SwarmDemo {

  private SwarmDemo() {}

  public static void main(String[] arguments) throws IOException, InterruptedException {
    try (Scene scene = new Scene(Parts.fromSystemProperties(), "demo-swarm")) {
      System.out.println(
          "starting three Docker engines, a service with 0.2 CPUs, and the optimizer ...");
      Swarm swarm = new Swarm(scene, 3);
      swarm.create(
          "shop",
          "--limit-cpu 0.2 -p mode=host,target=80 +enable=true +policy=quick +max_replicas=6");
      Launch watch =
          swarm.swarmctl(
              swarm.optimizer(Map.of()),
              "watch --interval 3 --port "
                  + FreePorts.next()
                  + " --cadvisor "
                  + swarm.cadvisors(3));
      ProcessBuilder builder = new ProcessBuilder(watch.command()).inheritIO();
      builder.environment().putAll(watch.environment());
      Process daemon = builder.start();
      Runtime.getRuntime().addShutdownHook(new Thread(daemon::destroy));
      scene.own(daemon::destroy);
      daemon.waitFor(8, TimeUnit.SECONDS);
      Load load = scene.own(new Load(() -> swarm.replicas("shop"), "/work", () -> 20));
      daemon.waitFor(25, TimeUnit.SECONDS);
      load.close();
      daemon.waitFor(27, TimeUnit.SECONDS);
    }
    System.out.println("The load came for 25 seconds. docs/swarm.md sets this up on your swarm.");
    System.exit(0);
  }
}
