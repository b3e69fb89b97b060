package io.productify.kubernetes.reconcile;

import java.util.concurrent.atomic.LongAdder;

/** What the controller has done since its start. Thread-safe. */
record Counters(LongAdder reconciles, LongAdder errors, LongAdder scales, LongAdder statusWrites) {

  Counters() {
    this(new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder());
  }

  String text(long ready, long notReady) {
    return counter("reconciles", "Reconciliations of a resource.", reconciles)
        + counter("errors", "Reconciliations that could not write their result.", errors)
        + counter("scales", "Changes of a count.", scales)
        + counter("status_writes", "Changes of a status.", statusWrites)
        + """
        # HELP pfy_controller_resources Resources by their condition Ready; 0 unless it is the leader.
        # TYPE pfy_controller_resources gauge
        pfy_controller_resources{ready="true"} %s
        pfy_controller_resources{ready="false"} %s
        """
            .formatted(ready, notReady);
  }

  private static String counter(String name, String help, LongAdder value) {
    return "# HELP %1$s %2$s\n# TYPE %1$s counter\n%1$s %3$s\n"
        .formatted("pfy_controller_" + name + "_total", help, value.sum());
  }
}
