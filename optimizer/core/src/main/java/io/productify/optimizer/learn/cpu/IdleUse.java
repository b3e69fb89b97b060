package io.productify.optimizer.learn.cpu;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Learns the cores that a replica uses without any work. An autoscaler moves load and count
 * together, so their levels cannot tell that. The jump of the use at a change of the count can:
 *
 * <pre>
 *   idle use = (use after - use before) / (count after - count before)
 * </pre>
 *
 * <p>Left in the load, idle use would order the replicas that cause more of it. But the use follows
 * the count also at full replicas, and while the load rises. So every jump can lower the estimate.
 * It rises only by jumps to the highest count of the window, with the lowest use of a replica.
 */
public final class IdleUse {

  /** The use beside a change is the mean of at most this time. */
  private static final int PLATEAU_SECONDS = 180;

  /** Across a longer change the load may have changed too. */
  private static final int LONGEST_CHANGE_SECONDS = 420;

  /** An estimate is wrong by at most so many standard errors. */
  private static final double SURE = 2;

  /** Any load changes by this share within some minutes. */
  private static final double PRECISION = 0.01;

  /** A smaller change, as a share of the ceiling, is not worth a new forecast. */
  private static final double NOTABLE = 0.1;

  private final CpuWindow cpu;
  private final double ceilingCores;

  /** The standard deviation of a point, as a share of the use, by its usual change. */
  private final double noise;

  private IdleUse(CpuWindow cpu, double ceilingCores) {
    this.cpu = cpu;
    this.ceilingCores = ceilingCores;
    this.noise =
        IntStream.range(1, cpu.grid().length())
            .mapToDouble(i -> Math.abs(Math.log(cpu.steadyCores(i) / cpu.steadyCores(i - 1))))
            .filter(Double::isFinite)
            .average()
            .orElse(1);
  }

  /** The points from one until before another, at which one count serves. */
  private record Plateau(int from, int until, double count) {}

  /**
   * @param addsRoom whether replicas below the ceiling grew to their highest count and lowest use
   */
  private record Jump(double cores, double error, boolean addsRoom) {

    double weight() {
      return 1 / (error * error);
    }
  }

  /** Returns the idle use after a window. It stays unless the window contradicts it. */
  public static double after(double known, CpuWindow cpu, double ceilingCores) {
    double next = new IdleUse(cpu, ceilingCores).estimate(known);
    return Math.abs(next - known) > NOTABLE * ceilingCores ? next : known;
  }

  private double estimate(double known) {
    List<Plateau> plateaus = plateaus();
    List<Jump> jumps =
        IntStream.range(1, plateaus.size())
            .mapToObj(i -> jump(plateaus.subList(0, i), plateaus.get(i)))
            .flatMap(Optional::stream)
            .toList();
    double most =
        DoubleStream.concat(
                jumps.stream().mapToDouble(jump -> jump.cores + SURE * jump.error),
                plateaus.stream().mapToDouble(one -> mean(one.from, one.until)))
            .min()
            .orElse(known);
    List<Jump> telling =
        jumps.stream()
            .filter(jump -> jump.addsRoom && jump.cores - SURE * jump.error <= most)
            .toList();
    double weight = telling.stream().mapToDouble(Jump::weight).sum();
    double mean = telling.stream().mapToDouble(jump -> jump.cores * jump.weight()).sum() / weight;
    // A single jump may be that of the load.
    boolean higher =
        telling.stream().filter(jump -> jump.cores - jump.error > known).count() > 1
            && mean - SURE / Math.sqrt(weight) > known;
    return Math.max(0, Math.min(most, higher ? mean : known));
  }

  private List<Plateau> plateaus() {
    List<Plateau> found = new ArrayList<>();
    int length = cpu.grid().length();
    int from = 0;
    for (int i = 1; i <= length; i++) {
      if (i == length
          || Double.isNaN(cpu.steadyCores(i) + cpu.steadyCores(from))
          || cpu.serving(i) != cpu.serving(from)) {
        if (cpu.steadyCores(from) >= 0) {
          found.add(new Plateau(from, i, cpu.serving(from)));
        }
        from = i;
      }
    }
    return found;
  }

  /** The error has the noise of both means, and what a trend beside the change would add. */
  private Optional<Jump> jump(List<Plateau> earlier, Plateau after) {
    Plateau before = earlier.getLast();
    int step = cpu.grid().stepSeconds();
    double added = after.count - before.count;
    if (added == 0 || (after.from - before.until) * step > LONGEST_CHANGE_SECONDS) {
      return Optional.empty();
    }
    int points = Math.max(1, PLATEAU_SECONDS / step);
    Plateau left =
        new Plateau(Math.max(before.from, before.until - points), before.until, before.count);
    Plateau right =
        new Plateau(after.from, Math.min(after.until, after.from + points), after.count);
    double distance = (right.from + right.until - left.from - left.until) / 2.0;
    double variance = Math.pow(PRECISION * use(left), 2);
    for (Plateau side : List.of(left, right)) {
      variance +=
          Math.pow(noise * use(side), 2) / (side.until - side.from)
              + Math.pow(distance * trend(side), 2);
    }
    return Optional.of(
            new Jump(
                (use(right) - use(left)) / added,
                Math.sqrt(variance) / Math.abs(added),
                mean(left.from, left.until) <= ceilingCores
                    && earlier.stream().allMatch(one -> hasMoreRoom(right, one))))
        .filter(jump -> Double.isFinite(jump.weight()));
  }

  private boolean hasMoreRoom(Plateau later, Plateau earlier) {
    double chance = PRECISION + noise / Math.sqrt(later.until - later.from);
    return later.count > earlier.count
        && mean(later.from, later.until) <= (1 + chance) * mean(earlier.from, earlier.until);
  }

  /** Returns the change of the use from point to point, beyond its noise. */
  private double trend(Plateau side) {
    int half = (side.until - side.from) / 2;
    if (half == 0) {
      return 0;
    }
    double change =
        side.count
            * Math.abs(mean(side.until - half, side.until) - mean(side.from, side.from + half));
    return Math.max(0, change - noise * use(side) * Math.sqrt(2.0 / half)) / half;
  }

  private double use(Plateau side) {
    return side.count * mean(side.from, side.until);
  }

  private double mean(int from, int until) {
    return IntStream.range(from, until).mapToDouble(cpu::steadyCores).average().orElseThrow();
  }
}
