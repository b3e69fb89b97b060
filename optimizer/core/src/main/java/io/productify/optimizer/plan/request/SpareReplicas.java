package io.productify.optimizer.plan.request;

/**
 * The replicas that are kept on top of the plan, for a replica or a zone that fails.
 *
 * @param percent whether the amount is a percentage of the plan, and no count
 */
public record SpareReplicas(double amount, boolean percent) {

  public static final SpareReplicas NONE = new SpareReplicas(0, false);

  /** Reads a value of {@link Parameter#SPARE_REPLICAS}. */
  static SpareReplicas of(Object value) {
    String text = value.toString();
    return new SpareReplicas(Double.parseDouble(text.replace("%", "")), text.endsWith("%"));
  }

  /** Returns those on top of a planned count, rounded up. A plan without replicas has none. */
  public int onTopOf(double planned) {
    return planned > 0 ? (int) Math.ceil(percent ? planned * amount / 100 : amount) : 0;
  }

  /** Returns those that are part of a count. */
  public int within(int all) {
    return (int) Math.ceil(percent ? all * amount / (100 + amount) : amount);
  }
}
