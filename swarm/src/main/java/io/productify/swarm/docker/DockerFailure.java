package io.productify.swarm.docker;

import io.productify.client.Failure;

/**
 * An outage, a leader election or a conflict. A write that fails so may still have been applied.
 */
public final class DockerFailure extends Failure {

  public DockerFailure(String message) {
    super(message);
  }

  DockerFailure(String what, Throwable cause) {
    super(what, cause);
  }
}
