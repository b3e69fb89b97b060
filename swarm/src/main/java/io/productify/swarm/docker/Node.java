package io.productify.swarm.docker;

import io.productify.client.Json;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A node as it was read.
 *
 * @param state ready, down, unknown or disconnected
 * @param facts the values that constraints ask for, by their key
 * @param plugins those of its engine, each as {@code TYPE/NAME}
 */
public record Node(
    String id,
    long version,
    Json spec,
    String state,
    Instant joinedAt,
    Resources size,
    Map<String, String> facts,
    Set<String> plugins) {

  public static Node of(Json json) {
    Map<String, String> facts = new HashMap<>();
    facts.put("node.id", json.text("ID"));
    facts.put("node.ip", json.text("Status/Addr"));
    facts.put("node.hostname", json.text("Description/Hostname"));
    facts.put("node.role", json.text("Spec/Role"));
    facts.put("node.platform.os", json.text("Description/Platform/OS"));
    facts.put("node.platform.arch", json.text("Description/Platform/Architecture"));

    json.texts("Description/Engine/Labels")
        .forEach((key, value) -> facts.put("engine.labels." + key, value));
    return new Node(
            json.text("ID"),
            json.number("Version/Index"),
            json.at("Spec"),
            json.text("Status/State"),
            Instant.parse(json.text("CreatedAt")),
            Resources.of(json.at("Description/Resources")),
            facts,
            json.list("Description/Engine/Plugins").stream()
                .map(plugin -> plugin(plugin.text("Type"), plugin.text("Name")))
                .collect(Collectors.toSet()))
        .withSpec(json.at("Spec"));
  }

  static String plugin(String type, String name) {
    return type + "/" + name.replaceFirst(":latest$", "");
  }

  private Node withSpec(Json other) {
    Map<String, String> all = new HashMap<>(facts);
    all.keySet().removeIf(key -> key.startsWith("node.labels."));
    other.texts("Labels").forEach((key, value) -> all.put("node.labels." + key, value));
    return new Node(id, version, other, state, joinedAt, size, all, plugins);
  }

  public String name() {
    return facts.getOrDefault("node.hostname", id);
  }

  public boolean isManager() {
    return spec.text("Role").equals("manager");
  }

  public boolean isReady() {
    return state.equals("ready");
  }

  /** Returns active, pause or drain. */
  public String availability() {
    return spec.text("Availability");
  }

  public boolean isDrained() {
    return availability().equals("drain");
  }

  public boolean takesTasks() {
    return isReady() && availability().equals("active");
  }

  /** Returns a label that a manager has set; empty if there is none. */
  public String label(String key) {
    return facts.getOrDefault("node.labels." + key, "");
  }

  /** Returns a label that a manager has set, else the one of the node's own engine. */
  public String anyLabel(String key) {
    return label(key).isEmpty() ? facts.getOrDefault("engine.labels." + key, "") : label(key);
  }

  /** Returns the labels of its engine, and above them those that a manager has set. */
  public Map<String, String> labels() {
    Map<String, String> labels = new TreeMap<>();
    facts.forEach((key, value) -> {
      if (key.startsWith("engine.labels.")) {
        labels.put(key.substring("engine.labels.".length()), value);
      }
    });
    labels.putAll(spec.texts("Labels"));
    return labels;
  }

  public Node withAvailability(String availability) {
    return withSpec(spec.with("Availability", availability));
  }

  /** Returns the node with a label; an empty value removes it. */
  public Node withLabel(String key, CharSequence value) {
    Map<String, String> labels = spec.texts("Labels");
    labels.compute(key, (same, old) -> value.isEmpty() ? null : value.toString());
    return withSpec(spec.with("Labels", labels));
  }
}
