package io.productify.optimizer.plan.engine;

import io.productify.optimizer.load.ScalingTarget;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * An engine that answers for a share of the applications.
 *
 * <p>Group and name give each application a fixed place from 0 to below 100. The canary includes
 * all applications with a place below {@code percent}. So an application gets the same engine in
 * every request and on every instance, and a higher percentage only adds applications.
 *
 * <p>The place is a hash of group, line feed and name: 64-bit FNV-1a, then the finalizer of
 * MurmurHash3, because the upper bits of FNV are poor for short names. The upper 53 bits count.
 *
 * <p>{@code always} and {@code never} contain entries such as {@code app}, for any group, and
 * {@code group/app}, where {@code -} stands for the empty group. {@code never} has priority.
 *
 * @param engine name of the engine
 * @param percent share of the applications, 0 to 100
 * @param always applications that are always included
 * @param never applications that are never included
 */
public record Canary(String engine, double percent, Set<String> always, Set<String> never) {

  private static final Pattern ENTRY = Pattern.compile("([A-Za-z0-9_.:@-]+/)?[A-Za-z0-9_.:@-]+");

  private static final long FNV_OFFSET_BASIS = 0xcbf29ce484222325L;
  private static final long FNV_PRIME = 0x100000001b3L;
  private static final long MURMUR_FIRST = 0xff51afd7ed558ccdL;
  private static final long MURMUR_SECOND = 0xc4ceb9fe1a85ec53L;

  /**
   * @throws IllegalArgumentException if {@code percent} is not 0 to 100, an entry is not a name, or
   *     an application is in both lists; the message begins with the name of the component
   */
  public Canary {
    // This condition is also false for NaN.
    if (!(percent >= 0 && percent <= 100)) {
      throw new IllegalArgumentException("percent must be 0 to 100, was " + percent);
    }
    always = Set.copyOf(always);
    never = Set.copyOf(never);
    requireNames("always", always);
    requireNames("never", never);
    for (String entry : always) {
      if (never.contains(entry) || never.contains(entry.substring(entry.indexOf('/') + 1))) {
        throw new IllegalArgumentException(
            "always must hold no application that never holds too, both have " + entry);
      }
    }
  }

  private static void requireNames(String list, Set<String> entries) {
    for (String entry : entries) {
      if (!ENTRY.matcher(entry).matches()) {
        throw new IllegalArgumentException(
            "%s must hold names such as shop or web/shop, had '%s'".formatted(list, entry));
      }
    }
  }

  /** Tells whether the canary includes an application. */
  public boolean takes(ScalingTarget target) {
    if (lists(never, target)) {
      return false;
    }
    return lists(always, target) || place(target) < percent;
  }

  private static boolean lists(Set<String> entries, ScalingTarget target) {
    String group = target.group().isEmpty() ? "-" : target.group();
    return entries.contains(target.name()) || entries.contains(group + "/" + target.name());
  }

  /** Returns the place of an application, 0 to below 100. */
  private static double place(ScalingTarget target) {
    long hash = FNV_OFFSET_BASIS;
    String name = target.group() + "\n" + target.app();
    for (int i = 0; i < name.length(); i++) {
      hash = (hash ^ name.charAt(i)) * FNV_PRIME;
    }
    return 100 * ((mixed(hash) >>> 11) * 0x1.0p-53);
  }

  private static long mixed(long hash) {
    long mixed = (hash ^ (hash >>> 33)) * MURMUR_FIRST;
    mixed = (mixed ^ (mixed >>> 33)) * MURMUR_SECOND;
    return mixed ^ (mixed >>> 33);
  }
}
