package io.productify.kubernetes.reconcile;

import io.productify.client.PlainText;
import io.productify.kubernetes.cluster.Autoscaler;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A stop of scaling, mostly by the order of an annotation.
 *
 * @param replicas the count to keep; empty to leave the count alone
 * @param reason that of the condition {@code Ready}
 */
record Pause(OptionalInt replicas, String reason, String message) {

  private static final String PAUSED = "productify.io/paused";
  private static final String PAUSED_REPLICAS = "productify.io/paused-replicas";

  /** The highest count of the resource's schema, which cannot check annotations. */
  private static final int MAX_REPLICAS = 10_000;

  /** Returns the pause of a resource, or fails with {@link NotReady} if it cannot be read. */
  static Optional<Pause> of(Autoscaler resource) {
    resource.pauses().forEach(Pause::check);
    String count = resource.pauses().get(PAUSED_REPLICAS);
    return count == null
        ? Optional.of(annotated(OptionalInt.empty()))
            .filter(any -> Boolean.parseBoolean(resource.pauses().get(PAUSED)))
        : Optional.of(annotated(OptionalInt.of(Integer.parseInt(count))));
  }

  private static void check(String key, String value) {
    boolean valid =
        switch (key) {
          case PAUSED -> value.matches("(?i)true|false");
          case PAUSED_REPLICAS ->
              value.matches("\\d{1,5}") && Integer.parseInt(value) <= MAX_REPLICAS;
          default -> false;
        };
    if (!valid) {
      throw new NotReady(
          NotReady.Reason.INVALID_ANNOTATION,
          "%s=%s cannot be read, so the count stays: set %s to true or false, or %s to a count from 0 to %d"
              .formatted(
                  key, PlainText.shortened(value, 40), PAUSED, PAUSED_REPLICAS, MAX_REPLICAS));
    }
  }

  private static Pause annotated(OptionalInt replicas) {
    return new Pause(
        replicas,
        "Paused",
        replicas.isPresent()
            ? "the annotation %s keeps the count at %d"
                .formatted(PAUSED_REPLICAS, replicas.getAsInt())
            : "the annotation " + PAUSED + " leaves the count alone");
  }
}
