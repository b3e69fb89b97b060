package io.productify.optimizer.simulation.service;

import static io.productify.optimizer.simulation.service.Quantiles.GAPS;

import io.productify.optimizer.simulation.fault.Events;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.ModelProfile.Lengths;
import io.productify.optimizer.view.baseline.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongToDoubleFunction;
import java.util.stream.Stream;

/**
 * Plays every request to the servers of a language model. A request is lost if its first token is
 * late, or if its client gives up. A replica that is removed ends its responses first.
 */
public final class ModelService implements SimulatedService {

  private final ModelProfile profile;
  private final long seed;
  private final LongToDoubleFunction load;
  private final Events events;
  private final SplittableRandom arrivals;
  private final SplittableRandom choices;
  private final ModelCounters counters;
  private final List<ModelReplica> serving = new ArrayList<>();
  private final List<ModelReplica> draining = new ArrayList<>();
  private int steps;

  /**
   * The servers and their clients.
   *
   * @param limitSeconds the time within which a client wants its first token
   */
  public record Setup(ModelProfile profile, double limitSeconds, long seed) {}

  /**
   * @param load requests per second, by the epoch second
   */
  public ModelService(Setup setup, LongToDoubleFunction load, Events events) {
    this.profile = setup.profile();
    this.seed = setup.seed();
    this.load = load;
    this.events = events;
    this.arrivals = new SplittableRandom(seed);
    this.choices = arrivals.split();
    this.counters = new ModelCounters(setup.limitSeconds());
  }

  @Override
  public Traffic play(long epochSecond, int seconds, int ready) {
    while (serving.size() > ready) {
      draining.add(serving.removeLast());
    }
    while (serving.size() < ready) {
      serving.add(new ModelReplica(profile, counters, steps == 0 ? 0 : (double) epochSecond));
    }
    ModelReplica.Release release =
        new ModelReplica.Release(
            factor(Fault.RELEASE, epochSecond),
            (int) Math.ceil(profile.slots * factor(Fault.SMALLER_POOL, epochSecond)));
    send(epochSecond, seconds, release);
    double end = (double) (epochSecond + seconds);
    serving.forEach(replica -> replica.advanceTo(end, release));
    draining.forEach(replica -> replica.advanceTo(end, release));
    draining.removeIf(replica -> replica.open() == 0);
    steps++;
    return counters.endStep(seconds);
  }

  private double factor(Fault fault, long epochSecond) {
    return events.amount(fault, epochSecond).orElse(1);
  }

  private void send(long epochSecond, int seconds, ModelReplica.Release release) {
    double rate =
        load.applyAsDouble(epochSecond + seconds / 2)
            * factor(Fault.SURGE, epochSecond)
            * profile.noise.factor(NoiseProfile.Of.LOAD, seed, epochSecond);
    double longer =
        factor(Fault.LONGER_PROMPTS, epochSecond)
            * profile.noise.factor(NoiseProfile.Of.WORK, seed, epochSecond);
    for (double after = GAPS.draw(arrivals) / rate;
        after < seconds;
        after += GAPS.draw(arrivals) / rate) {
      Lengths drawn = profile.lengths.get(arrivals.nextInt(profile.lengths.size()));
      double now = (double) epochSecond + after;
      if (serving.isEmpty()) {
        counters.gaveUp();
      } else {
        choose(now, release)
            .accept(now, new Lengths((int) Math.ceil(longer * drawn.prompt()), drawn.answer()));
      }
    }
  }

  private ModelReplica choose(double now, ModelReplica.Release release) {
    ModelReplica first = serving.get(choices.nextInt(serving.size()));
    ModelReplica second =
        profile.balancesAtRandom ? first : serving.get(choices.nextInt(serving.size()));
    first.advanceTo(now, release);
    second.advanceTo(now, release);
    return second.open() < first.open() ? second : first;
  }

  /** Returns the series of all replicas together, beside those of their first tokens. */
  public List<Exported> exported() {
    Stream<Exported> gauges =
        Stream.of(
            new Exported("waiting", () -> serving.stream().mapToInt(ModelReplica::waiting).sum()),
            new Exported(
                "most running",
                () -> serving.stream().mapToInt(ModelReplica::running).max().orElse(0)),
            new Exported(
                "used cache", () -> serving.stream().mapToDouble(ModelReplica::usedCache).sum()));
    return Stream.concat(counters.exported(), gauges).toList();
  }

  /** A reactive autoscaler sees the running and the waiting requests, as a share of the slots. */
  @Override
  public Snapshot snapshot(long epochSecond, int ready, int asked) {
    double open = serving.stream().mapToInt(ModelReplica::open).sum();
    return new Snapshot(
        epochSecond, ready, steps == 0 ? Double.NaN : open / profile.slots, asked, 0, steps - 1);
  }

  @Override
  public double[] bucketBounds() {
    return ModelCounters.BOUNDS.clone();
  }
}
