package io.productify.optimizer.simulation.fault;

import java.util.EnumSet;
import java.util.Set;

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
  FAILOVER,
  /** So many items come into a queue at once. */
  BATCH,
  /** All waiting items of a queue are removed, or Kafka's offsets are set past them. */
  PURGE,
  /** So many single items of a queue take the whole time of the event. */
  LONG_ITEMS,
  /**
   * So many more items per second come to RabbitMQ, and workers hold each for ten minutes before it
   * is due.
   */
  HELD_ITEMS,
  /** This share of the items goes to one partition of Kafka, beside its part of the others. */
  HOT_PARTITION,
  /** So many items per second go to a topic of Kafka that the group has left. */
  LEFT_TOPIC,

  /** Replicas have the amount times their workers, and so their CPU request and limit. */
  RESIZE,

  /** Each replica uses so many cores more without any request, as in a busy loop. */
  BUSY_LOOP,

  /**
   * More replicas than this contend for a database. Workers of a queue then finish fewer items in
   * all, and each further replica of a service fails a twentieth of the requests.
   */
  CONTENTION,
  /** The prompts to a model are the amount times as long. */
  LONGER_PROMPTS;

  /** Returns the kinds that need no queue. */
  public static Set<Fault> ofAnyLoad() {
    return EnumSet.range(SURGE, FAILOVER);
  }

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
