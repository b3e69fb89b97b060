package io.productify.kubernetes.cluster;

import io.productify.client.Failure;
import io.productify.client.Json;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Watches HPAs and ScaledObjects, and writes their minimum. Thread-safe. */
final class PodAutoscalers {

  private final Api api;
  private final Cache<PodAutoscaler> hpas;
  private final Cache<PodAutoscaler> scaledObjects;

  PodAutoscalers(Cache.Source source) {
    api = new Api(source.client());
    hpas = cache(source, PodAutoscaler::ofHpa);
    scaledObjects = cache(source, PodAutoscaler::ofScaledObject);
  }

  private static Cache<PodAutoscaler> cache(
      Cache.Source source, Function<Json, PodAutoscaler> parser) {
    return new Cache<>(source, parser, PodAutoscaler::target, PodAutoscaler::settings)
        .inheriting(PodAutoscaler::after);
  }

  /** Returns the watches, which complete when they have ended for good. */
  List<CompletionStage<Void>> start() {
    return List.of(
        hpas.start(PodAutoscaler.HPAS),
        scaledObjects.startOnceServed(PodAutoscaler.SCALED_OBJECTS));
  }

  void onChange(Consumer<Target> changed) {
    hpas.onChange(one -> changed.accept(one.target()));
    scaledObjects.onChange(one -> changed.accept(one.target()));
  }

  List<PodAutoscaler> hpasOf(Target target) {
    return hpas.indexedBy(target);
  }

  /** A ScaledObject stands for the HPA that KEDA has made of it, and has its metrics. */
  List<PodAutoscaler> of(Target target) {
    List<PodAutoscaler> ofKeda = scaledObjects.indexedBy(target);
    List<PodAutoscaler> all = hpasOf(target);
    List<PodAutoscaler> ofCanary = target.canary().map(this::of).orElse(List.of());
    return Stream.concat(
            ofKeda.stream()
                .map(one ->
                    one.with(
                        all.stream()
                            .filter(one::owns)
                            .flatMap(hpa -> hpa.metrics().stream())
                            .toList())),
            all.stream().filter(hpa -> ofKeda.stream().noneMatch(one -> one.owns(hpa))))
        .map(one -> one.among(ofCanary))
        .sorted(Comparator.comparing(PodAutoscaler::toString))
        .toList();
  }

  /** A paused ScaledObject has no HPA that would tell of it. */
  Optional<String> unread(Target target) {
    return scaledObjects.unread().filter(any -> hpasOf(target).isEmpty());
  }

  Stream<Target> targets() {
    return Stream.concat(hpas.all().stream(), scaledObjects.all().stream())
        .map(PodAutoscaler::target);
  }

  void requireRightToPatch(PodAutoscaler scaler) {
    api.patch(scaler.reference().path() + "?dryRun=All", Json.of(Map.of()));
  }

  /**
   * A field that the controller owned would fail the next server-side apply, such as that of Helm
   * 4, with a conflict. So it gives up its fields at once.
   */
  static void patch(Api api, PodAutoscaler scaler, Json change) {
    String path = scaler.reference().path();
    Json written = api.patch(path, change.with("metadata/resourceVersion", scaler.version()));
    try {
      Managers.release(written).ifPresent(patch -> api.patch(path, patch));
    } catch (Failure e) {
      // The minimum stands. Another has written meanwhile, or the next write gives them up.
    }
  }
}
