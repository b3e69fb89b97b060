package io.productify.kubernetes.cluster;

import io.productify.client.Json;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tells a ReplicaSet which pods to remove first. Those get a cost below 0, which is the cost of all
 * others. A cost that something else has set stays.
 *
 * <p>The cost overrides the spreading of pods, and a quiet zone has the least busy ones. So the
 * last pod of a zone gets none while another zone has several. Pods without a zone go by node.
 */
record DeletionCosts(Api api) {

  private static final String COST = "controller.kubernetes.io/pod-deletion-cost";

  /** It repeats a cost that the controller has set. */
  private static final String OWN_COST = "productify.io/deletion-cost";

  private static final String ZONE = "topology.kubernetes.io/zone";

  /** A page of pods for each thread must fit into the heap. */
  private static final int PAGE = 50;

  /** Marks the first pods of an order, and takes earlier marks from the others. */
  void mark(Target target, Workload workload, List<String> order, int count) {
    String pods = "/api/v1/namespaces/" + target.namespace() + "/pods";
    String selector = api.get(workload.path() + "/scale").text("status/selector");
    Map<String, String> costs = new HashMap<>();
    Map<String, String> places = new HashMap<>();
    api.list("%s?limit=%d&labelSelector=%s".formatted(pods, PAGE, Api.encoded(selector)))
        .filter(pod -> !pod.has("metadata/deletionTimestamp"))
        .forEach(pod -> {
          String name = pod.text("metadata/name");
          places.put(
              name, pod.texts("metadata/labels").getOrDefault(ZONE, pod.text("spec/nodeName")));
          if (annotation(pod, COST).equals(annotation(pod, OWN_COST))) {
            costs.put(name, annotation(pod, COST));
          }
        });
    List<String> leaving = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      boolean allAlone = Set.copyOf(places.values()).size() == places.size();
      order.stream()
          .filter(pod -> costs.containsKey(pod) && !leaving.contains(pod))
          .filter(pod -> allAlone || Collections.frequency(places.values(), places.get(pod)) > 1)
          .findFirst()
          .ifPresent(leaving::add);
      leaving.forEach(places::remove);
    }
    costs.forEach((pod, before) -> {
      int rank = leaving.indexOf(pod);
      String cost = rank < 0 ? "" : Integer.toString(rank - leaving.size());
      if (!cost.equals(before)) {
        api.patch(pods + "/" + pod, patch(cost));
      }
    });
  }

  private static String annotation(Json pod, String key) {
    return pod.texts("metadata/annotations").getOrDefault(key, "");
  }

  /** Returns the patch that sets a cost, or removes it if it is empty. */
  private static Json patch(String cost) {
    Map<String, @Nullable String> annotations = new HashMap<>();
    List.of(COST, OWN_COST).forEach(key -> annotations.put(key, cost.isEmpty() ? null : cost));
    return Json.of(Map.of()).with("metadata/annotations", Json.of(annotations).tree());
  }
}
