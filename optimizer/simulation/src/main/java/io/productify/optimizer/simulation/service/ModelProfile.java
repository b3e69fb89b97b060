package io.productify.optimizer.simulation.service;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.apache.commons.math3.special.Erf;

/**
 * The replicas of a language model, and their clients. It begins as a chat on a small GPU with 64
 * slots, behind a balancer that chooses the less busy of two replicas. Each method changes it and
 * returns it.
 */
public final class ModelProfile {

  /**
   * The seconds of an iteration: a fixed part, a part for each token that it computes, and one for
   * each token in the key-value cache. They are fitted to NVIDIA's profile of Llama-3.1-8B on an
   * H200.
   */
  private static final double FIXED_SECONDS = 4.45e-3;

  private static final double COMPUTED_SECONDS = 22.2e-6;
  private static final double CACHED_SECONDS = 31.6e-9;

  /** The time of an iteration on the small GPU, as a multiple of that on an H200. */
  private static final double SLOWDOWN = 10;

  /** The size of that cache, in tokens. */
  static final int CACHE_TOKENS = 945_029;

  /** The tokens that an iteration computes at most: vLLM's default for small GPUs. */
  static final int BATCH_TOKENS = 2048;

  /** The requests that a replica runs at once, unless a scenario sets others. */
  public static final int USUAL_SLOTS = 64;

  private static final int DRAWN_LENGTHS = 8192;

  /** The tokens of a request. */
  public record Lengths(int prompt, int answer) {}

  int slots = USUAL_SLOTS;
  List<Lengths> lengths = logNormal(1150, 210, 0.7);
  double cachedShare;
  int warmUpSeconds;
  boolean balancesAtRandom;
  double timeoutSeconds = 120;
  NoiseProfile noise = new NoiseProfile();

  /**
   * Returns log-normal lengths with some means. No prompt has more than six times the mean, as if
   * the model's context ended there.
   */
  public static List<Lengths> logNormal(double prompt, double answer, double logDeviation) {
    Quantiles factors =
        new Quantiles(
            share -> StrictMath.exp(logDeviation * Math.sqrt(2) * Erf.erfInv(2 * share - 1)));
    SplittableRandom random = new SplittableRandom(1);
    return Stream.generate(() ->
            new Lengths(
                (int) Math.ceil(prompt * Math.min(6, factors.draw(random))),
                (int) Math.ceil(answer * factors.draw(random))))
        .limit(DRAWN_LENGTHS)
        .toList();
  }

  /** Sets the requests that a replica runs at once. */
  public ModelProfile slots(int requests) {
    slots = requests;
    return this;
  }

  /** Sets the lengths from which each request is drawn. */
  public ModelProfile lengths(List<Lengths> all) {
    lengths = List.copyOf(all);
    return this;
  }

  /**
   * Lets the prefix cache of a replica hold a share of each prompt, once it has served for a time.
   */
  public ModelProfile prefixCache(double share, int afterSeconds) {
    cachedShare = share;
    warmUpSeconds = afterSeconds;
    return this;
  }

  /** Lets the balancer choose at random, as a Service of Kubernetes does. */
  public ModelProfile balancesAtRandom() {
    balancesAtRandom = true;
    return this;
  }

  /** Sets the time after which a client that still waits for a slot gives up. */
  public ModelProfile timeout(double seconds) {
    timeoutSeconds = seconds;
    return this;
  }

  /** Sets the noise of the load, and as that of the work the length of the prompts. */
  public ModelProfile noise(NoiseProfile variations) {
    noise = variations;
    return this;
  }

  double iterationSeconds(int computedTokens, long cachedTokens) {
    return SLOWDOWN
        * (FIXED_SECONDS
            + COMPUTED_SECONDS * computedTokens
            + CACHED_SECONDS * (double) cachedTokens);
  }

  /** Returns the requests per second at which all slots of a warm replica are in use. */
  public double throughput() {
    double seconds =
        lengths.stream()
            .mapToDouble(each ->
                COMPUTED_SECONDS * ((1 - cachedShare) * each.prompt + each.answer)
                    + CACHED_SECONDS * each.answer * (each.prompt + each.answer / 2.0)
                    + FIXED_SECONDS * each.answer / slots)
            .average()
            .orElseThrow();
    return 1 / (SLOWDOWN * seconds);
  }

  @Override
  public String toString() {
    return "a model with %d slots, %s".formatted(slots, noise);
  }
}
