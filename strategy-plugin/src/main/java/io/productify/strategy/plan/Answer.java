package io.productify.strategy.plan;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The plugin's answer to the agent.
 *
 * @param count replicas to run, at least 0; the current count for "no change"
 * @param direction up, down or none, from the current count
 * @param reason one sentence on the cause
 * @param meta facts that Nomad shows with the scaling event
 */
public record Answer(int count, Direction direction, String reason, Map<String, Object> meta) {

  public Answer {
    if (count < 0) {
      throw new IllegalArgumentException("count must be at least 0, was " + count);
    }
    meta = Collections.unmodifiableMap(new TreeMap<>(meta));
  }

  /** Returns "no change" after a failure. The limits do not apply. */
  public static Answer noChange(int current, String why) {
    Map<String, Object> meta =
        Map.of(
            "source",
            nameOf(Proposal.Source.FALLBACK),
            Proposal.RAW_COUNT,
            current,
            "failure",
            why);
    return new Answer(current, Direction.NONE, why + ", no change from " + current, meta);
  }

  /** Returns "no change" with a proposal's reason. The limits do not apply. */
  static Answer left(Proposal proposal, int current) {
    Map<String, Object> meta = new TreeMap<>(proposal.details());
    meta.put("source", nameOf(proposal.source()));
    meta.put(Proposal.RAW_COUNT, current);
    return new Answer(current, Direction.NONE, proposal.reason(), meta);
  }

  /** Returns the proposal with its count inside the limits. The meta keeps the raw count. */
  public static Answer within(Limits limits, Proposal proposal, int current) {
    int count = limits.clamp(proposal.count());
    Map<String, Object> meta = new TreeMap<>(proposal.details());
    meta.put("source", nameOf(proposal.source()));
    String reason = proposal.reason();
    if (count > proposal.count()) {
      correct(meta, "min");
      reason += ", raised to min " + count;
    } else if (count < proposal.count()) {
      correct(meta, "max");
      reason += ", lowered to max " + count;
    }
    return new Answer(count, Direction.between(current, count), reason, meta);
  }

  private static void correct(Map<String, Object> meta, String by) {
    meta.merge(Proposal.CORRECTED_BY, by, (first, then) -> first + ", " + then);
  }

  /** Returns this answer with {@code more} added to its meta. */
  public Answer about(Map<String, Object> more) {
    Map<String, Object> all = new TreeMap<>(meta);
    all.putAll(more);
    return new Answer(count, direction, reason, all);
  }

  /** Returns this answer with a remark after its reason. */
  Answer noting(String remark) {
    return new Answer(count, direction, reason + "; " + remark, meta);
  }

  /** Returns the settings that changed the count: the stabilizer's key, then min or max. */
  public List<String> correctedBy() {
    Object by = meta.get(Proposal.CORRECTED_BY);
    return by == null ? List.of() : List.of(String.valueOf(by).split(", ", -1));
  }

  /** Returns the number of replicas that the check's max cut off, or zero. */
  public int aboveMax() {
    boolean lowered = correctedBy().contains("max");
    return lowered && meta.get(Proposal.RAW_COUNT) instanceof Integer raw
        ? Math.max(0, raw - count)
        : 0;
  }

  private static String nameOf(Proposal.Source source) {
    return source.name().toLowerCase(Locale.ROOT);
  }

  /** The direction of a change. */
  public enum Direction {
    DOWN,
    NONE,
    UP;

    /** Returns the direction from {@code current} to {@code count}. */
    public static Direction between(int current, int count) {
      if (count == current) {
        return NONE;
      }
      return count > current ? UP : DOWN;
    }
  }

  /**
   * The check's smallest and largest count.
   *
   * @param min smallest count, 0 to 100000
   * @param max largest count, 0 to 100000; 0 means no limit
   */
  public record Limits(int min, int max) {

    /** The largest count that a check, a plan or a request may have. */
    public static final int LARGEST_COUNT = 100_000;

    public Limits {
      requireInRange("min", min);
      requireInRange("max", max);
      if (max > 0 && min > max) {
        throw new IllegalArgumentException("min must be at most max, was " + min + " over " + max);
      }
    }

    private static void requireInRange(String name, int value) {
      if (value < 0 || value > LARGEST_COUNT) {
        throw new IllegalArgumentException(
            name + " must be 0 to " + LARGEST_COUNT + ", was " + value);
      }
    }

    /** Returns {@code count}, raised to min or lowered to max. */
    public int clamp(int count) {
      int raised = Math.max(min, count);
      return max > 0 ? Math.min(max, raised) : raised;
    }
  }
}
