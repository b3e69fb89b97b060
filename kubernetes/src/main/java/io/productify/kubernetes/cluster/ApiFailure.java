package io.productify.kubernetes.cluster;

import io.productify.client.Failure;

/** The API server has refused a request. */
public final class ApiFailure extends Failure {

  private final int status;

  public ApiFailure(int status, String message) {
    super(message);
    this.status = status;
  }

  /** Tells whether the object has changed since it was read, or its name is taken. */
  public boolean isConflict() {
    return status == 409;
  }

  public boolean isNotFound() {
    return status == 404;
  }

  /** Tells whether the user lacks a right. */
  public boolean isForbidden() {
    return status == 403 && !isDenied();
  }

  /** Tells whether validation or admission has refused the content of a write. */
  public boolean isRejected() {
    return status == 400 || status == 422 || isDenied();
  }

  /** Tells whether the request has come from no known user. */
  boolean isUnauthenticated() {
    return status == 401 || explain(this).contains("system:anonymous");
  }

  /** Admission webhooks and policies choose their own status, which is often 403. */
  private boolean isDenied() {
    return explain(this).matches("(?s).* denied (the )?request.*");
  }
}
