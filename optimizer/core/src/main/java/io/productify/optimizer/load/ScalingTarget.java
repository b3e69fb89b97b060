package io.productify.optimizer.load;

import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.load.source.Orchestrator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A Nomad task to scale, its task group, and the application whose load it serves. Two targets are
 * equal if group, key and task are, so that stored state needs only these three.
 *
 * @param group Nomad task group; empty when unknown
 * @param app key of the application, see {@link Identity#key}
 * @param task Nomad task; empty for all tasks of the job or group
 * @param identity name, namespace, job and load of the application
 * @param refusalsApart whether its load is read without the refused requests, because a later stage
 *     judges them
 * @param placement where Nomad runs it. Group, key and task are then only its name, which may be
 *     older than its policy, and {@link #replicas} selects its series
 */
public record ScalingTarget(
    String group,
    String app,
    String task,
    Identity identity,
    boolean refusalsApart,
    Optional<Placement> placement) {

  /**
   * The task group of an application, as Nomad tells it.
   *
   * @param policyId that of its scaling policy; it differs between clusters, and after a purge
   * @param task the one whose series count; empty for all
   */
  public record Placement(
      String policyId, String namespace, String job, String group, String task) {

    /** Returns {@code NAMESPACE/JOB/GROUP}. */
    public String text() {
      return namespace + "/" + job + "/" + group;
    }

    /** Tells whether a policy states no other names than these. */
    public boolean fits(ScalingTarget stated) {
      return List.of("", namespace).contains(stated.identity.namespace())
          && List.of("", job).contains(stated.identity.job())
          && List.of("", group).contains(stated.group);
    }
  }

  /** Creates a target of which only its policy tells. */
  public ScalingTarget(
      String group, String app, String task, Identity identity, boolean refusalsApart) {
    this(group, app, task, identity, refusalsApart, Optional.empty());
  }

  /** Creates a target whose load has the refused requests too. */
  public ScalingTarget(String group, String app, String task, Identity identity) {
    this(group, app, task, identity, false);
  }

  /** Creates the target of an application that has only a name. */
  public ScalingTarget(String group, String app, String task) {
    this(group, app, task, Identity.named(app));
  }

  /** Returns a target whose task is named after the application where none is given. */
  public static ScalingTarget of(String group, String app, String task) {
    return of(group, Identity.named(app), task);
  }

  /**
   * Returns a target whose task is named after the application where none is given, unless its
   * policy names a job, or a load and a group: then all their tasks count.
   */
  public static ScalingTarget of(String group, Identity identity, String task) {
    boolean selected =
        !identity.job().isEmpty() || (identity.load().isPresent() && !group.isEmpty());
    return new ScalingTarget(
        group, identity.key(), task.isEmpty() && !selected ? identity.name() : task, identity);
  }

  public ScalingTarget at(Placement place) {
    return new ScalingTarget(group, app, task, identity, refusalsApart, Optional.of(place));
  }

  /**
   * Returns the target whose names select Nomad's series. These have the name of a job, which may
   * differ from the ID that Nomad tells, so a stated one wins.
   */
  public ScalingTarget replicas() {
    return placement
        .map(place ->
            new ScalingTarget(
                place.group,
                app,
                place.task,
                new Identity(
                    name(),
                    place.namespace,
                    identity.job().isEmpty() ? place.job : identity.job(),
                    identity.load(),
                    identity.matchers()),
                refusalsApart))
        .orElse(this);
  }

  /** Names it for a message: by its task group if Nomad has told that, and else by its key. */
  public String place() {
    return placement.map(Placement::text).orElse(app);
  }

  public boolean isCpu() {
    return identity.loadOrDefault().isCpu();
  }

  /**
   * Returns the target whose load is the CPU of these replicas; empty unless the names tell them
   * from all others. Of the matchers, only that of the cluster is about replicas too.
   */
  public Optional<ScalingTarget> cpuOn(Orchestrator orchestrator) {
    if (placement.isPresent()) {
      return replicas().cpuOn(orchestrator);
    }
    Identity ofCpu =
        new Identity(
            name(),
            identity.namespace(),
            identity.job(),
            Optional.of(NamedLoad.cpu(orchestrator)),
            identity.matchers().stream()
                .filter(matcher -> matcher.label().equals("cluster"))
                .map(LabelMatcher::unlessAbsent)
                .toList());
    return Optional.of(of(group, ofCpu, task))
        .filter(any ->
            !group.isEmpty() && (orchestrator == Orchestrator.SWARM || !identity.job().isEmpty()));
  }

  /** Returns the same application, with a further condition on its load. */
  public ScalingTarget where(LabelMatcher condition) {
    List<LabelMatcher> all =
        Stream.concat(identity.matchers().stream(), Stream.of(condition)).toList();
    return new ScalingTarget(
        group,
        app,
        task,
        new Identity(name(), identity.namespace(), identity.job(), identity.load(), all),
        refusalsApart,
        placement);
  }

  public ScalingTarget withRefusalsApart() {
    return new ScalingTarget(group, app, task, identity, true, placement);
  }

  /**
   * Returns the key of what is read of its load. Two groups may name one load, and only one of them
   * judge its refusals.
   */
  public String loadKey() {
    return refusalsApart || identity.load().isEmpty()
        ? seriesKey()
        : seriesKey() + " with refusals";
  }

  /**
   * Returns the key of what is known of its series. Unlike its own key, it changes with the
   * conditions that select them.
   */
  public String seriesKey() {
    if (placement.isEmpty()) {
      return app;
    }
    String scope =
        isCpu()
            ? replicas().identity.job() + " " + placement.get().text() + " " + placement.get().task
            : identity.namespace();
    return app + " " + scope + " " + LabelMatcher.text(identity.matchers());
  }

  /** Returns the name by which the configuration knows the application. */
  public String name() {
    return identity.name();
  }

  /**
   * Returns the key under which the size of a replica is kept beside group and task: empty for an
   * application that has only a name, which shares it with the others of that group and task.
   */
  public String sizeOwner() {
    return app.equals(name()) ? "" : app;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ScalingTarget target
        && group.equals(target.group)
        && app.equals(target.app)
        && task.equals(target.task);
  }

  @Override
  public int hashCode() {
    return Objects.hash(group, app, task);
  }
}
