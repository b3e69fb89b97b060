package io.productify.optimizer.simulation.service;

import io.productify.optimizer.simulation.service.Clients.End;
import io.productify.optimizer.simulation.service.Clients.Request;
import java.util.ArrayDeque;
import java.util.PriorityQueue;

/**
 * Workers behind a first-in first-out queue. Work that has begun goes on when its client gives up.
 */
final class Replica {

  private record InProgress(Request request, double timedFrom, double doneAt)
      implements Comparable<InProgress> {
    @Override
    public int compareTo(InProgress other) {
      return Double.compare(doneAt, other.doneAt);
    }
  }

  private final ServiceProfile profile;
  private final Work work;
  private final Clients clients;
  private final double readyAt;
  private final ArrayDeque<Request> queue = new ArrayDeque<>();
  private final PriorityQueue<InProgress> inProgress = new PriorityQueue<>();

  Replica(ServiceProfile profile, Work work, Clients clients, double readyAt) {
    this.profile = profile;
    this.work = work;
    this.clients = clients;
    this.readyAt = readyAt;
  }

  void accept(Request request) {
    advanceTo(request.sentAt());
    if (work.failsAtOnce()) {
      clients.ended(request, End.FAILED, request.sentAt());
    } else if (inProgress.size() < profile.workers) {
      begin(request, request.sentAt());
    } else if (queue.size() < profile.queue) {
      queue.add(request);
    } else {
      clients.ended(request, profile.sheds ? End.SHED : End.REFUSED, request.sentAt());
    }
  }

  private void begin(Request request, double now) {
    inProgress.add(
        new InProgress(
            request,
            profile.hidesWaiting ? now : request.sentAt(),
            work.doneAt(now, now - readyAt)));
  }

  private double deadline(Request request) {
    return request.sentAt() + profile.timeoutSeconds;
  }

  /** Ends the requests that are done or given up by a time. */
  void advanceTo(double now) {
    while (!inProgress.isEmpty() && inProgress.element().doneAt() <= now) {
      InProgress done = inProgress.remove();
      if (done.doneAt() > deadline(done.request())) {
        clients.ended(done.request(), End.TIMED_OUT, deadline(done.request()));
      } else {
        clients.ended(
            done.request(),
            work.end(),
            done.doneAt(),
            done.doneAt() - done.timedFrom() + profile.waitSeconds);
      }
      expire(done.doneAt());
      if (!queue.isEmpty()) {
        begin(queue.remove(), done.doneAt());
      }
    }
    expire(now);
  }

  private void expire(double now) {
    while (!queue.isEmpty() && deadline(queue.element()) <= now) {
      Request abandoned = queue.remove();
      clients.ended(abandoned, End.TIMED_OUT, deadline(abandoned));
    }
  }

  /** Drops all requests. */
  void kill(double now) {
    inProgress.forEach(begun -> clients.ended(begun.request(), End.REFUSED, now));
    queue.forEach(request -> clients.ended(request, End.REFUSED, now));
    inProgress.clear();
    queue.clear();
  }

  boolean isIdle() {
    return inProgress.isEmpty();
  }
}
