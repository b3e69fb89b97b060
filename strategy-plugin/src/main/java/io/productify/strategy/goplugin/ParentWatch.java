package io.productify.strategy.goplugin;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * Stops the plugin when the agent or the launcher is gone. A killed process cannot tell the plugin
 * itself.
 */
public final class ParentWatch {

  private static final Duration INTERVAL = Duration.ofMillis(500);

  private ParentWatch() {}

  /**
   * Stops {@code server} within half a second after one of its ancestors ends.
   *
   * @param ancestors process ids of the parent, its parent and so on
   */
  public static void stopWithOneOf(List<Long> ancestors, PluginServer server) {
    Thread.ofPlatform()
        .daemon()
        .name("parent-watch")
        .start(() -> {
          while (!isOneGone(ancestors)) {
            LockSupport.parkNanos(INTERVAL.toNanos());
          }
          server.requestStop("the host is gone");
        });
  }

  // After the end of its parent a process gets a new one. If the system does not report a parent,
  // it counts as alive.
  private static boolean isOneGone(List<Long> ancestors) {
    Optional<ProcessHandle> descendant = Optional.of(ProcessHandle.current());
    for (long expected : ancestors) {
      Optional<ProcessHandle> parent = descendant.flatMap(ProcessHandle::parent);
      if (parent.isPresent() && parent.get().pid() != expected) {
        return true;
      }
      descendant = parent;
    }
    return false;
  }
}
