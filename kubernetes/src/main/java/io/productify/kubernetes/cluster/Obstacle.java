package io.productify.kubernetes.cluster;

import io.productify.client.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The cause of pods that are ordered and do not become ready.
 *
 * @param reason as Kubernetes names it
 * @param waitsForNodeSince present if a node autoscaler may end it
 */
public record Obstacle(String reason, String message, Optional<Instant> waitsForNodeSince) {

  /** After this time the Cluster Autoscaler gives up a new node, by default. */
  private static final Duration NODE_PROVISION_TIME = Duration.ofMinutes(15);

  /** Tells whether the pods are not on their way. The wait for a new node is part of a start. */
  public boolean refusesOrder(Instant now) {
    return waitsForNodeSince
        .filter(since -> now.isBefore(since.plus(NODE_PROVISION_TIME)))
        .isEmpty();
  }

  /** Reads a workload's conditions or events, which name a full quota and a refused admission. */
  static Optional<Obstacle> ofFailedCreate(List<Json> reports) {
    return reports.stream()
        .filter(
            one -> one.text("reason").equals("FailedCreate") && !one.text("status").equals("False"))
        .max(Comparator.comparing(one -> one.text("lastTimestamp")))
        .flatMap(one -> of("FailedCreate", "a pod cannot be created: " + one.text("message")));
  }

  static Optional<Obstacle> ofPod(Json pod) {
    return Stream.of("initContainerStatuses", "containerStatuses")
        .flatMap(kind -> pod.list("status/" + kind).stream())
        .flatMap(container -> ofContainer(container).stream())
        .findFirst()
        .or(() ->
            pod.list("status/conditions").stream()
                .filter(condition -> condition.text("reason").equals("Unschedulable"))
                .findAny()
                .map(condition ->
                    new Obstacle(
                        "Unschedulable",
                        "a pod finds no node: " + condition.text("message"),
                        Optional.of(Instant.parse(pod.text("metadata/creationTimestamp"))))));
  }

  /** A kubelet alternates between an attempt and its back-off; both read the same here. */
  private static Optional<Obstacle> ofContainer(Json status) {
    String name = status.text("name");
    boolean crashedAgain =
        status.number("state/terminated/exitCode") != 0 && status.number("restartCount") > 0;
    String reason = crashedAgain ? "CrashLoopBackOff" : status.text("state/waiting/reason");
    return switch (reason) {
      case "", "ContainerCreating", "PodInitializing" -> Optional.empty();
      case "ErrImagePull", "ImagePullBackOff", "ErrImageNeverPull", "InvalidImageName" ->
          of(
              "ImagePullBackOff",
              "the image %s cannot be pulled: check its name and imagePullSecrets"
                  .formatted(status.text("image")));
      case "CrashLoopBackOff" ->
          of(
              reason,
              "the container %s keeps crashing: see kubectl logs --previous".formatted(name));
      default ->
          of(
              "CreateContainerError",
              "the container %s cannot start: %s"
                  .formatted(name, status.text("state/waiting/message")));
    };
  }

  private static Optional<Obstacle> of(String reason, String message) {
    return Optional.of(new Obstacle(reason, message, Optional.empty()));
  }
}
