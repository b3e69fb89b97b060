package io.productify.optimizer.simulation.service;

import java.util.Arrays;
import java.util.stream.Stream;

/**
 * The counters of all servers of a model, and the first tokens that their clients saw in a step.
 */
final class ModelCounters {

  /** The bounds of vLLM's histogram of first tokens that a policy is likely to name, seconds. */
  static final double[] BOUNDS = {0.25, 0.5, 1, 2.5, 5, 10, 40};

  private final double limitSeconds;
  private final double[] within = new double[BOUNDS.length];
  private double firstTokens;
  private double firstTokenSeconds;
  private double late;
  private double gaveUp;

  private double arrivals;
  private double promptTokens;
  private double cachedTokens;
  private double warmCachedTokens;
  private double warmPromptTokens;
  private double generatedTokens;
  private double gaps;
  private double gapSeconds;

  /**
   * @param limitSeconds the time within which a client wants its first token
   */
  ModelCounters(double limitSeconds) {
    this.limitSeconds = limitSeconds;
  }

  void firstToken(double seconds, int computedTokens) {
    firstTokens++;
    firstTokenSeconds += seconds;
    late += seconds > limitSeconds ? 1 : 0;
    for (int i = 0; i < BOUNDS.length; i++) {
      within[i] += seconds <= BOUNDS[i] ? 1 : 0;
    }
    promptTokens += computedTokens;
    generatedTokens++;
  }

  /** Counts the tokens of a prompt that a prefix cache had. */
  void cached(int tokens, int ofThePrompt, boolean ofANewReplica) {
    cachedTokens += tokens;
    warmCachedTokens += ofANewReplica ? 0 : tokens;
    warmPromptTokens += ofANewReplica ? 0 : ofThePrompt;
  }

  /** Counts further tokens, each of which came some seconds after the one before. */
  void generated(long tokens, double seconds) {
    generatedTokens += (double) tokens;
    gaps += (double) tokens;
    gapSeconds += (double) tokens * seconds;
  }

  /** Counts a request that a replica has taken. */
  void arrived() {
    arrivals++;
  }

  /** Counts a client that has left. The servers have no series for it. */
  void gaveUp() {
    gaveUp++;
  }

  /** Returns the traffic of a step, and begins the next. */
  Traffic endStep(int seconds) {
    Traffic traffic =
        new Traffic(
            new Traffic.Counted(
                firstTokens / seconds,
                0,
                firstTokenSeconds / seconds,
                Arrays.stream(within).map(count -> count / seconds).toArray()),
            (firstTokens + gaveUp) / seconds,
            (late + gaveUp) / seconds);
    Arrays.fill(within, 0);
    firstTokens = 0;
    firstTokenSeconds = 0;
    late = 0;
    gaveUp = 0;
    return traffic;
  }

  /** Returns the series of the totals since the start. */
  Stream<Exported> exported() {
    return Stream.of(
        new Exported("arrivals", () -> arrivals),
        new Exported("prompt tokens", () -> promptTokens),
        new Exported("cached tokens", () -> cachedTokens),
        new Exported("warm cached tokens", () -> warmCachedTokens),
        new Exported("warm prompt tokens", () -> warmPromptTokens),
        new Exported("generated tokens", () -> generatedTokens),
        new Exported("gaps", () -> gaps),
        new Exported("gap seconds", () -> gapSeconds));
  }
}
