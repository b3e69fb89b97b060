package io.productify.optimizer.simulation.service;

import java.util.Arrays;
import java.util.Comparator;
import java.util.PriorityQueue;

/** The clients of a service and its proxy: they count how requests end, and send bad ones again. */
final class Clients {

  /** The default buckets of Traefik, seconds. */
  static final double[] BOUNDS = {0.1, 0.3, 1.2, 5};

  private static final double BACKOFF_SECONDS = 1;

  /** One try of a client. */
  record Request(double sentAt, int retriesLeft) {}

  /** The ends of a request. */
  enum End {
    ANSWERED,
    /** A 500 that no count prevents. */
    FAILED,
    /** A 502 or 503: no replica took it, or its replica stopped. */
    REFUSED,
    /** A 429 of a full replica. */
    SHED,
    /** A 499 of a client that no longer needs the answer. */
    LEFT,
    /** A 499 of a client that has waited too long. */
    TIMED_OUT
  }

  private final PriorityQueue<Request> retries =
      new PriorityQueue<>(Comparator.comparingDouble(Request::sentAt));
  private final double[] within = new double[BOUNDS.length];
  private final boolean inside;
  private double requests;
  private double failed;
  private double abandoned;
  private double refused;
  private double notFound;
  private double seconds;
  private double sent;
  private double lost;
  private double attempts;
  private double lostAttempts;

  /**
   * @param inside whether only the replicas count, so that no request without a worker shows
   */
  Clients(boolean inside) {
    this.inside = inside;
  }

  /** Counts a request that a worker has finished, whether its client still waits or not. */
  void finished(End end, double workSeconds) {
    if (inside) {
      count(1, workSeconds);
      failed += end == End.FAILED ? 1 : 0;
    }
  }

  void ended(Request request, End end, double at) {
    ended(request, end, at, at - request.sentAt());
  }

  void ended(Request request, End end, double at, double responseSeconds) {
    refused += end == End.SHED ? 1 : 0;
    if (!inside) {
      count(end == End.SHED ? 0 : 1, responseSeconds);
      abandoned += end == End.LEFT || end == End.TIMED_OUT ? 1 : 0;
      failed += end == End.FAILED || end == End.REFUSED ? 1 : 0;
    }
    boolean isLost = end == End.REFUSED || end == End.SHED || end == End.TIMED_OUT;
    attempts++;
    lostAttempts += isLost ? 1 : 0;
    if (end != End.ANSWERED && end != End.LEFT && request.retriesLeft() > 0) {
      retries.add(new Request(at + BACKOFF_SECONDS, request.retriesLeft() - 1));
    } else {
      sent++;
      lost += isLost ? 1 : 0;
    }
  }

  /** Counts requests at the proxy alone. */
  void count(double number, double responseSeconds) {
    requests += number;
    seconds += number * responseSeconds;
    for (int i = 0; i < BOUNDS.length; i++) {
      within[i] += responseSeconds <= BOUNDS[i] ? number : 0;
    }
  }

  /** Counts the requests of a rate limiter and of a scanner. */
  void countUnwanted(double limited, double scanned) {
    refused += limited;
    notFound += scanned;
  }

  /** Returns the time of the next retry; infinite if none waits. */
  double nextRetryAt() {
    return retries.isEmpty() ? Double.POSITIVE_INFINITY : retries.element().sentAt();
  }

  Request retry(double now) {
    return new Request(now, retries.remove().retriesLeft());
  }

  /** Returns the traffic of a step, and begins the next. */
  Traffic endStep(int length, double waiting) {
    Traffic traffic =
        new Traffic(
            new Traffic.Counted(
                requests / length,
                failed / length,
                seconds / length,
                Arrays.stream(within).map(count -> count / length).toArray(),
                new Traffic.ClientErrors(abandoned / length, refused / length, notFound / length)),
            sent / length,
            lost / length,
            attempts / length,
            lostAttempts / length,
            waiting);
    Arrays.fill(within, 0);
    requests = 0;
    failed = 0;
    abandoned = 0;
    refused = 0;
    notFound = 0;
    seconds = 0;
    sent = 0;
    lost = 0;
    attempts = 0;
    lostAttempts = 0;
    return traffic;
  }
}
