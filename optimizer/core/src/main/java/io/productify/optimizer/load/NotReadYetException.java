package io.productify.optimizer.load;

/**
 * A reading has had to wait for the first ones of other applications, as after a start with a large
 * fleet. Its store answers, so its count stays.
 */
public final class NotReadYetException extends RuntimeException {

  public NotReadYetException() {
    super("the load is not read yet, because many applications are read for the first time");
  }
}
