package io.productify.e2e.nomad;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.productify.control.Limits;
import io.productify.e2e.process.Unchecked;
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
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * The state of the simulated Nomad: jobs with task groups, an index that each change raises, and
 * the scale calls. The running count follows the desired count after the start delay.
 */
public final class Cluster implements AutoCloseable {
  static final String POLICIES = "/policies";
  static final String NODES = "/nodes";

  private static final int BAD_REQUEST = 400;
  private static final int NOT_FOUND = 404;

  private final Map<String, Version> versions = new HashMap<>();
  private final Map<GroupId, TaskGroup> groups = new LinkedHashMap<>();
  private final Map<String, ClusterNode> nodes = new TreeMap<>();
  private final List<ScaleCall> calls = new ArrayList<>();
  private final List<BiConsumer<GroupId, Long>> runningListeners = new CopyOnWriteArrayList<>();
  private final Executor starts;
  private long index = 10;
  private boolean closed;

  /** The state of a job, the policies or the nodes. Blocking queries wait until it is replaced. */
  private record Version(long index, CountDownLatch replaced) {}

  public Cluster(Duration startDelay) {
    this.starts = CompletableFuture.delayedExecutor(startDelay.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Registers a group; this count is desired and runs. */
  public void add(GroupId id, Limits limits, long count) {
    synchronized (this) {
      groups.put(id, new TaskGroup(limits, count));
      changed(id.job());
    }
    tellRunning(id, count);
  }

  /** Registers nodes. */
  public synchronized void addNodes(List<ClusterNode> added) {
    added.forEach(node -> nodes.put(node.name(), node));
    changed(NODES);
  }

  /** Sets the eligibility of a node; one that is not eligible is given no new work. */
  public synchronized void eligible(String node, boolean eligible) {
    nodes.put(node, Objects.requireNonNull(nodes.get(node), node).eligible(eligible, index + 1));
    changed(NODES);
  }

  /** Sets a count as an operator does, without a scale call. */
  public synchronized void scaledByHand(GroupId id, long count) {
    order(id, count);
    changed(id.job());
  }

  /** Sets the running count: allocations crash, or find no place. */
  public void running(GroupId id, long count) {
    synchronized (this) {
      group(id).run(count);
      changed(id.job());
    }
    tellRunning(id, count);
  }

  /** Calls the listener when the running count of a group changes. */
  public void onRunning(BiConsumer<GroupId, Long> listener) {
    runningListeners.add(listener);
  }

  public synchronized long desired(GroupId id) {
    return group(id).desired();
  }

  public synchronized long running(GroupId id) {
    return group(id).running();
  }

  /** Returns the accepted scale calls of a group. */
  public synchronized List<ScaleCall> calls(GroupId id) {
    return calls.stream().filter(call -> call.target().equals(id)).toList();
  }

  /**
   * Returns the index of the last change of a job (by name), {@link #POLICIES} or {@link #NODES}.
   */
  synchronized long index(String subject) {
    return version(subject).index();
  }

  private synchronized Version version(String subject) {
    return versions.computeIfAbsent(subject, _ -> new Version(index, new CountDownLatch(1)));
  }

  /** Waits until the index is above the given one, or the time is over. */
  void awaitIndexAbove(String subject, long seen, Duration wait) {
    Version current = version(subject);
    if (current.index() <= seen) {
      Unchecked.io(() -> current.replaced().await(wait.toMillis(), TimeUnit.MILLISECONDS));
    }
  }

  synchronized ObjectNode scaleStatus(String job) {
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
  }

  synchronized List<ObjectNode> nodes() {
    return nodes.values().stream().map(ClusterNode::stub).toList();
  }

  /** Accepts or refuses a scale request as Nomad does. */
  synchronized ObjectNode scale(ScaleRequest request) {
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
  }

  private void order(GroupId id, long count) {
    group(id).want(count);
    starts.execute(() -> settle(id, count));
  }

  private void settle(GroupId id, long count) {
    synchronized (this) {
      // A later order has replaced this one: its own start is on the way.
      if (closed || group(id).desired() != count) {
        return;
      }
      group(id).run(count);
      changed(id.job());
    }
    tellRunning(id, count);
  }

  private void tellRunning(GroupId id, long count) {
    runningListeners.forEach(listener -> listener.accept(id, count));
  }

  private TaskGroup group(GroupId id) {
    return Optional.ofNullable(groups.get(id))
        .orElseThrow(() ->
            groups.keySet().stream().anyMatch(known -> known.job().equals(id.job()))
                ? new RefusedException(
                    BAD_REQUEST, "task group \"%s\" does not exist in job".formatted(id.group()))
                : new RefusedException(NOT_FOUND, "job not found"));
  }

  private void changed(String subject) {
    version(subject).replaced().countDown();
    index++;
    versions.put(subject, new Version(index, new CountDownLatch(1)));
  }

  /** Stops all starts that are in progress. */
  @Override
  public synchronized void close() {
    closed = true;
  }
}
