package io.productify.kubernetes.cluster;

import io.productify.client.Json;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The minimum of an HPA or a ScaledObject. Each write saves the user's own one in an annotation,
 * and the written one in another. A field that differs from the written one is the user's again.
 *
 * @param field its name in the spec
 * @param current the minimum in force
 * @param typed the user's own; empty if the user has left the field out
 * @param written the last one that the controller has written, if its annotation is still there
 * @param applied that of the last {@code kubectl apply}; empty without one
 * @param manager the tool that has set the field last; empty if none is known
 */
public record Minimum(
    String field,
    int current,
    OptionalInt typed,
    OptionalInt written,
    String applied,
    String manager) {

  public static final String OWN = "productify.io/own-minimum";
  static final String LAST_WRITE = "productify.io/last-write";

  private static final String LEFT_OUT = "unset";

  static Minimum of(Json object, String field) {
    Map<String, String> annotations = object.texts("metadata/annotations");
    Json lastWrite = Json.parse(annotations.getOrDefault(LAST_WRITE, ""));
    String saved = annotations.getOrDefault(OWN, "");
    String applied = Managers.lastApplied(object).text("spec/" + field);
    String set = object.text("spec/" + field);
    List<Json> managers = Managers.ofOthers(object, "f:spec/f:" + field);
    // Applying the very minimum that was written changes no value, only the record of the tool.
    boolean appliedAgain =
        (applied.equals(set) && !applied.equals(lastWrite.text("applied")))
            || managers.stream().anyMatch(one -> one.text("operation").equals("Apply"));
    boolean standsIn =
        lastWrite.has("minimum")
            && lastWrite.text("minimum").equals(set)
            && !appliedAgain
            && (saved.equals(LEFT_OUT) || count(saved).isPresent());
    return new Minimum(
        field,
        count(set).orElse(0),
        count(standsIn ? saved : set),
        count(lastWrite.text("minimum")),
        applied,
        managers.stream().map(one -> one.text("manager")).findAny().orElse(""));
  }

  private static OptionalInt count(String text) {
    return text.matches("\\d{1,9}") ? OptionalInt.of(Integer.parseInt(text)) : OptionalInt.empty();
  }

  /** Returns the user's own minimum. Only a ScaledObject can be without one, and then has 0. */
  public int own() {
    return typed.orElse(0);
  }

  /** Tells whether the minimum in force is the controller's. */
  public boolean isRaised() {
    return current > own();
  }

  /** Returns the merge patch for a minimum. At the user's own one it leaves no trace. */
  Json patch(int count) {
    boolean raised = count > own();
    Map<String, @Nullable Object> annotations = new TreeMap<>();
    annotations.put(OWN, raised ? (typed.isPresent() ? Integer.toString(own()) : LEFT_OUT) : null);
    annotations.put(
        LAST_WRITE,
        raised
            ? Json.of(new TreeMap<>(Map.of("minimum", count, "applied", applied))).toString()
            : null);
    Map<String, @Nullable Object> spec = new TreeMap<>();
    spec.put(field, raised || typed.isPresent() ? (Object) Math.max(count, own()) : null);
    return Json.of(Map.of("metadata", Map.of("annotations", annotations), "spec", spec));
  }
}
