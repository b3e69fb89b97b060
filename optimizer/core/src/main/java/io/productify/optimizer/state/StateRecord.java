package io.productify.optimizer.state;

import io.productify.optimizer.load.Allocation;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.plan.engine.reactive.ReactiveState;
import io.productify.optimizer.plan.engine.reactive.Trigger;
import java.util.List;
import java.util.Set;

/** A value that survives a restart. Only the newest value of each key is kept. */
public sealed interface StateRecord {

  /** Returns the key: facts with equal keys replace each other. */
  Object key();

  /** Tells whether another instance may need the fact for the application's next request. */
  default boolean isChange() {
    return false;
  }

  /**
   * The last known size of a replica.
   *
   * @param group Nomad task group, may be empty
   * @param owner see {@link ScalingTarget#sizeOwner}
   * @param task Nomad task
   * @param allocation CPU and memory of one replica
   */
  record ReplicaSize(String group, String owner, String task, Allocation allocation)
      implements StateRecord {
    @Override
    public Object key() {
      return List.of("size", group, owner, task);
    }
  }

  /**
   * The last known response time.
   *
   * @param app application
   * @param seconds per request
   */
  record ResponseTime(String app, double seconds) implements StateRecord {
    @Override
    public Object key() {
      return List.of("response", app);
    }
  }

  /**
   * All that was learned of an application. Unlike the other records it is not replaced by a later
   * one, but only by one whose author has read it or written it. Each write raises the version.
   *
   * @param version the stored one; in a document to save, the one that its author has read, or 0
   * @param author tells the states of one instance apart, since it may forget an application and
   *     meet it again
   * @param text in the form of {@code Checkpoint}
   */
  record Document(ScalingTarget target, long version, long author, String text)
      implements StateRecord {
    @Override
    public Object key() {
      return List.of("document", target);
    }
  }

  /**
   * The rate of one replica above which its answers were slower than a latency.
   *
   * @param latencySeconds the latency
   * @param target the scaled group
   * @param requestsPerSecond the rate
   */
  record LatencyLimit(double latencySeconds, ScalingTarget target, double requestsPerSecond)
      implements StateRecord {
    @Override
    public Object key() {
      return List.of("latency", target);
    }
  }

  /**
   * The name that an application on Nomad keeps; see {@link ApplicationNames}.
   *
   * @param load see {@link Identity#loadDigest}
   * @param check the newest version of its check
   * @param formerPolicy the ID of the policy that had it before; may be empty
   * @param namespaced whether a plan has ever read its load within a namespace
   */
  record Name(
      ScalingTarget target, String load, Check check, String formerPolicy, boolean namespaced)
      implements StateRecord {

    /**
     * A check of a scaling policy.
     *
     * @param matchers see {@link Identity#matchersDigest}
     * @param stated group and key by its own settings
     */
    public record Check(
        ScalingTarget.Placement place, String name, String matchers, String stated) {

      boolean isVersionOf(Check other) {
        return place.policyId().equals(other.place.policyId()) && name.equals(other.name);
      }

      boolean readsLike(Check other) {
        // Two checks of one policy may each watch a task.
        boolean sibling =
            place.policyId().equals(other.place.policyId())
                && !place.task().equals(other.place.task());
        return place.text().equals(other.place.text())
            && matchers.equals(other.matchers)
            && !sibling;
      }
    }

    Name after(Name asked) {
      String policy = check.place.policyId();
      return new Name(
          target,
          load,
          asked.check,
          policy.equals(asked.check.place.policyId()) ? formerPolicy : policy,
          namespaced);
    }

    @Override
    public Object key() {
      return keyOf(target);
    }

    static Object keyOf(ScalingTarget target) {
      return List.of("name", target.group(), target.app());
    }
  }

  /**
   * The last count that was answered.
   *
   * @param target the scaled group
   * @param count replicas, at least 0
   */
  record AskedCount(ScalingTarget target, int count) implements StateRecord {
    @Override
    public Object key() {
      return target;
    }

    @Override
    public boolean isChange() {
      return true;
    }
  }

  /**
   * The last change of a count by an engine with cooldowns.
   *
   * @param target the scaled group
   * @param change both counts and the time
   * @param triggers that asked for the change
   */
  record Acted(ScalingTarget target, ReactiveState.Acted change, Set<Trigger> triggers)
      implements StateRecord {

    public Acted {
      triggers = Set.copyOf(triggers);
    }

    @Override
    public Object key() {
      return keyOf(target);
    }

    /** Returns the key of the last change of a target. */
    public static Object keyOf(ScalingTarget target) {
      return List.of("acted", target);
    }

    @Override
    public boolean isChange() {
      return true;
    }
  }
}
