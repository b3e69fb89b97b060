package io.productify.kubernetes.cluster;

import io.productify.client.Failure;

/** The API server has refused a request. */
public final class ApiFailure extends Failure {

  private final int status;

  public ApiFailure(int status, String message) {
    super(message);
    this.status = status;
  }

  /** Tells whether the object has changed since it was read. */
  public boolean isConflict() {
    return status == 409;
  }

  public boolean isNotFound() {
    return status == 404;
  }

  public boolean isForbidden() {
    return status == 403;
  }
}
