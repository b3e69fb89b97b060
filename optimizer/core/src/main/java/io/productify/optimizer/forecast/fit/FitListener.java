package io.productify.optimizer.forecast.fit;

/**
 * Port: receives events about fits, on the planning threads; by default it ignores them. Must not
 * block.
 */
public interface FitListener {

  /** A forecast was made with a kept fit. */
  default void reused() {}

  /**
   * Models were fitted.
   *
   * @param millis time that the fit took, milliseconds
   */
  default void fitted(RefitReason reason, double millis) {}

  /** A fit or a forecast threw; the forecast falls back to persistence. */
  default void failed(RuntimeException cause) {}

  /** A forecast fell back to persistence. */
  default void fellBack(Fallback fallback) {}
}
