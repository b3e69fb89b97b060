package io.productify.optimizer.tools.doctor;

import io.productify.optimizer.learn.queue.Backlog;
import io.productify.optimizer.learn.queue.Partitions;
import io.productify.optimizer.load.QueueReading;
import java.util.ArrayList;
import java.util.List;

/** Checks the series of a queue. */
record QueueDiagnosis(QueueReading queue) {

  /** No policy is known here, so topics are judged as under a long promise. */
  private static final int MAX_WAIT_SECONDS = 600;

  List<Finding> findings() {
    List<Finding> findings = new ArrayList<>();
    Partitions.of(queue, new Partitions.Workers(MAX_WAIT_SECONDS))
        .ifPresent(partitions -> findings.addAll(ofBacklog(partitions)));
    String setup = queue.broker().setup();
    queue.doubt().map(why -> ofFinishedItems(why, setup)).ifPresent(findings::add);
    if (queue.countsDone() && queue.broker().mayCountArrivals() && !queue.countsArrivals()) {
      findings.add(
          Finding.note(
              "arrivals",
              "not counted, so items that leave unfinished may go unnoticed: " + setup));
    }
    queue.remarks().forEach(text -> findings.add(Finding.note("name", text)));
    return findings;
  }

  private Finding ofFinishedItems(String doubt, String setup) {
    String effect = doubt + ", so no worker is removed";
    return queue.countsDone()
        ? Finding.note("finished items", effect)
        : Finding.fault(
            "finished items",
            effect
                + ", and the late share is unknown. It appears with the first item if you "
                + setup);
  }

  private List<Finding> ofBacklog(Partitions partitions) {
    List<Finding> findings = new ArrayList<>();
    Backlog backlog = partitions.total();
    findings.add(
        Finding.ok(
            "backlog",
            "%d items, and the oldest has waited about %d s"
                .formatted(Math.round(backlog.items()), Math.round(partitions.waitSeconds()))));
    if (queue.broker().partitions() > 0) {
      findings.add(
          Finding.ok("partitions", queue.broker().partitions() + ", so at most as many workers"));
    }
    partitions.remarks().forEach(text -> findings.add(Finding.note("items", text)));
    return findings;
  }
}
