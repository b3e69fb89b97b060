package io.productify.optimizer.simulation.service;

import io.productify.optimizer.simulation.fault.Events;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.Clients.Request;
import io.productify.optimizer.view.baseline.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.LongToDoubleFunction;

/**
 * Plays every request: Poisson arrivals, which a proxy hands to the replicas in turn. Queues
 * outlast a step.
 */
public final class RequestService implements SimulatedService {

  private static final Quantiles GAPS = new Quantiles(share -> -StrictMath.log(1 - share));

  /** A proxy's health check notices a crash after this time. */
  private static final double HEALTH_CHECK_SECONDS = 10;

  private final ServiceProfile profile;
  private final LongToDoubleFunction load;
  private final Events events;
  private final SplittableRandom arrivals;
  private final SplittableRandom unwanted;
  private final Work work;
  private final Clients clients = new Clients();
  private final List<Replica> serving = new ArrayList<>();
  private final List<Replica> draining = new ArrayList<>();

  /** For each dead replica, until when the proxy still sends to it. */
  private final PriorityQueue<Double> dead = new PriorityQueue<>();

  private int turn;
  private int steps;
  private double busyReplicas = Double.NaN;

  /**
   * @param load requests per second, by the epoch second
   */
  public RequestService(
      ServiceProfile profile, LongToDoubleFunction load, Events events, long seed) {
    this.profile = profile;
    this.load = load;
    this.events = events;
    this.arrivals = new SplittableRandom(seed);
    this.unwanted = new SplittableRandom(~seed);
    this.work = new Work(profile, arrivals.split());
  }

  @Override
  public Traffic play(long epochSecond, int seconds, int ready) {
    double begin = (double) epochSecond;
    double end = begin + seconds;
    work.beginStep(events, epochSecond, seconds);
    stop(
        (int) events.begun(Fault.REPLICA_CRASH, epochSecond, seconds), begin, HEALTH_CHECK_SECONDS);
    stop(serving.size() - ready, begin, profile.dropSeconds);
    while (serving.size() < ready) {
      serving.add(
          new Replica(profile, work, clients, steps == 0 ? Double.NEGATIVE_INFINITY : begin));
    }
    send(
        begin,
        end,
        load.applyAsDouble(epochSecond + seconds / 2)
            * events.amount(Fault.SURGE, epochSecond).orElse(1));
    clients.count(
        Math.rint(seconds * events.mean(Fault.FREE_REQUESTS, epochSecond, seconds)),
        Traffic.NO_WORK_SECONDS);
    clients.countUnwanted(
        arrivalsOf(Fault.RATE_LIMITED, epochSecond, seconds),
        arrivalsOf(Fault.SCAN, epochSecond, seconds));
    serving.forEach(replica -> replica.advanceTo(end));
    draining.forEach(replica -> replica.advanceTo(end));
    draining.removeIf(Replica::isIdle);
    busyReplicas = Math.min(ready, work.spentSeconds() / seconds / profile.workers);
    steps++;
    return clients.endStep(seconds);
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

  /** Stops the newest replicas. Unless they drop requests, they finish those that they have. */
  private void stop(int replicas, double now, double dropSeconds) {
    for (int i = 0; i < replicas && !serving.isEmpty(); i++) {
      Replica newest = serving.remove(serving.size() - 1);
      if (dropSeconds > 0) {
        newest.kill(now);
        dead.add(now + dropSeconds);
      } else {
        draining.add(newest);
      }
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
    while (!dead.isEmpty() && dead.element() <= request.sentAt()) {
      dead.remove();
    }
    turn = turn + 1 < serving.size() + dead.size() ? turn + 1 : 0;
    if (turn < serving.size()) {
      serving.get(turn).accept(request);
    } else {
      clients.ended(request, Clients.End.REFUSED, request.sentAt());
    }
  }

  @Override
  public Snapshot snapshot(long epochSecond, int ready, int asked) {
    return new Snapshot(epochSecond, ready, busyReplicas, asked, 0, steps - 1);
  }

  @Override
  public double[] bucketBounds() {
    return Clients.BOUNDS.clone();
  }
}
