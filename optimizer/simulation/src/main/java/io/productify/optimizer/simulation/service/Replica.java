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
    boolean isOrphan() {
      return request.sentAt() == ORPHAN.sentAt();
    }

    @Override
    public int compareTo(InProgress other) {
      return Double.compare(doneAt, other.doneAt);
    }
  }

  /** Stands for a request that is worked on, although it has ended for client and proxy. */
  private static final Request ORPHAN = new Request(Double.NEGATIVE_INFINITY, 0);

  private final ServiceProfile profile;
  private final Work work;
  private final Clients clients;
  private final Start start;
  private final ArrayDeque<Request> queue = new ArrayDeque<>();
  private final PriorityQueue<InProgress> inProgress = new PriorityQueue<>();

  /** The requests at the head of the queue whose clients have left. */
  private int orphans;

  /** Seconds of work that have begun, and are not counted as CPU yet. */
  private double uncounted;

  private int begunInStep;
  private double workedInStep;
  private double recentWork;
  private double memoryShare;

  /**
   * The properties in which replicas differ.
   *
   * @param speed of its work, as a multiple of the usual one
   * @param weight its requests, as a multiple of the mean
   */
  record Start(double readyAt, double speed, double weight) {}

  Replica(ServiceProfile profile, Work work, Clients clients, Start start) {
    this.profile = profile;
    this.work = work;
    this.clients = clients;
    this.start = start;
  }

  Start start() {
    return start;
  }

  void accept(Request request) {
    accept(request, request.sentAt());
  }

  /** Takes a request that a proxy may have held. */
  void accept(Request request, double now) {
    advanceTo(now);
    if (work.failsAtOnce()) {
      clients.ended(request, End.FAILED, now);
      clients.finished(End.FAILED, Traffic.NO_WORK_SECONDS);
    } else if (inProgress.size() < work.workers() && queue.isEmpty() && orphans == 0) {
      begin(request, now);
    } else if (queue.size() + orphans < profile.queue) {
      queue.add(request);
    } else {
      clients.ended(request, profile.sheds ? End.SHED : End.REFUSED, now);
    }
  }

  private void begin(Request request, double now) {
    begunInStep++;
    work.countWaiting(Math.min(profile.timeoutSeconds, now - request.sentAt()));
    double spent = work.spentSeconds();
    inProgress.add(
        new InProgress(
            request,
            profile.hidesWaiting || (profile.countsInside && profile.threads == 0)
                ? now
                : request.sentAt(),
            work.doneAt(now, now - start.readyAt(), start.speed())));
    uncounted += work.spentSeconds() - spent;
  }

  /** Returns the mean number of workers that have worked in a step which ends now. */
  double countBusy(int seconds) {
    double counted = Math.min(uncounted, (double) seconds * work.workers());
    uncounted -= counted;
    return counted / seconds;
  }

  private double deadline(Request request) {
    return request.sentAt() + profile.timeoutSeconds;
  }

  /** Ends the requests that are done or given up by a time. */
  void advanceTo(double now) {
    while (!inProgress.isEmpty() && inProgress.element().doneAt() <= now) {
      InProgress done = inProgress.remove();
      double seconds = done.doneAt() - done.timedFrom() + work.secondsWithoutAWorker();
      workedInStep += seconds;
      clients.finished(done.isOrphan() ? End.TIMED_OUT : answer(done, seconds), seconds);
      expire(done.doneAt());
      while (queue.size() + orphans > 0 && inProgress.size() < work.workers()) {
        begin(orphans > 0 ? ORPHAN : queue.remove(), done.doneAt());
        orphans = Math.max(0, orphans - 1);
      }
    }
    expire(now);
  }

  private End answer(InProgress done, double seconds) {
    if (done.doneAt() > deadline(done.request())) {
      clients.ended(done.request(), End.TIMED_OUT, deadline(done.request()));
      return End.TIMED_OUT;
    }
    End end = work.end();
    clients.ended(done.request(), end, done.doneAt(), seconds);
    return end;
  }

  private void expire(double now) {
    while (!queue.isEmpty() && deadline(queue.element()) <= now) {
      Request abandoned = queue.remove();
      clients.ended(abandoned, End.TIMED_OUT, deadline(abandoned));
      orphans += profile.worksForLeftClients ? 1 : 0;
    }
  }

  /** Lets its memory, and its work of about two minutes, follow a step that has ended. */
  void endStep(int seconds) {
    profile.memory.ifPresent(
        own -> memoryShare = own.after(memoryShare, (double) begunInStep / seconds, seconds));
    recentWork += workedInStep - recentWork * seconds / 60;
    begunInStep = 0;
    workedInStep = 0;
  }

  double recentWork() {
    return recentWork;
  }

  double memoryShare() {
    return memoryShare;
  }

  /** Drops all requests. */
  void kill(double now) {
    inProgress.removeIf(InProgress::isOrphan);
    inProgress.forEach(begun -> clients.ended(begun.request(), End.REFUSED, now));
    queue.forEach(request -> clients.ended(request, End.REFUSED, now));
    inProgress.clear();
    queue.clear();
  }

  boolean isIdle() {
    return inProgress.isEmpty();
  }
}
