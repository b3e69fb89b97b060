package io.productify.optimizer.state;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.headroom.HeadroomEstimator;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.plan.engine.reactive.MemoryByCount;
import io.productify.optimizer.plan.learning.Learned;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The parts of an application's state that its document holds. They are saved and restored
 * together, so the error budget always ends where the next outcomes begin. Thread-safe; a read
 * never waits.
 */
final class LearnedState {

  private static final String HEADROOM = "headroom";
  private static final String MEMORY = "memory";
  private static final String MATCHERS = "matchers";
  private static final int HOUR_SECONDS = 3600;

  private final ScalingTarget target;
  private final long author;
  private final StateStore store;
  private final HeadroomEstimator headroom;
  private final AtomicReference<Learned> learned = new AtomicReference<>(Learned.NONE);
  private MemoryByCount memory = MemoryByCount.UNKNOWN;

  /** Tells the matchers of the load that was learned from; 0 if its key tells them. */
  private volatile long matchers;

  private long readVersion;
  private int savedRevision;
  private long lastHour;

  /** The time of the last request, unless the state was saved or replaced since. */
  private Optional<Instant> unsaved = Optional.empty();

  LearnedState(ScalingTarget target, long author, StateStore store) {
    this(target, author, store, new HeadroomEstimator());
  }

  /** Creates the state of a replay, which is never saved. */
  LearnedState(ScalingTarget target, ApplicationState recorded) {
    this(target, 0, StateStore.NONE, recorded.learners().headroom());
    learned.set(recorded.learned());
  }

  private LearnedState(
      ScalingTarget target, long author, StateStore store, HeadroomEstimator headroom) {
    this.headroom = headroom;
    this.target = target;
    this.author = author;
    this.store = store;
  }

  HeadroomEstimator headroom() {
    return headroom;
  }

  Learned current() {
    return Objects.requireNonNull(learned.get());
  }

  /**
   * Returns the state for a request. Other matchers change the stored one only with a plan, so a
   * mistyped matcher loses nothing.
   */
  Learned current(ScalingTarget asked, Instant now) {
    return hasOtherMatchers(asked) ? current().forOtherRequests(now) : current();
  }

  private boolean hasOtherMatchers(ScalingTarget asked) {
    return matchers != 0 && asked.placement().isPresent() && matchers != matchersOf(asked);
  }

  private static long matchersOf(ScalingTarget asked) {
    return 1 + Long.parseLong(asked.identity().matchersDigest(), 16);
  }

  /** Ends a request, and saves the document if that is due. */
  synchronized void commit(
      ScalingTarget asked,
      Optional<StateChanges.Learning> changes,
      MemoryByCount readings,
      Instant now) {
    memory = readings;
    if (changes.isPresent() && asked.placement().isPresent()) {
      if (hasOtherMatchers(asked)) {
        learned.set(changes.get().read());
      }
      matchers = matchersOf(asked);
    }
    if (changes.isPresent() && learned.compareAndSet(changes.get().read(), changes.get().next())) {
      changes.get().booking().ifPresent(headroom::book);
    }
    if (hasLearned()) {
      unsaved = Optional.of(now);
      // Each application has its own second of the hour, so that they are not all written at once.
      long hour = Math.floorDiv(now.getEpochSecond() + target.hashCode(), HOUR_SECONDS);
      if (revision() != savedRevision || hour != lastHour) {
        save();
      }
      lastHour = hour;
    }
  }

  private boolean hasLearned() {
    return headroom.isKnown() || memory.before().isPresent() || current().vanished().vanished();
  }

  private int revision() {
    return Objects.hash(headroom.revision(), memory.before(), current().revision(), matchers);
  }

  synchronized String document() {
    Checkpoint state = new Checkpoint();
    headroom.save(state.part(HEADROOM));
    current().save(state);
    if (matchers != 0) {
      state.whole(MATCHERS, matchers);
    }
    if (memory.before().isPresent()) {
      memory.exchange(state.part(MEMORY));
    }
    return state.text();
  }

  synchronized void save() {
    unsaved.ifPresent(since -> {
      store.save(new StateRecord.Document(target, readVersion, author, document()), since);
      savedRevision = revision();
    });
    unsaved = Optional.empty();
  }

  /** Saves the document even if it has not changed. */
  synchronized void saveAgain(Instant now) {
    if (readVersion > 0 || hasLearned()) {
      unsaved = Optional.of(now);
      save();
    }
  }

  /**
   * Replaces the state by a stored document, unless that has been read already.
   *
   * @return the readings of memory, if they are new
   */
  synchronized Optional<MemoryByCount> restore(StateRecord.Document stored) {
    if (stored.version() <= readVersion) {
      return Optional.empty();
    }
    Checkpoint state = Checkpoint.read(stored.text());
    headroom.restore(state.part(HEADROOM));
    learned.set(current().load(state));
    memory = memory.exchange(state.part(MEMORY));
    matchers = state.whole(MATCHERS, 0);
    readVersion = stored.version();
    savedRevision = revision();
    unsaved = Optional.empty();
    if (!state.damaged().isEmpty()) {
      store.damaged(target, state.damaged());
    }
    return Optional.of(memory).filter(read -> read.before().isPresent());
  }
}
