package io.productify.optimizer.telemetry;

import io.productify.optimizer.view.Excerpt;
import io.quarkus.logging.LoggingFilter;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.logging.Filter;
import java.util.logging.Formatter;
import java.util.logging.LogRecord;
import org.jboss.logmanager.formatters.PatternFormatter;

/**
 * Log filter that keeps each message on one line. Messages contain text from callers, Prometheus,
 * Nomad and the database, which could otherwise forge log lines. Stack traces keep their lines, but
 * the messages in them are escaped too.
 */
@LoggingFilter(name = "plain")
public final class PlainLog implements Filter {

  private static final Formatter WORDS = new PatternFormatter("%s");

  @Override
  public boolean isLoggable(LogRecord entry) {
    String message = String.valueOf(WORDS.formatMessage(entry));
    String line = Excerpt.line(message);
    if (!line.equals(message)) {
      entry.setMessage(line);
      // Without parameters, the message is not formatted again.
      entry.setParameters(null);
    }
    if (entry.getThrown() != null) {
      entry.setThrown(PlainThrowable.of(entry.getThrown(), new IdentityHashMap<>()));
    }
    return true;
  }

  /** Copy of an exception with its message on one line. */
  // The message already begins with the type of the original.
  @SuppressWarnings("OverrideThrowableToString")
  private static final class PlainThrowable extends Throwable {

    private static final long serialVersionUID = 1;

    private PlainThrowable(Throwable original) {
      super(Excerpt.line(original.toString()));
      setStackTrace(original.getStackTrace());
    }

    /**
     * Returns the exception with its causes.
     *
     * @param seen copies made so far, because causes can form a circle
     */
    static Throwable of(Throwable original, Map<Throwable, Throwable> seen) {
      if (original instanceof PlainThrowable || seen.containsKey(original)) {
        return seen.getOrDefault(original, original);
      }
      PlainThrowable plain = new PlainThrowable(original);
      seen.put(original, plain);
      if (original.getCause() != null) {
        plain.initCause(of(original.getCause(), seen));
      }
      for (Throwable suppressed : original.getSuppressed()) {
        plain.addSuppressed(of(suppressed, seen));
      }
      return plain;
    }

    @Override
    public synchronized Throwable fillInStackTrace() {
      return this;
    }

    @Override
    public String toString() {
      return String.valueOf(getMessage());
    }
  }
}
