package io.productify.e2e.nomad;

/** Nomad refuses a request with this status. */
final class RefusedException extends RuntimeException {
  private final int status;

  RefusedException(int status, String message) {
    super(message);
    this.status = status;
  }

  int status() {
    return status;
  }
}
