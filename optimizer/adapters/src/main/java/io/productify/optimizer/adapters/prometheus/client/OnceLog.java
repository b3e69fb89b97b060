package io.productify.optimizer.adapters.prometheus.client;

import io.productify.optimizer.load.BoundedMap;
import java.util.Collections;
import java.util.Set;
import org.jboss.logging.Logger;

/**
 * Logs each warning once. After {@value #MOST_REMEMBERED} other warnings it may be logged again.
 * Thread-safe.
 */
public final class OnceLog {

  private static final int MOST_REMEMBERED = 1000;
  private static final int LONGEST = 300;

  private final Logger log;
  private final Set<String> logged =
      Collections.synchronizedSet(
          Collections.newSetFromMap(BoundedMap.leastRecentlyUsed(MOST_REMEMBERED)));

  public OnceLog(Class<?> category) {
    this.log = Logger.getLogger(category);
  }

  /**
   * Logs a warning, unless it was logged before.
   *
   * @param occasion key of the warning; a warning with the same key is not logged again
   * @param message text, which is shortened to one line
   */
  public void warn(String occasion, String message) {
    if (logged.add(occasion)) {
      String line = message.replaceAll("\\p{Cntrl}", " ");
      log.warn(line.length() > LONGEST ? line.substring(0, LONGEST) + "..." : line);
    }
  }

  /** Logs what a failure means, once for each cause. */
  public void warn(String consequence, Throwable failure) {
    String message = consequence + ": " + QueryFailure.joined(failure).getMessage();
    warn(message, message);
  }
}
