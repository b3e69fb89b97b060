package io.productify.swarm.optimizer;

import io.productify.swarm.docker.Service;
import io.productify.swarm.labels.Labels;
import java.util.Map;
import java.util.TreeMap;

/**
 * A row for the decision log that comes from no plan.
 *
 * @param kind hold, drain, rebalance, order or scale-in
 * @param subject the fields of a check that name a service, a node or a pool
 */
public record Event(String kind, Map<String, String> subject, int running, String text) {

  /** Returns an event of a node or a pool. They share the group {@code nodes}. */
  public static Event of(String kind, String name, String text) {
    String legal = name.replaceAll("[^A-Za-z0-9_.:@-]", "_");
    return new Event(kind, Map.of("group", "nodes", "metric_app_name", legal), 0, text);
  }

  static Event hold(Service service, Labels labels, int running, String why) {
    return new Event("hold", Optimizer.Question.subject(service, labels), running, why);
  }

  Map<String, String> check() {
    Map<String, String> check = new TreeMap<>(subject);
    check.putAll(Map.of("name", kind, "source", "swarm"));
    return check;
  }
}
