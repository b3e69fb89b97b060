package io.productify.e2e.nomad;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The state of the simulated Nomad: jobs with task groups, an index that each change raises, and
 * the scale calls. The running count follows the desired count after the start delay.
 */
public final class Cluster implements AutoCloseable {
  static final String POLICIES = "/policies";
  static final String NODES = "/nodes";

  private static final int BAD_REQUEST = 400;
  private static final int NOT_FOUND = 404;

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final Map<String, Subject> subjects = new HashMap<>();
  private final Map<GroupId, TaskGroup> groups = new LinkedHashMap<>();
  private final Map<String, ClusterNode> nodes = new TreeMap<>();
  private final List<ScaleCall> calls = new ArrayList<>();
  private final List<BiConsumer<GroupId, Long>> runningListeners = new ArrayList<>();
  private final Executor starts;
  private long index = 10;
  private boolean closed;

  /** A job, the policies or the nodes; blocking queries wait for its index. */
  private static final class Subject {
    private final Condition changed;
    private long index;

    private Subject(Condition changed, long index) {
      this.changed = changed;
      this.index = index;
    }
  }

  public Cluster(Duration startDelay) {
    this.starts = CompletableFuture.delayedExecutor(startDelay.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Registers a group; this count is desired and runs. */
  public void add(GroupId id, CountLimits limits, long count) {
    change(id.job(), () -> groups.put(id, new TaskGroup(limits, count)));
    tellRunning(id, count);
  }

  /** Registers nodes. */
  public void addNodes(List<ClusterNode> added) {
    change(NODES, () -> added.forEach(node -> nodes.put(node.name(), node)));
  }

  /** Sets the eligibility of a node; one that is not eligible is given no new work. */
  public void eligible(String node, boolean eligible) {
    change(
        NODES,
        () ->
            nodes.compute(
                node,
                (name, known) ->
                    Objects.requireNonNull(known, name).eligible(eligible, index + 1)));
  }

  /** Sets a count as an operator does, without a scale call. */
  public void scaledByHand(GroupId id, long count) {
    change(id.job(), () -> order(id, count));
  }

  /** Sets the running count: allocations crash, or find no place. */
  public void running(GroupId id, long count) {
    change(id.job(), () -> group(id).run(count));
    tellRunning(id, count);
  }

  /** Calls the listener when the running count of a group changes. */
  public void onRunning(BiConsumer<GroupId, Long> listener) {
    locked(() -> runningListeners.add(listener));
  }

  public long desired(GroupId id) {
    return locked(() -> group(id).desired());
  }

  public long running(GroupId id) {
    return locked(() -> group(id).running());
  }

  /** Returns the accepted scale calls of a group. */
  public List<ScaleCall> calls(GroupId id) {
    return locked(() -> calls.stream().filter(call -> call.target().equals(id)).toList());
  }

  /** Waits for a scale call of a group. */
  public Optional<ScaleCall> awaitCall(GroupId id, Duration limit, Predicate<ScaleCall> wanted) {
    lock.lock();
    try {
      long left = limit.toNanos();
      while (true) {
        Optional<ScaleCall> found =
            calls.stream().filter(call -> call.target().equals(id)).filter(wanted).findFirst();
        if (found.isPresent() || left <= 0) {
          return found;
        }
        left = changed.awaitNanos(left);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Returns the index of the last change of a job (by name), {@link #POLICIES} or {@link #NODES}.
   */
  long index(String subject) {
    return locked(() -> subject(subject).index);
  }

  private Subject subject(String name) {
    return subjects.computeIfAbsent(name, absent -> new Subject(lock.newCondition(), index));
  }

  /** Waits until the index is above the given one, or the time is over. */
  void awaitIndexAbove(String subject, long seen, Duration wait) {
    lock.lock();
    try {
      Subject watched = subject(subject);
      long left = wait.toNanos();
      while (watched.index <= seen && left > 0) {
        left = watched.changed.awaitNanos(left);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      lock.unlock();
    }
  }

  ObjectNode scaleStatus(String job) {
    return locked(() -> {
      ObjectNode status = JsonNodeFactory.instance.objectNode();
      status.put("JobID", job).put("Namespace", "default").put("JobStopped", false);
      status.put("JobCreateIndex", 1).put("JobModifyIndex", index);
      ObjectNode taskGroups = status.putObject("TaskGroups");
      groups.forEach((id, group) -> {
        if (id.job().equals(job)) {
          taskGroups.set(id.group(), group.status());
        }
      });
      if (taskGroups.isEmpty()) {
        throw new RefusedException(NOT_FOUND, "job not found");
      }
      return status;
    });
  }

  List<ObjectNode> nodes() {
    return locked(() -> nodes.values().stream().map(ClusterNode::stub).toList());
  }

  /** Accepts or refuses a scale request as Nomad does. */
  ObjectNode scale(ScaleRequest request) {
    return locked(() -> {
      GroupId id = request.target();
      TaskGroup group = group(id);
      request.refuseIllegal(group.limits());
      changed(id.job());
      calls.add(request.accepted(group.desired()));
      group.record(request.event(group.desired(), index));
      request.count().ifPresent(count -> order(id, count));
      ObjectNode answer = JsonNodeFactory.instance.objectNode();
      answer.put("EvalID", "eval-" + index).put("EvalCreateIndex", index);
      return answer.put("JobModifyIndex", index).put("Warnings", "");
    });
  }

  private void order(GroupId id, long count) {
    group(id).want(count);
    starts.execute(() -> settle(id, count));
  }

  private void settle(GroupId id, long count) {
    boolean still =
        locked(() -> {
          // A later order has replaced this one: its own start is on the way.
          if (closed || group(id).desired() != count) {
            return false;
          }
          group(id).run(count);
          changed(id.job());
          return true;
        });
    if (still) {
      tellRunning(id, count);
    }
  }

  private void tellRunning(GroupId id, long count) {
    locked(() -> List.copyOf(runningListeners)).forEach(listener -> listener.accept(id, count));
  }

  private TaskGroup group(GroupId id) {
    return Optional.ofNullable(groups.get(id))
        .orElseThrow(() ->
            groups.keySet().stream().anyMatch(known -> known.job().equals(id.job()))
                ? new RefusedException(
                    BAD_REQUEST, "task group \"%s\" does not exist in job".formatted(id.group()))
                : new RefusedException(NOT_FOUND, "job not found"));
  }

  private void change(String subject, Runnable change) {
    lock.lock();
    try {
      change.run();
      changed(subject);
    } finally {
      lock.unlock();
    }
  }

  private void changed(String subject) {
    index++;
    subject(subject).index = index;
    subject(subject).changed.signalAll();
    changed.signalAll();
  }

  private <T> T locked(Supplier<T> read) {
    lock.lock();
    try {
      return read.get();
    } finally {
      lock.unlock();
    }
  }

  /** Stops all starts that are in progress. */
  @Override
  public void close() {
    locked(() -> closed = true);
  }
}
