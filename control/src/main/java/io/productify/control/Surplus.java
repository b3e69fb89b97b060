package io.productify.control;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;

/**
 * The replicas that an HPA keeps beyond the plan in assist mode, by the setting that keeps them.
 * With p as the value of a metric on the planned count, and the HPA's tolerance of a tenth:
 *
 * <pre>
 *   advised target = min(p / 0.9, value of a full replica / 1.1)
 * </pre>
 *
 * <p>Below the first term the HPA keeps replicas that the plan gives up. Above the second it could
 * never add one. Immutable.
 */
public record Surplus(List<Account> accounts) {

  public static final Surplus NONE = new Surplus(List.of());

  private static final String MINIMUM = "minimum";
  private static final double TOLERANCE = 0.1;

  /** The setting or the plan that decides the count. */
  public enum Holder {
    PLAN,
    MINIMUM,
    TARGET
  }

  /**
   * A metric of the HPA.
   *
   * @param full its value on a full replica, infinite if that is unknown; empty if more replicas do
   *     not share it, as with memory
   */
  public record Metric(String name, double target, double current, OptionalDouble full) {

    private String setting() {
      return "target of " + name;
    }
  }

  /**
   * The plan beside the HPA.
   *
   * @param replicas those that the load needs, also below the user's minimum
   * @param utilization the load of a replica as a share of its limit; empty if none is known
   */
  public record Need(int replicas, OptionalDouble utilization) {}

  /**
   * The counts at one moment.
   *
   * @param ownMinimum the minimum that the user has set
   * @param minimum the one in force
   * @param count the one that the workload is set to
   */
  public record Look(int ownMinimum, int minimum, int count, Need need, List<Metric> metrics) {

    public Holder holder() {
      if (byTarget() > 0) {
        return Holder.TARGET;
      }
      return byMinimum() > 0 && minimum == ownMinimum ? Holder.MINIMUM : Holder.PLAN;
    }

    private int byMinimum() {
      return Math.min(count, ownMinimum) - need.replicas;
    }

    private int byTarget() {
      return count - Math.max(minimum, need.replicas);
    }

    /** Returns the metric that asks for the most replicas. */
    public Optional<Metric> decisive() {
      return metrics.stream().max(Comparator.comparingDouble(one -> one.current / one.target));
    }

    /** Returns the target at which a metric would leave the count to the plan; 0 if none does. */
    private double freeing(Metric metric) {
      double planned = metric.current * count / Math.max(1, Math.max(ownMinimum, need.replicas));
      double full =
          need.utilization.stream()
              .filter(share -> share > 0)
              .map(share -> metric.current / share)
              .findAny()
              .orElse(Double.POSITIVE_INFINITY);
      return Math.min(
          planned / (1 - TOLERANCE), Math.min(full, metric.full.orElse(0)) / (1 + TOLERANCE));
    }
  }

  /**
   * The cost of one setting, since it has had its value.
   *
   * @param freeing the lowest need, or the mean of the advised targets; 0 if no target would help
   */
  public record Account(
      String setting, double value, double freeing, double replicaHours, Instant since) {

    /** Returns the value to set; empty if no other one frees a replica and is safe. */
    public OptionalDouble advised() {
      if (setting.equals(MINIMUM)) {
        return OptionalDouble.of(freeing);
      }
      // Down to two digits, so that it stays below its limit.
      double exponent = Math.floor(Math.log10(freeing)) - 1;
      double digits = Math.floor(freeing / Math.pow(10, exponent) + 1e-9);
      double rounded =
          exponent < 0 ? digits / Math.pow(10, -exponent) : digits * Math.pow(10, exponent);
      return rounded > value ? OptionalDouble.of(rounded) : OptionalDouble.empty();
    }

    private Account plus(Account later) {
      double hours = replicaHours + later.replicaHours;
      double both =
          setting.equals(MINIMUM)
              ? Math.min(freeing, later.freeing)
              : freeing + (later.freeing - freeing) * later.replicaHours / hours;
      return new Account(setting, value, both, hours, since);
    }
  }

  public Surplus {
    accounts = List.copyOf(accounts);
  }

  /** Returns the accounts after a look has held for a time. A changed setting begins anew. */
  public Surplus after(Look look, Duration time, Instant now) {
    Map<String, Double> settings = new TreeMap<>(Map.of(MINIMUM, (double) look.ownMinimum));
    look.metrics.forEach(metric -> settings.put(metric.setting(), metric.target));
    Map<String, Account> next = new TreeMap<>();
    accounts.stream()
        // An HPA shows no metric while it cannot read it.
        .filter(old -> settings.getOrDefault(old.setting, old.value) == old.value)
        .forEach(old -> next.put(old.setting, old));
    double hours = time.toMillis() / 3.6e6;
    Instant since = now.minus(time).truncatedTo(ChronoUnit.SECONDS);
    book(
        next,
        new Account(MINIMUM, look.ownMinimum, look.need.replicas, hours * look.byMinimum(), since));
    look.decisive()
        .map(metric ->
            new Account(
                metric.setting(),
                metric.target,
                look.freeing(metric),
                hours * look.byTarget(),
                since))
        .ifPresent(account -> book(next, account));
    return new Surplus(List.copyOf(next.values()));
  }

  private static void book(Map<String, Account> accounts, Account newest) {
    if (newest.replicaHours > 0) {
      accounts.merge(newest.setting, newest, Account::plus);
    }
  }
}
