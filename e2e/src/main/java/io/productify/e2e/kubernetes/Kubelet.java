package io.productify.e2e.kubernetes;

import io.productify.client.Failure;
import io.productify.client.Json;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Stands for the kubelet of one large node: a pod on it becomes ready after the seconds in its
 * annotation {@code start-seconds}. No container runs.
 */
final class Kubelet implements AutoCloseable {

  private static final String NODE =
      """
      metadata: {name: worker}
      status:
        capacity: &room {cpu: '1000', memory: 1000Gi, pods: '10000'}
        allocatable: *room
      """;
  private static final String READY =
      "{'status':{'phase':'Running','conditions':[{'type':'Ready','status':'True','lastTransitionTime':'%s'}]}}";

  private final Api api;
  private final Map<String, Instant> placed = new HashMap<>();
  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();

  Kubelet(Api api) {
    this.api = api;
    api.create("/api/v1/nodes", NODE);
    var _ = thread.scheduleWithFixedDelay(this::startPods, 0, 250, TimeUnit.MILLISECONDS);
  }

  private void startPods() {
    try {
      for (Json pod :
          api.get(
                  "/api/v1/pods?resourceVersion=0&fieldSelector=spec.nodeName%3Dworker,status.phase%3DPending")
              .list("items")) {
        Instant now = Instant.now();
        String seconds = pod.texts("metadata/annotations").getOrDefault("start-seconds", "0");
        if (!now.isBefore(
            placed
                .computeIfAbsent(pod.text("metadata/uid"), uid -> now)
                .plusSeconds(Long.parseLong(seconds)))) {
          api.patch(
              "/api/v1/namespaces/%s/pods/%s/status"
                  .formatted(pod.text("metadata/namespace"), pod.text("metadata/name")),
              READY.formatted(now.truncatedTo(ChronoUnit.SECONDS)));
        }
      }
    } catch (Failure e) {
      // A pod was deleted meanwhile. The next round has the others.
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
