package io.productify.optimizer.view.serving;

import java.util.Locale;

/** The state of an application in one word, the worst first. */
public enum Status {
  /** Replicas are missing, or soon will be. */
  SHORT,
  /** The count stays, because something does not work. */
  HOLDING,
  /** The plan adds replicas. */
  GROWING,
  /** The plan removes replicas. */
  SHRINKING,
  /** The plan keeps the count. */
  STEADY,
  /** No replica runs, and none is planned. */
  OFF;

  /** Returns the name in lower case. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
