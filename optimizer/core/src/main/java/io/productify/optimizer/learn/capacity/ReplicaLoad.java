package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.resource.Work;

/**
 * A load of one replica, kept both as a rate and as the work that it was. Heavier requests and
 * smaller replicas therefore lower the rate that it stands for. Immutable.
 *
 * @param rate lighter requests restore at most this rate, because the time saved may not be that of
 *     the bottleneck
 * @param work that of a request, times its rate
 */
record ReplicaLoad(double rate, Work work) {
  static final ReplicaLoad NONE = new ReplicaLoad(0, Work.UNKNOWN);

  static ReplicaLoad of(double rate, Work request) {
    return new ReplicaLoad(rate, request.times(rate));
  }

  /** Returns the requests per second that are this load, if each takes some work. */
  double rateAt(Work request) {
    return work.ratios(request).reduce(rate, Math::min);
  }

  ReplicaLoad max(ReplicaLoad other) {
    return new ReplicaLoad(Math.max(rate, other.rate), work.max(other.work));
  }

  ReplicaLoad times(double factor) {
    return new ReplicaLoad(factor * rate, work.times(factor));
  }

  /** Adds the measures of a request that are known for the first time. */
  ReplicaLoad completedBy(Work request) {
    return new ReplicaLoad(rate, work.completedBy(request.times(rateAt(request))));
  }

  /** Returns the response time up to which the whole rate holds. */
  double seconds() {
    return rate > 0 ? work.responseSeconds() / rate : 0;
  }

  ReplicaLoad withSeconds(double seconds) {
    return new ReplicaLoad(rate, work.withResponseSeconds(rate * seconds));
  }

  ReplicaLoad exchange(Checkpoint state) {
    return new ReplicaLoad(state.number("highest_rate", rate), work.exchange(state));
  }
}
