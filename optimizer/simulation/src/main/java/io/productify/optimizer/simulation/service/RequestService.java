package io.productify.optimizer.simulation.service;

import static io.productify.optimizer.simulation.service.Quantiles.GAPS;

import io.productify.optimizer.simulation.fault.Events;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.Clients.Request;
import io.productify.optimizer.view.baseline.Snapshot;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.LongToDoubleFunction;

/**
 * Plays every request: Poisson arrivals, which a {@link Balancer} hands to the replicas. Queues
 * outlast a step.
 */
public final class RequestService implements SimulatedService {

  /** A proxy's health check notices a crash after this time. */
  private static final double HEALTH_CHECK_SECONDS = 10;

  private final ServiceProfile profile;
  private final LongToDoubleFunction load;
  private final Events events;
  private final SplittableRandom arrivals;
  private final SplittableRandom unwanted;
  private final Work work;
  private final Clients clients;
  private final List<Replica> serving = new ArrayList<>();
  private final List<Replica> draining = new ArrayList<>();

  private final List<Request> held = new ArrayList<>();
  private final Balancer balancer;
  private final SplittableRandom differences;

  /** The replicas that a rollout has yet to replace. */
  private final List<Replica> old = new ArrayList<>();

  private double batchSeconds;
  private double nextBatchAt;
  private int steps;
  private Vitals vitals = Vitals.UNKNOWN;
  private double busyReplicas = Double.NaN;
  private List<CpuProfile.Use> cpu = List.of();

  /**
   * @param load requests per second, by the epoch second
   */
  public RequestService(
      ServiceProfile profile, LongToDoubleFunction load, Events events, long seed) {
    this.profile = profile;
    this.load = load;
    this.clients = new Clients(profile.countsInside);
    this.events = events;
    this.arrivals = new SplittableRandom(seed);
    this.unwanted = new SplittableRandom(~seed);
    this.work = new Work(profile, arrivals.split(), seed);
    this.differences = new SplittableRandom(seed).split().split();
    this.balancer = new Balancer(profile, differences.split());
  }

  @Override
  public Traffic play(long epochSecond, int seconds, int ready) {
    double begin = (double) epochSecond;
    double end = begin + seconds;
    double rate =
        load.applyAsDouble(epochSecond + seconds / 2)
            * events.amount(Fault.SURGE, epochSecond).orElse(1)
            * work.noise(NoiseProfile.Of.LOAD, epochSecond);
    work.beginStep(events, epochSecond, seconds, rate);
    work.contend(ready - events.amount(Fault.CONTENTION, epochSecond).orElse(ready));
    stopNewest(
        (int) events.begun(Fault.REPLICA_CRASH, epochSecond, seconds), begin, HEALTH_CHECK_SECONDS);
    stopNewest(serving.size() - ready, begin, profile.dropSeconds);
    while (serving.size() < ready) {
      serving.add(start(steps == 0 ? Double.NEGATIVE_INFINITY : begin));
    }
    rollOut(epochSecond, seconds);
    balancer.beginStep(serving, seconds);
    if (!serving.isEmpty()) {
      held.forEach(request -> serving.getFirst().accept(request, begin));
      held.clear();
    }
    send(begin, end, profile.noise.requests(rate));
    clients.count(
        Math.rint(seconds * events.mean(Fault.FREE_REQUESTS, epochSecond, seconds)),
        Traffic.NO_WORK_SECONDS);
    clients.countUnwanted(
        arrivalsOf(Fault.RATE_LIMITED, epochSecond, seconds),
        arrivalsOf(Fault.SCAN, epochSecond, seconds));
    serving.forEach(replica -> replica.advanceTo(end));
    draining.forEach(replica -> replica.advanceTo(end));
    draining.removeIf(Replica::isIdle);
    busyReplicas = Math.min(ready, work.spentSeconds() / seconds / work.workers());
    profile.cpu.ifPresent(own -> countCpu(own, epochSecond, seconds));
    endStep(end, seconds);
    steps++;
    return clients.endStep(seconds, work.waiting());
  }

  /** Kills the replicas whose memory is at its limit. */
  private void endStep(double end, int seconds) {
    if (!profile.countsInside && !profile.exportsPoolSize && profile.memory.isEmpty()) {
      return;
    }
    serving.forEach(replica -> replica.endStep(seconds));
    DoubleSummaryStatistics worked =
        serving.stream().mapToDouble(Replica::recentWork).summaryStatistics();
    List<Replica> dead =
        serving.stream()
            .filter(replica -> replica.memoryShare() >= 1 || hasLeaked(replica, end, seconds))
            .toList();
    vitals =
        new Vitals(
            worked.getMax() / worked.getAverage(),
            profile.exportsPoolSize
                ? work.workers()
                : profile.threads > 0 ? profile.threads : Double.NaN,
            serving.stream()
                .mapToDouble(Replica::memoryShare)
                .filter(share -> share > 0)
                .average()
                .orElse(Double.NaN),
            dead.size());
    serving.removeAll(dead);
    dead.forEach(replica -> stop(replica, end, HEALTH_CHECK_SECONDS));
  }

  /** Ages are spread evenly, so the oldest replica dies once in each share of a life. */
  private boolean hasLeaked(Replica replica, double now, int seconds) {
    double gap =
        profile.memory.map(MemoryProfile::lifeSeconds).orElse(Double.POSITIVE_INFINITY)
            / serving.size();
    return replica.equals(serving.get(0)) && now % gap < seconds;
  }

  @Override
  public Vitals vitals() {
    return vitals;
  }

  private void countCpu(CpuProfile own, long epochSecond, int seconds) {
    double size = events.amount(Fault.RESIZE, epochSecond).orElse(1);
    double spinning = events.amount(Fault.BUSY_LOOP, epochSecond).orElse(0);
    cpu =
        serving.stream()
            .map(each -> own.use(each.start().readyAt(), each.countBusy(seconds), size, spinning))
            .toList();
  }

  @Override
  public List<CpuProfile.Use> cpu() {
    return cpu;
  }

  private Replica start(double readyAt) {
    return new Replica(
        profile,
        work,
        clients,
        new Replica.Start(
            readyAt,
            1 + profile.speedSpread * differences.nextDouble(-1, 1),
            1 + profile.weightSpread * differences.nextDouble(-1, 1)));
  }

  /** An old replica stops when its successor is ready, so the count stays. */
  private void rollOut(long epochSecond, int seconds) {
    double begun = events.begun(Fault.ROLLOUT, epochSecond, seconds);
    if (begun > 0) {
      old.clear();
      old.addAll(serving);
      batchSeconds = begun;
      nextBatchAt = epochSecond + batchSeconds;
    }
    old.retainAll(serving);
    if (epochSecond >= nextBatchAt) {
      for (int i = 0; i < (serving.size() + 3) / 4 && !old.isEmpty(); i++) {
        Replica replaced = old.remove(0);
        serving.set(serving.indexOf(replaced), start((double) epochSecond));
        stop(replaced, (double) epochSecond, profile.dropSeconds);
      }
      nextBatchAt = epochSecond + batchSeconds;
    }
  }

  /** Draws the number of requests that a fault adds to a step. */
  private int arrivalsOf(Fault fault, long epochSecond, int seconds) {
    double left = seconds * events.mean(fault, epochSecond, seconds);
    int count = -1;
    for (; left > 0; count++) {
      left -= GAPS.draw(unwanted);
    }
    return Math.max(0, count);
  }

  private void stopNewest(int replicas, double now, double dropSeconds) {
    for (int i = 0; i < replicas && !serving.isEmpty(); i++) {
      stop(serving.removeLast(), now, dropSeconds);
    }
  }

  /** Unless a replica drops requests, it finishes those that it has. */
  private void stop(Replica replica, double now, double dropSeconds) {
    if (dropSeconds > 0) {
      replica.kill(now);
      balancer.sendsToADeadReplica(now + dropSeconds);
    } else {
      draining.add(replica);
    }
  }

  private void send(double begin, double end, double rate) {
    double now = begin;
    double arrival = begin + GAPS.draw(arrivals) / rate;
    while (Math.min(arrival, clients.nextRetryAt()) < end) {
      if (clients.nextRetryAt() < arrival) {
        now = Math.max(now, clients.nextRetryAt());
        route(clients.retry(now));
      } else {
        now = arrival;
        route(new Request(now, profile.retries));
        arrival += GAPS.draw(arrivals) / rate;
      }
    }
  }

  private void route(Request request) {
    Optional<Replica> chosen = balancer.choose(serving, request.sentAt());
    if (chosen.isPresent()) {
      chosen.get().accept(request);
    } else if (profile.held && serving.isEmpty()) {
      held.add(request);
    } else {
      clients.ended(request, Clients.End.REFUSED, request.sentAt());
    }
  }

  @Override
  public Snapshot snapshot(long epochSecond, int ready, int asked) {
    return new Snapshot(epochSecond, ready, busyReplicas, asked, held.size(), steps - 1);
  }

  @Override
  public double[] bucketBounds() {
    return Clients.BOUNDS.clone();
  }
}
