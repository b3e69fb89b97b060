package io.productify.strategy.nomad;

import io.productify.control.Limits;
import io.productify.strategy.policy.GroupName;

/**
 * The scaling policy inside a job, as one of its checks finds it.
 *
 * @param id stays through all versions of the job, and differs between clusters
 * @param limits those of the {@code scaling} block
 * @param check tells that check from the others, and from its own earlier versions
 */
public record JobPolicy(String id, GroupName name, Limits limits, String check) {

  /** Stands for a policy in a file, of which Nomad knows only the task group. */
  public static JobPolicy inAFile(GroupName name) {
    return new JobPolicy("", name, Limits.of(0, 0), "");
  }

  public boolean isInAFile() {
    return id.isEmpty();
  }
}
