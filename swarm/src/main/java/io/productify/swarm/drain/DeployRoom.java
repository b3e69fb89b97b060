package io.productify.swarm.drain;

import io.productify.client.Failure;
import io.productify.client.Json;
import io.productify.swarm.Time;
import io.productify.swarm.docker.Cluster;
import io.productify.swarm.docker.Docker;
import io.productify.swarm.docker.Service;
import io.productify.swarm.labels.Labels;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/**
 * The replicas that a rolling update takes out of a service, which are added before it because no
 * scale-up can follow. A label of the service tells the daemon until when to remove none.
 *
 * @param serving the replicas that must serve throughout the update
 * @param takenOut those that the update stops at a time
 * @param count the count with the room, within {@code max_replicas}
 */
public record DeployRoom(int serving, int takenOut, int count) {

  private static final Duration POLL = Duration.ofSeconds(1);

  /** Plans the room. That of an earlier run is not added again. */
  public static DeployRoom of(Service service, Instant now) {
    Labels labels = new Labels(service);
    if (!labels.enabled()) {
      throw new Failure(
          service.name() + " lacks swarmctl.enable=true, so nothing would remove added replicas");
    }
    if (service.rollout(now).isPresent()) {
      throw new Failure(service.name() + " has an unfinished update: see docker service ps");
    }
    Json update = service.spec().at("UpdateConfig");
    boolean stopsFirst = !update.text("Order").equals("start-first");
    int parallel = service.spec().has("UpdateConfig") ? (int) update.number("Parallelism") : 1;
    if (parallel == 0 && stopsFirst) {
      throw new Failure(
          "an update stops all replicas of %s at once: set its parallelism to at least 1"
              .formatted(service.name()));
    }
    int replicas = service.replicas();
    boolean again = isHeld(service, now) && note(service).number("count") == replicas;
    int serving = again ? (int) note(service).number("serving") : replicas;
    int takenOut = stopsFirst && serving > 0 ? parallel : 0;
    return new DeployRoom(
        serving, takenOut, Math.max(replicas, Math.min(labels.limits().max(), serving + takenOut)));
  }

  /** Tells whether a service is prepared for a deploy, so that its count may only rise. */
  public static boolean isHeld(Service service, Instant now) {
    return now.getEpochSecond() < note(service).number("until");
  }

  private static Json note(Service service) {
    return Json.parse(new Labels(service).get(Labels.DEPLOY_ROOM).orElse(""));
  }

  /** Returns the replicas for which the maximum leaves no room. */
  public int missing() {
    return Math.max(0, serving + takenOut - count);
  }

  /**
   * Raises the count, and waits until the replicas run.
   *
   * @param hold the time for which no replica is removed, and the longest wait
   */
  public void make(Service service, Duration hold, Docker docker, Time time) {
    Instant end = time.now().plus(hold);
    Json note = Json.of(Map.of("serving", serving, "count", count, "until", end.getEpochSecond()));
    docker.scale(service.withLabel("swarmctl." + Labels.DEPLOY_ROOM, note.toString()), count);
    for (Cluster now = docker.cluster(); now.running(service) < count; now = docker.cluster()) {
      if (time.now().isAfter(end)) {
        throw new Failure(
            "only %d of %d replicas of %s run after --hold: see docker service ps"
                .formatted(now.running(service), count, service.name()));
      }
      time.sleep(POLL);
    }
  }
}
