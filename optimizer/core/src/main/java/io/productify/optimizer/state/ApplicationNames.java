package io.productify.optimizer.state;

import io.productify.optimizer.load.BoundedMap;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.ScalingTarget.Placement;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.state.StateRecord.Name;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Lets an application on Nomad keep its group, key and task through the edits of its policy. Its
 * first request gives it the ones that the policy states, unless another job has them. From then on
 * it is found by its policy, or after a purge by its task group. Thread-safe.
 */
public final class ApplicationNames {

  private final StateStore store;
  private final Predicate<ScalingTarget> hasState;
  private final Map<Object, Name> names;
  private final Map<String, List<Name>> byLoad = new HashMap<>();

  /** Given while the store was silent, so a stored name replaces them. */
  private final Set<Object> provisional = new HashSet<>();

  ApplicationNames(int capacity, StateStore store, Predicate<ScalingTarget> hasState) {
    this.store = store;
    this.hasState = hasState;
    this.names = BoundedMap.keepingIdleEntries(capacity, this::unlist);
  }

  /** Returns the application of a request for a plan, and remembers it. Never fails. */
  public CompletionStage<ScalingTarget> assign(ScalingTarget stated, String check, Instant now) {
    Optional<Name> asked = asked(stated, check);
    if (asked.isEmpty()) {
      return CompletableFuture.completedStage(unplaced(stated, check));
    }
    return unchanged(asked.get())
        .<CompletionStage<Name>>map(CompletableFuture::completedStage)
        .orElseGet(() ->
            store
                .loadNames(asked.get().load(), this::restore)
                .thenApply(answered -> assign(asked.get(), stated, answered, now)))
        .thenApply(name -> named(stated, name));
  }

  /** Returns the application of a dry run or an event, and changes nothing. */
  public ScalingTarget find(ScalingTarget stated, String check) {
    return asked(stated, check)
        .map(asked -> named(stated, known(asked).orElseGet(() -> unused(asked, stated))))
        .orElseGet(() -> unplaced(stated, check));
  }

  /** Does the same for a policy with a mistake, which may be in the name of its load. */
  public ScalingTarget findRefused(ScalingTarget stated, String check) {
    return asked(stated, check)
        .flatMap(asked -> known(asked).or(() -> ofAnyLoad(asked)))
        .map(name -> named(stated, name))
        .orElseGet(() -> find(stated, check));
  }

  /**
   * Returns the application of a removed check; empty if a later version of that has taken over.
   */
  public Optional<ScalingTarget> findRemoved(ScalingTarget stated, String check) {
    boolean replaced =
        asked(stated, check)
            .filter(asked ->
                known(asked).filter(name -> !name.check().equals(asked.check())).isPresent())
            .isPresent();
    return replaced ? Optional.empty() : Optional.of(find(stated, check));
  }

  private static Optional<Name> asked(ScalingTarget stated, String check) {
    Identity identity = stated.identity();
    return stated
        .placement()
        .map(place ->
            new Name(
                stated,
                identity.loadDigest(),
                new Name.Check(place, check, identity.matchersDigest(), text(stated)),
                "",
                false));
  }

  private static String text(ScalingTarget target) {
    return target.group() + "/" + target.app();
  }

  private synchronized List<Name> ofLoad(String load) {
    return List.copyOf(byLoad.getOrDefault(load, List.of()));
  }

  private synchronized Optional<Name> unchanged(Name asked) {
    return ofLoad(asked.load()).stream()
        .filter(name -> name.check().equals(asked.check()) && !provisional.contains(name.key()))
        .findAny()
        .map(name -> names.get(name.key()));
  }

  private Optional<Name> known(Name asked) {
    List<Name> all = ofLoad(asked.load());
    return Stream.concat(
            all.stream().filter(name -> name.check().isVersionOf(asked.check())),
            all.stream().filter(name -> name.check().readsLike(asked.check())))
        .findFirst();
  }

  private synchronized Optional<Name> ofAnyLoad(Name asked) {
    return List.copyOf(names.values()).reversed().stream()
        .filter(name -> name.check().isVersionOf(asked.check()))
        .findFirst();
  }

  private synchronized Name assign(Name asked, ScalingTarget stated, boolean sure, Instant now) {
    Optional<Name> known = known(asked);
    Name next = known.map(name -> name.after(asked)).orElseGet(() -> unused(asked, stated));
    put(next, sure, now);
    // A purged policy never returns. So this one was only displaced, by an equal job of another
    // cluster.
    known
        .filter(name ->
            !name.formerPolicy().isEmpty()
                && name.formerPolicy().equals(asked.check().place().policyId()))
        .map(other -> new Name(stated, other.load(), other.check(), "", other.namespaced()))
        .ifPresent(other -> put(unused(other, stated), sure, now));
    return next;
  }

  private void put(Name name, boolean sure, Instant now) {
    put(name);
    if (sure) {
      store.save(name, now);
    } else {
      provisional.add(name.key());
    }
  }

  private void put(Name name) {
    remove(name);
    names.put(name.key(), name);
    byLoad.computeIfAbsent(name.load(), _ -> new ArrayList<>()).add(name);
  }

  private void remove(Name name) {
    Optional.ofNullable(names.remove(name.key())).ifPresent(this::unlist);
  }

  private void unlist(Name name) {
    provisional.remove(name.key());
    byLoad.computeIfPresent(
        name.load(), (_, all) -> all.remove(name) && all.isEmpty() ? null : all);
  }

  /** Returns the stated name or, if that is in use, one with the job. */
  private synchronized Name unused(Name asked, ScalingTarget stated) {
    if (!names.containsKey(asked.key())) {
      return asked;
    }
    String owner = asked.check().place().policyId() + "/" + asked.check().name();
    String key = stated.replicas().where(new LabelMatcher("policy", "=", owner)).identity().key();
    return new Name(
        new ScalingTarget(stated.group(), key, stated.task()),
        asked.load(),
        asked.check(),
        "",
        asked.namespaced());
  }

  /**
   * Without Nomad a check is found by what it has stated before. One that nothing is known of may
   * also have been edited meanwhile.
   */
  private ScalingTarget unplaced(ScalingTarget stated, String check) {
    if (isEmpty()) {
      return stated;
    }
    Identity identity = stated.identity();
    String matchers = identity.matchersDigest();
    List<Name> alike =
        ofLoad(identity.loadDigest()).stream()
            .filter(name ->
                name.check().name().equals(check) && name.check().matchers().equals(matchers))
            .toList();
    List<Name> same =
        alike.stream().filter(name -> name.check().stated().equals(text(stated))).toList();
    List<Name> found =
        same.isEmpty() && !alike.isEmpty() && !hasState.test(stated)
            ? alike.stream().filter(name -> name.check().place().fits(stated)).toList()
            : same;
    return found.size() == 1
        ? named(stated.at(found.getFirst().check().place()), found.getFirst())
        : stated;
  }

  private synchronized boolean isEmpty() {
    return names.isEmpty();
  }

  /**
   * The label {@code namespace} of a load need not be Nomad's. So that narrows it only once a plan
   * has read it so, for this job or for one of another namespace. Of two such jobs, the later one
   * tries that first.
   */
  private ScalingTarget named(ScalingTarget stated, Name name) {
    Placement place = name.check().place();
    boolean later = !text(name.target()).equals(name.check().stated());
    boolean narrowed =
        name.namespaced()
            || ofLoad(name.load()).stream()
                .filter(other -> later || other.namespaced())
                .map(Name::check)
                .anyMatch(other ->
                    other.matchers().equals(name.check().matchers())
                        && !other.place().namespace().equals(place.namespace()));
    Identity own = stated.identity();
    String namespace = own.namespace().isEmpty() && narrowed ? place.namespace() : own.namespace();
    return new ScalingTarget(
        name.target().group(),
        name.target().app(),
        name.target().task(),
        new Identity(own.name(), namespace, own.job(), own.load(), own.matchers()),
        stated.refusalsApart(),
        stated.placement());
  }

  /** Notes that a plan has read the load of an application. */
  synchronized void planned(ScalingTarget target, Instant now) {
    Name name = names.get(Name.keyOf(target));
    if (name != null && !name.namespaced() && !target.identity().namespace().isEmpty()) {
      put(
          new Name(name.target(), name.load(), name.check(), name.formerPolicy(), true),
          !provisional.contains(name.key()),
          now);
    }
  }

  /** Reads the names that other instances have given. Never fails. */
  public CompletionStage<Boolean> loadAll() {
    return store.loadNames("", this::restore);
  }

  /** Adds its task group to an application that is known only by its key. */
  public synchronized ScalingTarget placed(ScalingTarget target) {
    Name name = names.get(Name.keyOf(target));
    return name == null ? target : target.at(name.check().place());
  }

  synchronized void restore(Name stored) {
    ofLoad(stored.load()).stream()
        .filter(name -> provisional.contains(name.key()))
        .filter(name ->
            name.check().isVersionOf(stored.check()) || name.check().readsLike(stored.check()))
        .forEach(this::remove);
    put(stored);
  }

  synchronized void forget(String group, String app) {
    List.copyOf(names.values()).stream()
        .filter(name -> name.target().group().equals(group) && name.target().app().equals(app))
        .forEach(this::remove);
  }

  /** Saves all names, for a store that has lost them. */
  synchronized void saveAgain(Instant now) {
    names.values().forEach(name -> store.save(name, now));
  }
}
