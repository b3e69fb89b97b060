package io.productify.optimizer.simulation.fault;

/** A kind of trouble. Each says what its amount means, if it has one. */
public enum Fault {
  /** The load is the amount times the usual one. */
  SURGE,
  /** Replicas are replaced by others with the amount times the throughput, and again at the end. */
  RELEASE,
  /** Replicas have only this share of their workers, and a request takes as long as before. */
  SMALLER_POOL,
  /** New replicas replace the old ones, a quarter of them after each so many seconds. */
  ROLLOUT,
  /** This share of the requests takes twenty times the work. */
  COSTLY_REQUESTS,
  /** A dependency or a bug fails this share of the requests. */
  FAILING_DEPENDENCY,
  /** A dependency holds each worker for so many seconds more. */
  SLOW_DEPENDENCY,
  /** A dependency takes only so many requests per second from all replicas together. */
  SHARED_LIMIT,
  /** So many more requests per second get a 200 without work, as from a cache. */
  FREE_REQUESTS,
  /** So many more requests per second get a 429 from a rate limiter. */
  RATE_LIMITED,
  /** So many more requests per second get a 404 without work. */
  SCAN,
  /** So many replicas crash, and the orchestrator replaces them. */
  REPLICA_CRASH,
  /** The cluster has no room for another replica. */
  FULL_CLUSTER,
  /** The orchestrator refuses every order. */
  REFUSED_ORDERS,
  /** The scrapes of so many proxies fail. */
  LOST_SCRAPES,
  /** Samples reach Prometheus so many seconds late. */
  LATE_SCRAPES,
  /** Prometheus takes so many seconds for an answer. */
  SLOW_PROMETHEUS,
  /** Prometheus cannot be reached. */
  PROMETHEUS_AWAY,
  /** The store of the state cannot be reached. */
  STORE_AWAY,
  /** An engine takes so many seconds for a plan. */
  SLOW_SOLVER,
  /** The optimizer is stopped cleanly, and starts again at the end. */
  RESTART,
  /** The optimizer is killed, and starts again at the end. */
  OPTIMIZER_CRASH,
  /** Requests go to the other optimizer from now on. Both keep running. */
  FAILOVER;

  /** Returns an event of this kind that begins at once and lasts. */
  public Event of(double amount) {
    return new Event(this, amount, 0, Event.LASTING);
  }

  /**
   * Returns an event that needs no amount and begins at once, with a length such as {@code 90s}.
   */
  public Event lasting(String length) {
    return of(1).lasting(length);
  }

  /** Returns an event that needs no amount, begins at once, and takes no time. */
  public Event once() {
    return lasting("0s");
  }
}
