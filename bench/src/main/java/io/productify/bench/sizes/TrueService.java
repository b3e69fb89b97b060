package io.productify.bench.sizes;

import io.productify.optimizer.simulation.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.LongToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * What a service really needs, which no sizer is told. Seconds count from the end of its history.
 *
 * @param load requests per second
 * @param parts its program, and perhaps a sidecar
 * @param mostRate what a replica serves with any number of cores
 * @param first how it runs before any advice
 */
record TrueService(
    Traits traits,
    LongToDoubleFunction load,
    List<Part> parts,
    double mostRate,
    int startupSeconds,
    Deployment first) {

  static final int DAY = 86_400;
  static final int WEEK = 7 * DAY;
  static final int MIN_REPLICAS = 2;

  /** The mean loads in cores. */
  static final List<Double> CLASSES = List.of(0.2, 2.0, 20.0);

  /**
   * The marks of a service. They follow from its number, so any 60 in a row have them in equal
   * shares.
   */
  record Traits(
      double meanCores,
      boolean muchMemory,
      boolean bounded,
      boolean rightSize,
      boolean traced,
      boolean eventLoop) {

    static Traits of(int number) {
      boolean bounded = number / 3 % 3 == number % 3;
      boolean eventLoop = bounded && number % 4 == 1;
      return new Traits(
          CLASSES.get(number % 3),
          number % 2 == 0,
          bounded,
          number % 5 == 0,
          number / 3 % 4 == 1,
          eventLoop);
    }
  }

  /**
   * One container.
   *
   * @param fixedGibibytes by the second
   */
  record Part(
      String name,
      double idleCores,
      double coresOfARequest,
      LongToDoubleFunction fixedGibibytes,
      double gibibytesOfACore) {

    double cores(double rate) {
      return idleCores + coresOfARequest * rate;
    }

    double gibibytes(long second, double rate) {
      return fixedGibibytes.applyAsDouble(second) + gibibytesOfACore * coresOfARequest * rate;
    }
  }

  /** Draws a service. A traced one has the CPU and the memory of a real job. */
  static TrueService of(int number, List<GoogleJob> jobs) {
    Traits traits = Traits.of(number);
    SplittableRandom random = new SplittableRandom(number);
    Optional<GoogleJob> job =
        Optional.of(jobs.get(random.nextInt(jobs.size()))).filter(_ -> traits.traced);
    double seconds = random.nextDouble(0.004, 0.04);
    LongToDoubleFunction shape = job.map(GoogleJob::cpu).orElseGet(() -> shape(random));
    double mean = fortnight().mapToDouble(shape).average().orElseThrow();
    double scale = traits.meanCores * random.nextDouble(0.7, 1.4) / seconds / mean;
    long noiseSeed = random.nextLong();
    double noise = random.nextDouble(0.01, 0.05);
    LongToDoubleFunction load =
        second ->
            scale
                * shape.applyAsDouble(second)
                * (1 + noise * new SplittableRandom(noiseSeed + second).nextGaussian());

    double fixed = traits.muchMemory ? random.nextDouble(1.5, 3) : random.nextDouble(0.1, 0.35);
    LongToDoubleFunction memory = job.map(GoogleJob::memory).orElseGet(() -> weeklyPeak(random));
    List<Part> parts = new ArrayList<>();
    parts.add(
        new Part(
            "app",
            random.nextDouble(0.005, 0.04),
            seconds,
            second -> fixed * memory.applyAsDouble(second),
            0.25));
    if (random.nextInt(3) == 0) {
      parts.add(new Part("proxy", 0.005, 0.05 * seconds, _ -> 0.06, 0.25));
    }
    double peak = fortnight().mapToDouble(load).max().orElseThrow();
    Deployment first = Deployment.drawn(traits, parts, peak, random);
    // Its pool, its lock or its one thread is full somewhat above the rates that it runs at.
    double ran =
        first.hpaTarget() > 0 ? first.rateOfTheHpa(parts) / 0.7 : peak / first.count() / 0.85;
    double mostRate =
        traits.eventLoop
            ? (1 - parts.getFirst().idleCores) / seconds
            : traits.bounded ? ran * random.nextDouble(1, 1.3) : Double.POSITIVE_INFINITY;
    return new TrueService(traits, load, parts, mostRate, 60 * random.nextInt(1, 4), first);
  }

  /** Returns the steps of five minutes of a history. */
  static LongStream fortnight() {
    return LongStream.iterate(-2L * WEEK, second -> second < 0, second -> second + 300);
  }

  /** A shop or a daily wave, with quieter weekends and a level that wanders over days. */
  private static LongToDoubleFunction shape(SplittableRandom random) {
    double depth = random.nextDouble(0.3, 0.9);
    LongToDoubleFunction day =
        random.nextInt(3) == 0
            ? Scenario.shop(1)
            : second -> 1 - depth * (1 + wave(second + 3 * 3600, DAY)) / 2;
    double weekend = random.nextDouble(0.5, 1);
    double wandering = random.nextDouble(3, 30) * DAY;
    return second -> {
      double weekday = (double) Math.floorMod(second, WEEK) / DAY;
      double resting = Math.clamp(4 * (1 - Math.abs(weekday - 6)), 0, 1);
      return day.applyAsDouble(second)
          * (1 - (1 - weekend) * resting)
          * (1 + 0.08 * wave(second, wandering));
    };
  }

  /** A third of the services need more memory for an hour of each week. */
  private static LongToDoubleFunction weeklyPeak(SplittableRandom random) {
    int hour = random.nextInt(WEEK / 3600);
    double height = random.nextInt(3) == 0 ? random.nextDouble(1.2, 1.6) : 1;
    double period = random.nextDouble(0.2, 3) * DAY;
    return second ->
        (1 + 0.03 * wave(second, period))
            * (Math.floorMod(second, WEEK) / 3600 == hour ? height : 1);
  }

  private static double wave(long second, double period) {
    return StrictMath.sin(2 * Math.PI * (double) second / period);
  }

  /** Returns the requests per second of a full replica that gets a multiple of its requests. */
  double throughput(Deployment deployment, double multiple) {
    return IntStream.range(0, parts.size())
        .mapToDouble(i ->
            Math.max(1e-3, multiple * deployment.sizes().get(i).cores() - parts.get(i).idleCores)
                / parts.get(i).coresOfARequest)
        .reduce(mostRate, Math::min);
  }

  /** Returns it some weeks later. */
  TrueService after(int weeks) {
    long shift = (long) weeks * WEEK;
    return new TrueService(
        traits,
        second -> load.applyAsDouble(second + shift),
        parts,
        mostRate,
        startupSeconds,
        first);
  }
}
