package io.productify.optimizer.validate;

/**
 * A mistake or a doubt.
 *
 * @param subject the job, service or object; empty for the whole file
 * @param text the cause and the remedy
 */
record Finding(boolean isError, String subject, String text) {
  static Finding error(String subject, String text) {
    return new Finding(true, subject, text);
  }

  static Finding warning(String subject, String text) {
    return new Finding(false, subject, text);
  }

  String line(String file) {
    return "%s: %s: %s%s"
        .formatted(
            file, isError ? "error" : "warning", subject.isEmpty() ? "" : subject + ": ", text);
  }
}
