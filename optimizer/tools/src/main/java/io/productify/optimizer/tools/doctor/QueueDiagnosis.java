package io.productify.optimizer.tools.doctor;

import io.productify.optimizer.learn.queue.Backlog;
import io.productify.optimizer.learn.queue.Partitions;
import io.productify.optimizer.load.QueueReading;
import io.productify.optimizer.tools.doctor.Diagnosis.Finding;
import io.productify.optimizer.tools.doctor.Diagnosis.State;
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
    queue
        .doubt()
        .ifPresent(why ->
            findings.add(
                queue.countsDone()
                    ? new Finding(State.NOTE, "finished items", why + ", so no worker is removed")
                    : new Finding(
                        State.FAULT,
                        "finished items",
                        "%s, so no worker is removed, and the late share is unknown. It appears with the first item if you %s"
                            .formatted(why, setup))));
    if (queue.countsDone() && queue.broker().mayCountArrivals() && !queue.countsArrivals()) {
      findings.add(
          new Finding(
              State.NOTE,
              "arrivals",
              "not counted, so items that leave unfinished may go unnoticed: " + setup));
    }
    queue.remarks().forEach(text -> findings.add(new Finding(State.NOTE, "name", text)));
    return findings;
  }

  private List<Finding> ofBacklog(Partitions partitions) {
    List<Finding> findings = new ArrayList<>();
    Backlog backlog = partitions.total();
    findings.add(
        new Finding(
            State.OK,
            "backlog",
            "%d items, and the oldest has waited about %d s"
                .formatted(Math.round(backlog.items()), Math.round(partitions.waitSeconds()))));
    if (queue.broker().partitions() > 0) {
      findings.add(
          new Finding(
              State.OK,
              "partitions",
              queue.broker().partitions() + ", so at most as many workers"));
    }
    partitions.remarks().forEach(text -> findings.add(new Finding(State.NOTE, "items", text)));
    return findings;
  }
}
