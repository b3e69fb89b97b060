package io.productify.optimizer.learn.outcomes;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.capacity.Trial;
import io.productify.optimizer.learn.outcomes.RefusalEpisode.Mean;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Tells the refusals of full replicas, which are bad and are load, from those of a rate limiter,
 * which are neither. Until their cause is known, they wait here.
 *
 * <pre>
 * refusals                                     cause
 * replace answers, while replicas are full     overload
 * are answered by the replicas of a trial      overload
 * go on while replicas have room               rate limiter
 * end, or no trial can give room               overload if replicas were full
 * </pre>
 *
 * <p>Replicas are full if they have more requests in progress than they had without refusals. A
 * verdict holds for a day, for refusals like those that it was about. Not thread-safe; each request
 * works on a copy.
 */
public final class Refusals {

  private static final int VERDICT_SECONDS = 86_400;

  /** The load and a rate limiter's refusals are followed within this time. */
  private static final double RECENT_SECONDS = 300;

  /**
   * The requests in progress that replicas had room for are forgotten within this time, because a
   * release may change them.
   */
  private static final double ROOM_SECONDS = 3600;

  /**
   * Two loads, or two numbers of requests in progress, differ by this share through noise alone.
   */
  private static final double NOISE = 0.1;

  /**
   * The circumstances of an interval.
   *
   * @param areOverload the cause by the policy; empty if it names none
   * @param patienceSeconds time in which more replicas must end an overload
   * @param slowSeconds a longer response time is not that of healthy replicas
   */
  public record Conditions(
      Optional<Boolean> areOverload, int patienceSeconds, int maxReplicas, double slowSeconds) {}

  /**
   * The result of an interval.
   *
   * @param intervals those whose cause is now known, each with the refusals of full replicas
   * @param mistakenSince the time since which refusals were wrongly taken for an overload
   */
  public record Judged(List<Interval> intervals, OptionalLong mistakenSince) {}

  private RefusalEpisode episode = RefusalEpisode.NONE;
  private List<Interval> waiting = List.of();
  private boolean trying;

  /** The time of the last verdict of an overload; 0 if it no longer holds. */
  private long overloadEpochSecond;

  private RateLimiter limiter = RateLimiter.NONE;
  private UsualLevel load = UsualLevel.NONE;

  /** The most requests in progress at which a replica has lately refused none. */
  private double room;

  private double limitedNow;

  public Refusals copy() {
    Refusals copy = new Refusals();
    copy.episode = episode;
    copy.waiting = waiting;
    copy.trying = trying;
    copy.overloadEpochSecond = overloadEpochSecond;
    copy.limiter = limiter;
    copy.load = load;
    copy.room = room;
    copy.limitedNow = limitedNow;
    return copy;
  }

  /** Saves the state, or takes over the saved one. */
  public void exchange(Checkpoint state) {
    episode = episode.exchange(state.part("episode"));
    waiting = Interval.exchange(state, "waiting", waiting);
    trying = state.flag("trying", trying);
    overloadEpochSecond = state.whole("overload_at", overloadEpochSecond);
    limiter = limiter.exchange(state.part("limiter"));
    load = load.exchange(state.part("load"));
    room = state.number("room", room);
  }

  /** Returns a number that changes whenever the state is worth saving again. */
  public int revision() {
    return Objects.hash(
        trying ? waiting.size() : 0, overloadEpochSecond > 0, limiter.epochSecond());
  }

  /** Judges the refusals of an interval, and those that wait. */
  public Judged judge(Interval counted, Conditions conditions) {
    Interval now =
        counted.withRefused(
            conditions
                .areOverload()
                .map(overload -> overload ? counted.refused() : 0)
                .orElseGet(() -> beyondLimiter(counted)));
    limitedNow = counted.refused() - now.refused();
    if (conditions.areOverload().isPresent()) {
      limiter = RateLimiter.NONE;
      return with(now, end(conditions.areOverload().get()));
    }
    if (now.refused() == 0) {
      learn(counted, conditions);
    }
    if (now.refused() == 0 && !episode.isOpen()) {
      return with(now, List.of());
    }
    episode = episode.after(now, conditions.maxReplicas());
    if (now.refused() > 0) {
      waiting = Stream.concat(waiting.stream(), Stream.of(now)).toList();
    }
    long since = episode.sinceEpochSecond();
    boolean booked = overloadEpochSecond > 0;
    List<Interval> known = decide(now, conditions);
    return new Judged(
        now.refused() > 0 ? known : with(now, known).intervals(),
        booked && limiter.epochSecond() == now.endEpochSecond()
            ? OptionalLong.of(since)
            : OptionalLong.empty());
  }

  private static Judged with(Interval now, List<Interval> earlier) {
    return new Judged(
        Stream.concat(earlier.stream(), Stream.of(now)).toList(), OptionalLong.empty());
  }

  /** Returns the refusals per second that no known rate limiter explains. */
  private double beyondLimiter(Interval now) {
    if (!limiter.isKnown()) {
      return now.refused();
    }
    double excess = now.refused() - limiter.refused().mean();
    Mean beyond = Mean.of(now.withRefused(excess));
    return limiter.explains(now) || !(episode.isOpen() || isFull(beyond) || replaceAnswers(beyond))
        ? 0
        : excess;
  }

  /** Learns from an interval without unexplained refusals. */
  private void learn(Interval now, Conditions conditions) {
    load = load.after(now.load(), now.seconds(), RECENT_SECONDS);
    if (episode.isOpen()) {
      return;
    }
    limiter = limiter.after(now, isFull(Mean.of(now)), RECENT_SECONDS);
    if (now.refused() == 0 && now.most() > 0 && now.responseSeconds() <= conditions.slowSeconds()) {
      double inProgress = now.inProgress(now.most());
      room =
          Math.max(
              inProgress,
              room + (inProgress - room) * now.seconds() / (now.seconds() + ROOM_SECONDS));
    }
  }

  private boolean isFull(Mean seen) {
    return seen.inProgress() > room;
  }

  /** A single interval must show it beyond its noise. */
  private boolean isSurelyFull(Mean seen) {
    return seen.inProgress() > (1 + NOISE) * room;
  }

  /** Judges an episode without a trial. Within the noise, the last verdict stays. */
  private boolean wasFull(Mean tight) {
    if (limiter.isKnown()) {
      return isSurelyFull(tight);
    }
    return tight.inProgress() > (overloadEpochSecond > 0 ? 1 - NOISE : 1) * room;
  }

  private boolean replaceAnswers(Mean seen) {
    double fall = load.mean() - seen.load();
    return seen.isNotable()
        && seen.isSignificant()
        && fall > Math.max(NOISE * load.mean(), seen.refused() / 2);
  }

  private List<Interval> decide(Interval now, Conditions conditions) {
    long end = now.endEpochSecond();
    Mean newest = Mean.of(now);
    Mean tight = episode.tight();
    boolean more = now.most() > episode.replicas() && tight.isSignificant();
    if (episode.hasEnded()) {
      return more && episode.wasReduced(newest) ? endAsOverload(end) : endWithoutTrial(newest, end);
    }
    if (episode.roomy().seconds() >= conditions.patienceSeconds() && tight.isSignificant()) {
      return episode.wasReduced(episode.roomy())
          ? endAsOverload(end)
          : endAsLimiter(episode.roomy(), end);
    }
    boolean untriable =
        !waiting.isEmpty()
            && episode.triedSeconds() >= conditions.patienceSeconds()
            && tight.isSignificant();
    if (episode.areTakenOver(now)
        || (isFull(newest) && replaceAnswers(newest))
        || (untriable && (room > 0 ? wasFull(tight) : !episode.areLeftRefused(now)))) {
      overloadEpochSecond = end;
    }
    if (overloadEpochSecond >= episode.sinceEpochSecond()
        || (overloadEpochSecond > 0 && (!tight.isNotable() || isSurelyFull(newest)))) {
      return release(true);
    }
    trying |=
        !waiting.isEmpty()
            && tight.isSignificant()
            && (isFull(tight)
                || tight.isNotable()
                || tight.seconds() >= conditions.patienceSeconds());
    return untriable ? endAsLimiter(tight, end) : List.of();
  }

  private List<Interval> endAsOverload(long epochSecond) {
    overloadEpochSecond = epochSecond;
    return end(true);
  }

  /**
   * Only many refusals at replicas that were not full show a rate limiter well enough for a
   * verdict.
   */
  private List<Interval> endWithoutTrial(Mean newest, long epochSecond) {
    Mean tight = episode.tight();
    boolean many = !waiting.isEmpty() && tight.isNotable() && tight.isSignificant();
    return many && !wasFull(tight) ? endAsLimiter(newest, epochSecond) : end(wasFull(tight));
  }

  /**
   * Ends the episode as that of a rate limiter, whose refusals and load are now those of some
   * intervals.
   */
  private List<Interval> endAsLimiter(Mean lasting, long epochSecond) {
    Mean tight = episode.tight();
    boolean alsoFull =
        lasting.refused() < tight.refused() && lasting.load() > (1 + NOISE) * tight.load();
    room = Math.max(room, alsoFull ? lasting.inProgress() : tight.inProgress());
    double deviation = alsoFull || episode.hasEnded() ? 0 : episode.peak() - lasting.refused();
    limiter = limiter.with(lasting, deviation, epochSecond);
    limitedNow = limiter.refused().mean();

    overloadEpochSecond = 0;
    return end(false);
  }

  private List<Interval> end(boolean overload) {
    episode = RefusalEpisode.NONE;
    return release(overload);
  }

  private List<Interval> release(boolean overload) {
    List<Interval> known =
        waiting.stream().map(each -> overload ? each : each.withRefused(0)).toList();
    waiting = List.of();
    trying = false;
    return known;
  }

  /**
   * Ends verdicts and a trial whose time is over, whether requests come or not; returns the
   * intervals that waited for it.
   */
  public List<Interval> expire(long epochSecond, Conditions conditions) {
    if (Math.abs(epochSecond - overloadEpochSecond) > VERDICT_SECONDS) {
      overloadEpochSecond = 0;
    }
    if (Math.abs(epochSecond - limiter.epochSecond()) > VERDICT_SECONDS) {
      limiter = RateLimiter.NONE;
    }
    if (waiting.isEmpty()
        || Math.abs(epochSecond - waiting.get(0).endEpochSecond())
            <= Trial.DEADLINE_SECONDS + conditions.patienceSeconds()) {
      return List.of();
    }
    Mean tight = episode.tight();
    boolean full = wasFull(tight);
    if (!tight.isSignificant()) {
      return end(full);
    }
    overloadEpochSecond = epochSecond;
    return full ? release(true) : endAsLimiter(tight, epochSecond);
  }

  /** Returns the replicas that a trial wants; 0 without one. */
  public int trialReplicas() {
    return trying ? episode.trialReplicas() : 0;
  }

  /** Returns the requests per second that a rate limiter refused in the newest interval. */
  public double limited() {
    return limitedNow;
  }

  /**
   * Tells whether a rate limiter refuses so many that the refusals of full replicas would be lost
   * among them.
   */
  public boolean hideAnOverload() {
    return limiter.refused().mean() > RefusalEpisode.NOTABLE * load.mean();
  }

  /**
   * Returns the part of some earlier refusals per second that is bad, by the verdicts that hold
   * now.
   */
  public double bad(double refused, Conditions conditions) {
    return conditions.areOverload().orElse(overloadEpochSecond > 0 && !limiter.isKnown())
        ? refused
        : 0;
  }
}
