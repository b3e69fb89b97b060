package io.productify.strategy.state;

import io.productify.control.LoadRule;
import io.productify.control.Moment;
import io.productify.control.State;
import io.productify.strategy.nomad.JobPolicy;
import io.productify.strategy.policy.StrategyConfig;
import io.productify.strategy.policy.StrategyConfig.CheckIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * START HERE: the {@link KeptCheck} of each check. With a directory, each change is written in the
 * background; a directory that fails costs only that. Thread-safe.
 */
public final class KeptChecks {

  private static final int MAX_CHECKS = 10_000;

  /** The queries of all rules together, so that they do not fill the heap. */
  private static final int MAX_QUERY_CHARACTERS = 12_000_000;

  private final Executor writer;
  private final Consumer<String> warn;
  private final Map<CheckIdentity, Entry> entries = new LinkedHashMap<>();
  private final Map<CheckIdentity, KeptCheck> written = new HashMap<>();
  private final Set<CheckIdentity> unwritten = new LinkedHashSet<>();
  private Optional<CheckFiles> files = Optional.empty();
  private int queryCharacters;
  private volatile boolean failing;

  /**
   * A check and its last evaluation.
   *
   * @param config empty if there was none since the start
   */
  public record Entry(KeptCheck kept, Optional<StrategyConfig> config, Moment evaluated) {

    private int queryCharacters() {
      return kept.rule().map(rule -> rule.query().length()).orElse(0);
    }
  }

  /**
   * @param writer one thread
   */
  public KeptChecks(Executor writer, Consumer<String> warn) {
    this.writer = writer;
    this.warn = warn;
  }

  /**
   * Uses a directory from now on, and takes over the checks in it that are not known. It blocks.
   */
  public void keepIn(Optional<Path> directory, Moment now) {
    Optional<CheckFiles> next = directory.map(CheckFiles::new);
    List<KeptCheck> found = List.of();
    try {
      found = next.isPresent() ? next.get().read(warn) : found;
    } catch (IOException e) {
      failed(next.get(), e);
    }
    synchronized (this) {
      files = next;
      written.clear();
      for (KeptCheck check : found) {
        written.put(check.identity(), check);
        if (!entries.containsKey(check.identity())) {
          put(new Entry(check, Optional.empty(), now));
        }
      }
    }
  }

  private KeptCheck of(CheckIdentity identity) {
    Entry entry = entries.get(identity);
    return entry == null ? KeptCheck.unknown(identity) : entry.kept();
  }

  /** Returns the state with which a check begins. */
  public synchronized State state(CheckIdentity identity, Moment now) {
    return of(identity).state(now);
  }

  public synchronized Optional<LoadRule> rule(CheckIdentity identity) {
    return of(identity).rule();
  }

  /** Returns the policy inside a job in which a check was last found. */
  public synchronized Optional<JobPolicy> policy(CheckIdentity identity) {
    return of(identity).policy().filter(known -> !known.isInAFile());
  }

  /** Takes the rule of a new plan. A plan without one ends the last. */
  public synchronized void planned(CheckIdentity identity, Optional<LoadRule> rule, Moment now) {
    Optional<StrategyConfig> config =
        Optional.ofNullable(entries.get(identity)).flatMap(Entry::config);
    put(new Entry(of(identity).with(rule), config, now));
  }

  /** Takes the result of an evaluation. */
  public synchronized void evaluated(Evaluated check, State state, Moment now) {
    put(
        new Entry(
            of(check.identity()).with(check.found(), state), Optional.of(check.config()), now));
  }

  /**
   * A check that was evaluated.
   *
   * @param found empty if Nomad was not read
   */
  public record Evaluated(
      CheckIdentity identity, StrategyConfig config, Optional<JobPolicy> found) {}

  /** Returns the checks that have not been evaluated for a time. */
  public synchronized List<Entry> idleFor(Duration time, Moment now) {
    return entries.values().stream()
        .takeWhile(entry -> now.since(entry.evaluated().nanos()).compareTo(time) >= 0)
        .toList();
  }

  /**
   * Tells whether a check lives on in a later version, so that its application is still asked for.
   */
  public synchronized boolean wasEdited(Entry old) {
    return entries.values().stream()
        .anyMatch(other ->
            other.evaluated().nanos() - old.evaluated().nanos() > 0
                && other.kept().continues(old.kept()));
  }

  /** Drops a check, unless it was evaluated meanwhile. */
  public synchronized void drop(Entry entry) {
    CheckIdentity identity = entry.kept().identity();
    if (entries.remove(identity, entry)) {
      queryCharacters -= entry.queryCharacters();
      write(identity);
    }
  }

  private void put(Entry entry) {
    CheckIdentity identity = entry.kept().identity();
    Entry before = entries.remove(identity);
    entries.put(identity, entry);
    queryCharacters += entry.queryCharacters() - (before == null ? 0 : before.queryCharacters());
    KeptCheck inTheFile = written.get(identity);
    if (inTheFile == null || !entry.kept().resembles(inTheFile)) {
      write(identity);
    }
    while (entries.size() > MAX_CHECKS || queryCharacters > MAX_QUERY_CHARACTERS) {
      drop(entries.values().iterator().next());
    }
  }

  /** A disk that hangs has at most one write waiting for each check. */
  private void write(CheckIdentity identity) {
    if (files.isPresent() && unwritten.size() < 2 * MAX_CHECKS && unwritten.add(identity)) {
      CheckFiles directory = files.get();
      writer.execute(() -> write(directory, identity));
    }
  }

  private void write(CheckFiles directory, CheckIdentity identity) {
    Entry newest;
    synchronized (this) {
      unwritten.remove(identity);
      written.remove(identity);
      newest = entries.get(identity);
    }
    try {
      if (newest == null) {
        directory.delete(identity);
        return;
      }
      directory.write(newest.kept());
      failing = false;
      synchronized (this) {
        written.put(identity, newest.kept());
      }
    } catch (IOException e) {
      failed(directory, e);
    }
  }

  private void failed(CheckFiles directory, IOException cause) {
    if (!failing) {
      warn.accept(
          "state_dir %s cannot be used, so a restart loses the floors and the capacities: let the agent's user write there (%s)"
              .formatted(directory.directory(), cause));
    }
    failing = true;
  }
}
