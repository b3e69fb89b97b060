package io.productify.kubernetes.cluster;

import io.productify.client.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The minimum of an HPA or a ScaledObject. The user's own is that of their annotation. Without one
 * it is the field, unless the controller may have written that value: tools copy the live field
 * into their manifests.
 *
 * @param field its name in the spec
 * @param set its value; empty if it is left out
 * @param lowest the lowest value that the object admits
 * @param declared the user's annotation; empty without one
 * @param recorded whether the object itself has the writes
 */
public record Minimum(
    String field,
    OptionalInt set,
    int lowest,
    int max,
    String declared,
    Optional<Writes> writes,
    boolean recorded,
    Setter setter) {
  public static final String DECLARED = "productify.io/min-replicas";

  /** The user's annotation, and those that the controller writes. */
  public static final List<String> ANNOTATIONS = List.of(DECLARED, Writes.OWN, Writes.LAST_WRITE);

  private static final String OF_AN_HPA = "minReplicas";
  private static final int DEFAULT_MAX_OF_KEDA = 100;

  /**
   * The other tool that has set the field.
   *
   * @param manager its name; empty if none is known
   * @param applied the minimum of the last {@code kubectl apply} on the client; empty without one
   * @param promotes whether Flagger sets it at each promotion
   */
  record Setter(String manager, String applied, boolean appliesOnTheServer, boolean promotes) {}

  /** An HPA may have 0 only with a metric that needs no pod. */
  static Minimum ofHpa(Json object) {
    boolean needsNoPod =
        object.list("spec/metrics").stream()
            .anyMatch(one -> one.text("type").matches("External|Object"));
    return of(object, OF_AN_HPA, needsNoPod ? 0 : 1, (int) object.number("spec/maxReplicas"));
  }

  /** KEDA wants a minimum above the idle count, and above 0 if all triggers need a pod. */
  static Minimum ofScaledObject(Json object) {
    List<Json> triggers = object.list("spec/triggers");
    boolean needsAPod =
        !triggers.isEmpty()
            && triggers.stream().allMatch(one -> one.text("type").matches("cpu|memory"));
    return of(
        object,
        "minReplicaCount",
        1 + (int) object.decimal("spec/idleReplicaCount").orElse(needsAPod ? 0 : -1),
        (int) object.decimal("spec/maxReplicaCount").orElse(DEFAULT_MAX_OF_KEDA));
  }

  private static Minimum of(Json object, String field, int lowest, int max) {
    Map<String, String> annotations = object.texts("metadata/annotations");
    List<Json> managers = Managers.ofOthers(object, "f:spec/f:" + field);
    boolean promoted = PodAutoscaler.Traits.isPrimary(object);
    // Flagger copies the user's field, and never an earlier write of the controller.
    Optional<Writes> writes = Writes.of(annotations).map(all -> promoted ? all.onlyTheLast() : all);
    return new Minimum(
        field,
        count(object.text("spec/" + field)),
        lowest,
        max,
        annotations.getOrDefault(DECLARED, "").strip(),
        writes,
        writes.isPresent(),
        new Setter(
            managers.stream().map(one -> one.text("manager")).findAny().orElse(""),
            Managers.lastApplied(object).text("spec/" + field),
            managers.stream().anyMatch(one -> one.text("operation").equals("Apply")),
            promoted));
  }

  /** A tool that replaces the object may keep the controller's value, and drop its annotations. */
  Minimum after(Minimum before) {
    return recorded || current() == before.own()
        ? this
        : new Minimum(
            field,
            set,
            lowest,
            max,
            declared,
            before.writes.filter(known -> known.include(current())),
            false,
            setter);
  }

  /**
   * Returns that of a primary, whose user has set theirs on the original. That only ever raises it,
   * since a Canary may give its primary a higher minimum. A lower one comes with a promotion.
   */
  Minimum copiedFrom(Minimum original) {
    String wanted =
        original.declared.isEmpty() && original.own() == current()
            ? Integer.toString(current())
            : original.declared;
    return declared.isEmpty() && count(wanted).orElse(Integer.MAX_VALUE) > own()
        ? new Minimum(field, set, lowest, max, wanted, writes, recorded, setter)
        : this;
  }

  static OptionalInt count(String text) {
    return text.matches("\\d{1,9}") ? OptionalInt.of(Integer.parseInt(text)) : OptionalInt.empty();
  }

  /** Returns the minimum in force. */
  public int current() {
    return set.orElse(0);
  }

  private OptionalInt typed() {
    return isDeclared()
        ? count(declared)
        : writes
            .filter(known -> known.include(current()))
            .map(known -> count(known.saved()))
            .orElse(set);
  }

  /** Tells whether the user's annotation has a count that the object admits. */
  public boolean isDeclared() {
    return count(declared).stream().anyMatch(count -> lowest <= count && count <= max);
  }

  /** Returns the user's own minimum. Only a ScaledObject can be without one, and then has 0. */
  public int own() {
    return typed().orElse(0);
  }

  /** Returns the raised minimum that the controller stands for, by its record. */
  public OptionalInt written() {
    return writes.map(Writes::last).orElse(OptionalInt.empty());
  }

  /** Tells whether the minimum in force is above the user's own. */
  public boolean isRaised() {
    return current() > own();
  }

  /** Tells whether the end of the mode has something to undo. */
  public boolean hasWrites() {
    return writes.isPresent();
  }

  /** Tells whether the annotations lack the user's own minimum, although it may be needed. */
  public boolean needsRecord() {
    return recorded ? !writes.orElseThrow().saved().equals(saved()) : isRaised();
  }

  /**
   * Tells whether another tool has set a raised value. Applying the written one changes only that
   * tool's record.
   */
  public boolean isRaisedByAnother() {
    return isRaised()
        && writes
            .filter(known ->
                !known.last().equals(set)
                    || setter.appliesOnTheServer
                    || (count(setter.applied).equals(set)
                        && !setter.applied.equals(known.applied())))
            .isPresent();
  }

  /** Returns the tool that has set the field last, for a sentence. */
  public String manager() {
    return setter.manager.isEmpty() ? "something" : setter.manager;
  }

  /** Returns the recipe against resets. */
  public String remedy() {
    if (setter.promotes) {
      return "Flagger copies your own at each promotion, so keep %s in your manifest, and let a policy in behavior.scaleDown limit how fast pods stop"
          .formatted(field);
    }
    if (lowest > 0 && !field.equals(OF_AN_HPA)) {
      return "KEDA refuses this ScaledObject without %s, so keep it, give the same minimum in the annotation %s, and let your tool ignore the field"
          .formatted(field, DECLARED);
    }
    return "leave %s out of the manifest, and give your own minimum in the annotation %s"
        .formatted(field, DECLARED);
  }

  private String saved() {
    return typed().isPresent() ? Integer.toString(own()) : Writes.LEFT_OUT;
  }

  /** Returns the merge patch for a minimum, which is at least the user's own. */
  Json patch(int count) {
    OptionalInt raised = count > own() ? OptionalInt.of(count) : OptionalInt.empty();
    Writes next =
        new Writes(
            saved(),
            raised,
            writes.map(Writes::lowest).orElse(0),
            writes.map(Writes::highest).orElse(0),
            setter.applied);
    return patch(
        raised.isPresent() ? raised : typed(), next.reaching(raised.orElse(0)).annotations());
  }

  private Json patch(OptionalInt value, Map<String, String> record) {
    Map<String, @Nullable Object> annotations = new TreeMap<>();
    List.of(Writes.OWN, Writes.LAST_WRITE).forEach(key -> annotations.put(key, record.get(key)));
    Map<String, @Nullable Object> spec = new TreeMap<>();
    spec.put(field, value.isPresent() ? (Object) value.getAsInt() : null);
    return Json.of(Map.of("metadata", Map.of("annotations", annotations), "spec", spec));
  }

  /** Returns the merge patch that gives the user's own minimum back, and leaves no trace. */
  Json restoration() {
    return patch(typed(), Map.of());
  }
}
