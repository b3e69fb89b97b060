package io.productify.optimizer.view;

/** The version of this release. */
public final class Version {
  public static final String NUMBER = "0.6.0";

  private Version() {}
}
