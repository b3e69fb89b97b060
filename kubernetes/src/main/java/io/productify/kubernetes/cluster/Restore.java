package io.productify.kubernetes.cluster;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.productify.client.Failure;
import io.productify.client.Json;
import io.productify.timeout.FixedTimeout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Gives all HPAs and ScaledObjects their users' minimums back. It needs only their annotations, and
 * no controller.
 */
public final class Restore {
  public static final String COMMAND = "productify-controller restore";

  private static final Duration STOP_LIMIT = FixedTimeout.ofSeconds(90);

  /** An HPA writes its status often, which makes a conflict. */
  private static final int ATTEMPTS = 10;

  private final Api api;
  private final Consumer<String> out;

  public Restore(KubernetesClient client, Consumer<String> out) {
    this.api = new Api(client);
    this.out = out;
  }

  /**
   * Scales the chart's controller to 0 and waits for its end, because it would raise the minimums
   * again.
   */
  public void stopController() {
    Reference own = WatchedCluster.ownDeployment(api);
    try {
      api.patch(own.path() + "/scale", Json.of(Map.of("spec", Map.of("replicas", 0))));
    } catch (ApiFailure refusal) {
      requireLogin(refusal);
      if (!refusal.isNotFound()) {
        throw refusal;
      }
      out.accept("the namespace %s has no %s".formatted(own.namespace(), own));
    }
    String pods =
        "/api/v1/namespaces/%s/pods?fieldSelector=%s&labelSelector=%s"
            .formatted(
                own.namespace(),
                Api.encoded("status.phase=Running"),
                Api.encoded("app.kubernetes.io/name=" + own.name()));
    long begin = System.nanoTime();
    while (!api.get(pods).list("items").isEmpty()) {
      if (System.nanoTime() - begin > STOP_LIMIT.toNanos()) {
        throw new Failure(
            "the pods of %s still run: delete them, and run this again".formatted(own));
      }
      LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
    }
  }

  /** Names each raised minimum. Fails at the end if one of them may have stayed. */
  public void run(boolean dryRun) {
    List<String> failures = new ArrayList<>();
    List<PodAutoscaler> all = new ArrayList<>();
    list(PodAutoscaler.HPAS, one -> all.add(PodAutoscaler.ofHpa(one))).ifPresent(failures::add);
    list(PodAutoscaler.SCALED_OBJECTS, one -> all.add(PodAutoscaler.ofScaledObject(one)))
        .ifPresent(failures::add);
    List<PodAutoscaler> written =
        all.stream()
            .filter(one -> one.owner().isEmpty() && one.minimum().hasWrites())
            .map(one -> one.among(all))
            .toList();
    int failed = 0;
    for (PodAutoscaler scaler : written) {
      try {
        if (!dryRun) {
          restore(scaler, all, ATTEMPTS);
        }
        if (scaler.minimum().current() != scaler.minimum().own()) {
          out.accept(change(scaler) + (dryRun ? " (dry run)" : ""));
        }
      } catch (Failure e) {
        failed++;
        out.accept(change(scaler) + " has failed: " + Failure.explain(e));
      }
    }
    if (failed > 0) {
      failures.add(failed + " of the minimums are not restored");
    }
    if (!failures.isEmpty()) {
      throw new Failure(
          String.join("; ", failures)
              + ": run this again as a user who may list and patch their objects");
    }
    if (written.stream().noneMatch(one -> one.minimum().isRaised())) {
      out.accept("no minimum is raised");
    }
  }

  private static String change(PodAutoscaler scaler) {
    Minimum minimum = scaler.minimum();
    return "%s in %s: %s %d -> %d"
        .formatted(
            scaler,
            scaler.reference().namespace(),
            minimum.field(),
            minimum.current(),
            minimum.own());
  }

  private void restore(PodAutoscaler scaler, List<PodAutoscaler> all, int attempts) {
    try {
      PodAutoscalers.patch(api, scaler, scaler.minimum().restoration());
    } catch (ApiFailure refusal) {
      if (refusal.isNotFound()) {
        return;
      }
      if (!refusal.isConflict() || attempts == 1) {
        throw refusal;
      }
      // The chart's role may list these objects, but not get one.
      for (Json again : api.get(scaler.reference().listPath()).list("items")) {
        PodAutoscaler newer =
            scaler.isScaledObject()
                ? PodAutoscaler.ofScaledObject(again)
                : PodAutoscaler.ofHpa(again);
        restore(newer.among(all), all, attempts - 1);
      }
    }
  }

  /** Passes on the objects of a kind, or says why not. One that is not installed has none. */
  private Optional<String> list(String kind, Consumer<Json> each) {
    try {
      api.list("/apis/" + kind + "?limit=200").forEach(each);
      return Optional.empty();
    } catch (ApiFailure refusal) {
      requireLogin(refusal);
      return Optional.of(kind + " cannot be listed (" + Failure.explain(refusal) + ")")
          .filter(any -> !refusal.isNotFound());
    }
  }

  private static void requireLogin(ApiFailure refusal) {
    if (refusal.isUnauthenticated()) {
      throw new Failure(
          "the cluster knows no user of this kubeconfig (%s). If it calls a program to log in, such as aws or gke-gcloud-auth-plugin, which the image lacks, run this from the release's archive productify-controller on a machine where kubectl works"
              .formatted(Failure.explain(refusal)));
    }
  }
}
