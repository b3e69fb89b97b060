package io.productify.kubernetes.reconcile;

import io.productify.client.Failure;
import io.productify.client.Json;
import io.productify.kubernetes.cluster.ApiFailure;
import io.productify.kubernetes.cluster.Autoscaler;
import io.productify.kubernetes.cluster.Autoscaler.Author;
import io.productify.kubernetes.cluster.Cluster;
import io.productify.kubernetes.cluster.Minimum;
import io.productify.kubernetes.cluster.PodAutoscaler;
import io.productify.kubernetes.cluster.Reference;
import io.productify.kubernetes.cluster.Target;
import io.productify.kubernetes.cluster.Wishes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Keeps the objects around one workload as its labels and resources say: it makes and deletes the
 * resource of a label, and gives back a minimum that no resource assists any more. It needs no
 * finalizer, since all that it must undo is written on the objects. Thread-safe, with one thread
 * for a workload.
 */
final class Keeper {

  /** All workloads ask for their load in the same minute, so that they share one search. */
  private static final Duration LOAD_INTERVAL = Duration.ofMinutes(10);

  private final Controller.Setup setup;
  private final Cluster cluster;
  private final Map<Target, Long> askedInInterval = new ConcurrentHashMap<>();
  private final Map<Target, String> warned = new ConcurrentHashMap<>();
  private final Map<Target, Conflicts> conflicts = new ConcurrentHashMap<>();
  private final Map<Target, String> loadReasons = new ConcurrentHashMap<>();

  Keeper(Controller.Setup setup) {
    this.setup = setup;
    this.cluster = setup.cluster();
  }

  /** Returns the time until it must run again; nothing if only a change can give it work. */
  Optional<Duration> keep(Target target) {
    try {
      try {
        giveBack(target, isAssisted(target));
      } finally {
        keepResource(target);
      }
      warned.remove(target);
      conflicts.remove(target);
      return Optional.of(untilTheNextInterval()).filter(any -> askedInInterval.containsKey(target));
    } catch (RuntimeException failure) {
      Optional<Duration> retry =
          conflicts.computeIfAbsent(target, any -> new Conflicts(setup)).quietRetry(failure);
      if (retry.isEmpty()) {
        warn(target, Failure.explain(failure));
      }
      return retry.or(() -> Optional.of(setup.planner().interval()));
    }
  }

  private boolean isAssisted(Target target) {
    return !cluster.isCanary(target)
        && cluster.autoscalers(target).stream()
            .anyMatch(resource -> resource.assists() && cluster.rival(resource).isEmpty());
  }

  /**
   * Restores the user's minimum unless a resource assists. While one does, it keeps the record of
   * that minimum true.
   */
  void giveBack(Target target, boolean assisted) {
    for (PodAutoscaler scaler : cluster.podAutoscalers(target)) {
      Minimum minimum = scaler.minimum();
      if (scaler.owner().isEmpty() && assisted && minimum.needsRecord()) {
        Assistant.patching(scaler, () -> cluster.setMinimum(scaler, minimum.current()));
      } else if (scaler.owner().isEmpty() && !assisted && minimum.hasWrites()) {
        Assistant.patching(scaler, () -> cluster.restoreMinimum(scaler));
        if (minimum.isRaised()) {
          String text = "%s is %d again".formatted(minimum.field(), minimum.own());
          tell(scaler.reference(), new Cluster.Event(true, "MinimumRestored", text));
        }
      }
    }
  }

  /**
   * Returns why a resource has its load: no text if a person chose it, and nothing while that is
   * not known.
   */
  Optional<String> loadReason(Autoscaler resource) {
    return resource.author() == Author.LABEL
        ? Optional.ofNullable(loadReasons.get(resource.target()))
        : Optional.of("");
  }

  /** Returns those of a workload and its autoscaler. Users of Flagger set them on the canary. */
  private Stream<Wishes> wishes(Target target) {
    return Stream.concat(cluster.canaryOf(target).stream(), Stream.of(target))
        .flatMap(one ->
            Stream.concat(
                Stream.of(cluster.wishes(one)),
                cluster.podAutoscalers(one).stream().limit(1).map(PodAutoscaler::wishes)));
  }

  private void keepResource(Target target) {
    List<Autoscaler> resources = cluster.autoscalers(target);
    resources.stream().filter(one -> one.author() == Author.EDITOR).forEach(cluster::disown);
    List<Autoscaler> own = resources.stream().filter(one -> one.author() == Author.LABEL).toList();
    Optional<PodAutoscaler> scaler = cluster.podAutoscalers(target).stream().findFirst();
    if (scaler.flatMap(PodAutoscaler::owner).isPresent()) {
      // Its ScaledObject is about to be seen, or has just gone.
      return;
    }
    Optional<LabelledSpec> wanted =
        scaler
            .filter(any -> own.size() == resources.size() && !cluster.isCanary(target))
            .flatMap(one ->
                LabelledSpec.of(one, wishes(target).toList(), cluster.wishes(target.namespace())));
    Optional<String> unread = cluster.unread(target);
    if (unread.isPresent() && (wanted.isPresent() || !own.isEmpty())) {
      throw new Failure("not all labels are known, so nothing changes: " + unread.get());
    }
    Optional<Autoscaler> kept =
        wanted.flatMap(
            spec -> own.stream().filter(one -> one.name().equals(spec.name())).findAny());
    own.stream().filter(one -> !kept.equals(Optional.of(one))).forEach(cluster::delete);
    if (wanted.filter(LabelledSpec::searchesItsLoad).isEmpty()) {
      askedInInterval.remove(target);
    }
    wanted.ifPresentOrElse(spec -> apply(spec, kept), () -> loadReasons.remove(target));
  }

  private void apply(LabelledSpec wanted, Optional<Autoscaler> present) {
    Target target = wanted.scaler().target();
    requireFreeName(wanted.name(), target);
    ChosenLoad load = wanted.searchesItsLoad() ? load(target, present) : wanted.namedLoad();
    Json spec = wanted.with(load);
    if (!load.reason().isEmpty()) {
      loadReasons.put(target, load.reason());
    }
    if (present.isEmpty()) {
      cluster.create(wanted.name(), spec);
      setup.log().info(wanted.name() + ": made for the label " + Wishes.MODE);
    } else if (!present.get().spec().equals(spec)) {
      cluster.replaceSpec(present.get(), spec);
    }
  }

  /** It is a conflict that passes if the label of another workload is about to give the name up. */
  private void requireFreeName(Autoscaler.Name name, Target target) {
    Optional<Target> other = cluster.autoscaler(name).map(Autoscaler::target);
    if (other.isPresent() && !other.get().equals(target)) {
      throw new ApiFailure(
          409,
          "the name %s is taken by a resource for %s: delete that resource, or write one for %s"
              .formatted(name.name(), other.get(), target));
    }
  }

  /** A resource keeps its load while the optimizer cannot name one, and a new one waits. */
  private ChosenLoad load(Target target, Optional<Autoscaler> present) {
    Optional<ChosenLoad> known =
        present.map(one ->
            new ChosenLoad(one.spec().text("load/name"), one.spec().text("load/matchers"), ""));
    Long before = askedInInterval.put(target, interval());
    if (known.isPresent() && Long.valueOf(interval()).equals(before)) {
      return known.get();
    }
    try {
      Json found =
          setup
              .planner()
              .loadOf(
                  target,
                  known.map(ChosenLoad::name).orElse(""),
                  cluster.canaryOf(target),
                  cluster.links(target));
      return new ChosenLoad(found.text("load"), found.text("load_matchers"), found.text("reason"));
    } catch (NotReady cause) {
      return known.orElseThrow(
          () -> new Failure("its load is not known yet: " + Failure.explain(cause)));
    }
  }

  private long interval() {
    return setup.clock().millis() / LOAD_INTERVAL.toMillis();
  }

  private Duration untilTheNextInterval() {
    return LOAD_INTERVAL.minusMillis(setup.clock().millis() % LOAD_INTERVAL.toMillis());
  }

  private void warn(Target target, String text) {
    if (!text.equals(warned.put(target, text))) {
      Stream.concat(
              cluster.podAutoscalers(target).stream().map(PodAutoscaler::reference),
              cluster.autoscalers(target).stream().map(Autoscaler::reference))
          .findFirst()
          .ifPresentOrElse(
              about -> tell(about, new Cluster.Event(false, "NotApplied", text)),
              () -> setup.log().warn(target.namespace() + "/" + target.name(), text));
    }
  }

  private void tell(Reference about, Cluster.Event event) {
    Reporter.tell(setup, about, event);
  }
}
