package io.productify.kubernetes.cluster;

import io.productify.client.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An HPA, or a ScaledObject of KEDA.
 *
 * @param version its {@code resourceVersion}
 * @param targetApiVersion the version by which it names its target
 * @param owner the name of the ScaledObject that has made this HPA
 */
public record PodAutoscaler(
    Reference reference,
    String version,
    Target target,
    String targetApiVersion,
    Minimum minimum,
    Optional<String> owner,
    Wishes wishes,
    List<HpaMetric> metrics,
    Traits traits) {

  /**
   * The marks of Flagger and KEDA on it.
   *
   * @param primary whether a Canary of Flagger has made it for the workload that serves
   * @param paused whether KEDA ignores its minimum
   */
  public record Traits(boolean primary, boolean paused, List<Trigger> queues) {
    static Traits of(Json object) {
      Map<String, String> annotations = object.texts("metadata/annotations");
      return new Traits(
          isPrimary(object),
          annotations.containsKey("autoscaling.keda.sh/paused-replicas")
              || !annotations
                  .getOrDefault("autoscaling.keda.sh/paused", "false")
                  .matches("(?i)false|f|0"),
          Trigger.of(object));
    }

    static boolean isPrimary(Json object) {
      return object.list("metadata/ownerReferences").stream()
          .anyMatch(one ->
              one.text("kind").equals("Canary")
                  && one.text("apiVersion").startsWith("flagger.app/"));
    }
  }

  static final String HPAS = "autoscaling/v2/horizontalpodautoscalers";
  static final String SCALED_OBJECTS = "keda.sh/v1alpha1/scaledobjects";

  private static final String SCALED_OBJECT = "ScaledObject";

  /** Flagger copies these when it makes a primary, and its copies do not follow the user's. */
  private static final List<String> COPIED =
      List.of(
          Wishes.MODE,
          Wishes.SERVICE_LEVEL,
          Wishes.LOAD,
          Wishes.MAX_WAIT,
          Wishes.PAUSE_SCALE_DOWN,
          Wishes.PAUSE_SCALE_UP,
          Minimum.DECLARED);

  public static PodAutoscaler ofHpa(Json given) {
    Json object = withoutCopies(given);
    return new PodAutoscaler(
        Reference.of("autoscaling/v2", "HorizontalPodAutoscaler", object),
        object.text("metadata/resourceVersion"),
        Target.of(object),
        object.text("spec/scaleTargetRef/apiVersion"),
        Minimum.ofHpa(object),
        object.list("metadata/ownerReferences").stream()
            .filter(one -> one.text("kind").equals(SCALED_OBJECT))
            .map(one -> one.text("name"))
            .findAny(),
        Wishes.of(object),
        HpaMetric.of(object),
        Traits.of(object));
  }

  public static PodAutoscaler ofScaledObject(Json given) {
    Json object =
        withDefault(
            withDefault(withoutCopies(given), "spec/scaleTargetRef/apiVersion", "apps/v1"),
            "spec/scaleTargetRef/kind",
            "Deployment");
    return new PodAutoscaler(
        Reference.of("keda.sh/v1alpha1", SCALED_OBJECT, object),
        object.text("metadata/resourceVersion"),
        Target.of(object),
        object.text("spec/scaleTargetRef/apiVersion"),
        Minimum.ofScaledObject(object),
        Optional.empty(),
        Wishes.of(object),
        List.of(),
        Traits.of(object));
  }

  private static Json withoutCopies(Json object) {
    return Traits.isPrimary(object) ? Managers.withoutThoseOfItsOwner(object, COPIED) : object;
  }

  private static Json withDefault(Json object, String path, String value) {
    return object.text(path).isEmpty() ? object.with(path, value) : object;
  }

  public boolean isScaledObject() {
    return reference.kind().equals(SCALED_OBJECT);
  }

  /** Tells whether KEDA is behind it, which may scale to zero. */
  public boolean isOfKeda() {
    return isScaledObject() || owner.isPresent();
  }

  boolean owns(PodAutoscaler hpa) {
    return isScaledObject() && hpa.owner.equals(Optional.of(reference.name()));
  }

  PodAutoscaler with(List<HpaMetric> others) {
    return new PodAutoscaler(
        reference, version, target, targetApiVersion, minimum, owner, wishes, others, traits);
  }

  /** Returns it with what an earlier version knew of its minimum. */
  PodAutoscaler after(PodAutoscaler before) {
    return reference.equals(before.reference) ? withMinimum(minimum.after(before.minimum)) : this;
  }

  /**
   * Returns it with the minimum of the user's autoscaler, if Flagger has made it of one of these.
   */
  PodAutoscaler among(List<PodAutoscaler> others) {
    return others.stream()
        .filter(any -> traits.primary())
        .filter(one -> one.target.primary().equals(target))
        .filter(one -> (one + Target.PRIMARY).equals(toString()))
        .findAny()
        .map(original -> withMinimum(minimum.copiedFrom(original.minimum)))
        .orElse(this);
  }

  private PodAutoscaler withMinimum(Minimum other) {
    return new PodAutoscaler(
        reference, version, target, targetApiVersion, other, owner, wishes, metrics, traits);
  }

  public int max() {
    return minimum.max();
  }

  /** Returns all that does not change with each evaluation of an HPA. */
  Object settings() {
    List<HpaMetric> targets = metrics.stream().map(HpaMetric::unread).toList();
    return List.of(reference, target, minimum, owner, wishes, targets, traits);
  }

  @Override
  public String toString() {
    return reference.toString();
  }
}
