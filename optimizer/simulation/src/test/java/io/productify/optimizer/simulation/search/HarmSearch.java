package io.productify.optimizer.simulation.search;

import io.productify.optimizer.simulation.fault.Event;
import io.productify.optimizer.simulation.search.Judge.Property;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Judges the worlds of some seeds on all cores, and reduces those that fail. */
final class HarmSearch {

  /** No harm may last this long, in any seed. */
  static final int LONGEST_HARM_SECONDS = 900;

  private HarmSearch() {}

  /** The result of one seed: the optimizer's score, beside those that do not depend on it. */
  record Finding(World world, Score score, Baselines baselines) {

    boolean fails() {
      return !score.holds() && !baselines.hopeless();
    }
  }

  /**
   * Searches without Maven and without the known result, in the folder of the module.
   *
   * @param arguments the kind of worlds, the first seed, and the number of seeds
   */
  public static void main(String[] arguments) {
    of(arguments[0], Long.parseLong(arguments[1]), Integer.parseInt(arguments[2]));
  }

  /** Judges some seeds of a kind of worlds, and prints their summary. */
  static List<Finding> of(String kind, long first, int seeds) {
    List<Finding> findings =
        of(
            LongStream.range(first, first + seeds).mapToObj(seed -> world(kind, seed)),
            Path.of("target/search", kind));
    Summary summary =
        new Summary(findings, seed -> kind.equals("requests") && RequestWorlds.statesTooMuch(seed));
    System.out.println(kind + System.lineSeparator() + summary.text());
    return findings;
  }

  private static World world(String kind, long seed) {
    return switch (kind) {
      case "requests" -> RequestWorlds.of(seed);
      case "queues" -> NoisyWorlds.of(QueueWorlds.of(seed));
      case "cpu" -> NoisyWorlds.of(CpuWorlds.of(seed));
      case "healthy" -> NoisyWorlds.healthy(seed);
      default ->
          throw new IllegalArgumentException(
              "the kind must be requests, queues, cpu or healthy, was " + kind);
    };
  }

  /** Also writes the changes and losses of each seed that fails into a folder. */
  private static List<Finding> of(Stream<World> worlds, Path folder) {
    BaselineCache cache = BaselineCache.in(folder.resolve("baselines"));
    // Worlds differ much in their cost, so each core takes the next one when it is free.
    ExecutorService cores =
        Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
    try {
      List<CompletableFuture<Finding>> findings =
          worlds
              .map(
                  world -> CompletableFuture.supplyAsync(() -> judged(world, cache, folder), cores))
              .toList();
      return findings.stream().map(CompletableFuture::join).toList();
    } finally {
      cores.shutdownNow();
    }
  }

  private static Finding judged(World world, BaselineCache cache, Path timelines) {
    Played atMax = Played.atMax(world, world.seconds());
    Baselines baselines = cache.of(world.seed(), () -> Baselines.of(world, atMax));
    Judge judge =
        new Judge(
            world,
            Played.of(world.scenario(), world.seconds()),
            atMax,
            baselines.references(world));
    Score score = Score.of(judge, EnumSet.allOf(Property.class));
    if (!score.holds()) {
      keep(timelines, world, describe(world, score), judge);
    }
    return new Finding(world, score, baselines);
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

  /** Describes a finding with the fewest events that violate its first property. */
  static String reduced(Finding failed) {
    Property property = failed.score().violations().keySet().iterator().next();
    World world =
        reduced(failed.world(), fewer -> new Judge(fewer).violation(property).isPresent());
    return describe(world, Score.of(new Judge(world), EnumSet.allOf(Property.class)));
  }

  private static String describe(World world, Score score) {
    return "seed %d: %s%n%s%n"
        .formatted(world.seed(), String.join("; ", score.violations().values()), world.scenario());
  }
}
