package io.productify.strategy.policy;

/** The name of a task group on Nomad. */
public record GroupName(String namespace, String job, String group) {

  public String text() {
    return namespace + "/" + job + "/" + group;
  }
}
