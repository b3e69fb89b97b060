package io.productify.swarm.docker;

import io.productify.swarm.Json;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/**
 * A node as it was read.
 *
 * @param state ready, down, unknown or disconnected
 * @param facts the values that constraints ask for, by their key
 */
public record Node(
    String id,
    long version,
    Json spec,
    String state,
    Instant joinedAt,
    Resources size,
    Map<String, String> facts) {

  public static Node of(Json json) {
    Map<String, String> facts = new HashMap<>();
    facts.put("node.id", json.text("ID"));
    facts.put("node.ip", json.text("Status/Addr"));
    facts.put("node.hostname", json.text("Description/Hostname"));
    facts.put("node.role", json.text("Spec/Role"));
    facts.put("node.platform.os", json.text("Description/Platform/OS"));
    facts.put("node.platform.arch", json.text("Description/Platform/Architecture"));
    json.texts("Spec/Labels").forEach((key, value) -> facts.put("node.labels." + key, value));
    json.texts("Description/Engine/Labels")
        .forEach((key, value) -> facts.put("engine.labels." + key, value));
    return new Node(
        json.text("ID"),
        json.number("Version/Index"),
        json.at("Spec"),
        json.text("Status/State"),
        Instant.parse(json.text("CreatedAt")),
        Resources.of(json.at("Description/Resources")),
        facts);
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

  /** Returns the specification with a label; an empty value removes it. */
  public Json withLabel(String key, CharSequence value) {
    Map<String, String> labels = spec.texts("Labels");
    labels.compute(key, (same, old) -> value.isEmpty() ? null : value.toString());
    return spec.with("Labels", labels);
  }
}
