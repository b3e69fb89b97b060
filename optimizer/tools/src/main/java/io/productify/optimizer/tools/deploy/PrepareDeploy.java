package io.productify.optimizer.tools.deploy;

import io.productify.optimizer.adapters.nomad.NomadPolicies;
import io.productify.optimizer.tools.Tool;
import io.productify.optimizer.tools.options.TypedDuration;
import io.productify.optimizer.wiring.NomadWiring;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Command {@code prepare-deploy}: makes room for the rolling update of a Nomad job. */
@Command(
    name = "prepare-deploy",
    header = "Adds the replicas that a rolling update on Nomad takes out, and waits for them.",
    description = {
      "Run it before nomad job run -preserve-counts. Each scaled group gets its max_parallel on top of its highest count of"
          + " the last ten minutes, and the plugin removes no replica during --hold.",
      "It needs no optimizer, only NOMAD_ADDR and a NOMAD_TOKEN with read-job and scale-job.",
      "Exit code: 0; 1 if Nomad refuses, or the replicas are not healthy in time; 2 if an option is wrong."
    })
public final class PrepareDeploy extends Tool {

  private static final int LONGEST_HOLD_SECONDS = 7200;

  @Parameters(paramLabel = "JOB", description = "The ID of the job.")
  private @Nullable String job;

  @Option(
      names = "--namespace",
      paramLabel = "NAME",
      description = "Its namespace; default: NOMAD_NAMESPACE, else default.")
  private @Nullable String namespace;

  @Option(
      names = "--group",
      paramLabel = "NAME",
      description = "One task group; default: all that have a scaling block.")
  private @Nullable String group;

  @Option(
      names = "--hold",
      paramLabel = "TIME",
      converter = TypedDuration.Seconds.class,
      description = "Seconds for the added replicas to start and the deploy to begin.")
  private int holdSeconds = 600;

  private final Clock clock;

  public PrepareDeploy(Clock clock) {
    this.clock = clock;
  }

  @Override
  protected int run() {
    Duration hold =
        checked(() -> {
          requireWithin("--hold", holdSeconds, 1, LONGEST_HOLD_SECONDS);
          return Duration.ofSeconds(holdSeconds);
        });
    OptimizerConfig.NomadKeys keys = configuration().nomad();
    String space =
        Optional.ofNullable(namespace)
            .or(() -> keys.namespace().filter(name -> !name.equals("*")))
            .orElse("default");
    try (NomadPolicies nomad =
        checked(() -> new NomadPolicies(NomadWiring.access(keys), keys.region()))) {
      DeployRoom room = new DeployRoom(nomad, space, String.valueOf(job), clock);
      // The first deploy of a job runs the same pipeline.
      if (!named("Nomad: ", room::exists)) {
        warn("the namespace %s has no job %s, so nothing is added".formatted(space, job));
        return 0;
      }
      List<String> groups = group == null ? room.scaledGroups() : List.of(group);
      if (groups.isEmpty()) {
        warn("no group has an enabled scaling block, so nothing is added: name one in --group");
      }
      groups.forEach(name -> report(name, room.make(name, hold)));
      return 0;
    }
  }

  private void report(String name, DeployRoom.Room room) {
    print(
        "%s/%s: %d → %d replicas, of which an update takes out %d at a time%n"
            .formatted(job, name, room.before(), room.after(), room.takenOut()));
    if (room.missing() > 0) {
      warn(
          "the max of %s leaves no room for %d more: raise it, or deploy at a lower load"
              .formatted(name, room.missing()));
    }
  }
}
