package io.productify.optimizer.simulation.search;

import io.productify.optimizer.simulation.fault.Event;
import io.productify.optimizer.simulation.search.Judge.Property;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Judges the worlds of some seeds on all cores, and reduces those that fail. */
final class HarmSearch {

  /** No harm may last this long, in any seed. */
  static final int LONGEST_HARM_SECONDS = 900;

  /** A world without events is played for two days. */
  private static final int HEALTHY_SECONDS = 2 * 86_400;

  private HarmSearch() {}

  /** The figures of a run, without any exemption. */
  record Totals(long longestHarmSeconds, double lost, double replicaHours, int trials) {}

  /** The result of one seed. */
  record Finding(
      World world, Map<Property, String> violations, long longestHarmSeconds, Totals totals) {

    static Finding of(World world, Judge judge) {
      Map<Property, String> violations = new EnumMap<>(Property.class);
      for (Property property : Property.values()) {
        judge.violation(property).ifPresent(how -> violations.put(property, how));
      }
      return new Finding(
          world,
          violations,
          judge.longestHarmSeconds(),
          new Totals(
              judge.longestClientSeconds(),
              judge.timeline().lost(),
              judge.timeline().replicaHours(),
              judge.timeline().trials()));
    }

    boolean holds() {
      return violations.isEmpty();
    }
  }

  /** Also writes the changes and losses of each seed that fails into a folder. */
  static List<Finding> of(Stream<World> worlds, Path timelines) {
    return worlds.parallel().map(world -> judged(world, timelines)).toList();
  }

  private static Finding judged(World world, Path timelines) {
    Judge judge =
        new Judge(
            world,
            Played.of(
                world.scenario(), world.events().isEmpty() ? HEALTHY_SECONDS : World.SECONDS));
    Finding finding = Finding.of(world, judge);
    if (!finding.holds()) {
      keep(timelines, world, describe(finding), judge);
    }
    return finding;
  }

  static void keep(Path timelines, World world, String heading, Judge judge) {
    try {
      Files.write(
          Files.createDirectories(timelines).resolve("seed-" + world.seed() + ".log"),
          Stream.concat(Stream.of(heading), judge.timeline().lines().stream()).toList());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Leaves out events, one at a time, for as long as a world still fails. */
  static World reduced(World world, Predicate<World> fails) {
    for (int i = 0; i < world.events().size(); i++) {
      List<Event> fewer = new ArrayList<>(world.events());
      fewer.remove(i);
      if (fails.test(world.with(fewer))) {
        return reduced(world.with(fewer), fails);
      }
    }
    return world;
  }

  /** Returns a finding with the fewest events that violate its first property. */
  static Finding reduced(Finding failed) {
    Property property = failed.violations().keySet().iterator().next();
    World world =
        reduced(failed.world(), fewer -> new Judge(fewer).violation(property).isPresent());
    return Finding.of(world, new Judge(world));
  }

  static String describe(Finding finding) {
    return "seed %d: %s%n%s%n"
        .formatted(
            finding.world().seed(),
            String.join("; ", finding.violations().values()),
            finding.world().scenario());
  }

  static String summary(List<Finding> findings) {
    StringBuilder text = new StringBuilder();
    for (Property property : Property.values()) {
      text.append(
          "%-20s %d of %d%n"
              .formatted(
                  property.name().toLowerCase(Locale.ROOT).replace('_', ' '),
                  findings.stream()
                      .filter(each -> !each.violations().containsKey(property))
                      .count(),
                  findings.size()));
    }
    return text
        + "%-20s %d of %d; the longest harm lasts %d s, and %d s for clients%n%.0f lost, %.0f replica-hours, %d trials%n"
            .formatted(
                "all four",
                findings.stream().filter(Finding::holds).count(),
                findings.size(),
                findings.stream().mapToLong(Finding::longestHarmSeconds).max().orElse(0),
                findings.stream()
                    .map(Finding::totals)
                    .mapToLong(Totals::longestHarmSeconds)
                    .max()
                    .orElse(0),
                findings.stream().map(Finding::totals).mapToDouble(Totals::lost).sum(),
                findings.stream().map(Finding::totals).mapToDouble(Totals::replicaHours).sum(),
                findings.stream().map(Finding::totals).mapToInt(Totals::trials).sum());
  }
}
