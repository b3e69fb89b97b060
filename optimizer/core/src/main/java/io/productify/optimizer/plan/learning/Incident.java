package io.productify.optimizer.plan.learning;

import io.productify.optimizer.learn.cpu.Saturation;
import io.productify.optimizer.learn.queue.QueueState;
import io.productify.optimizer.learn.resource.ModelWindow;
import io.productify.optimizer.learn.resource.Resource;
import io.productify.optimizer.plan.engine.Plan;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A harm that the plan answers.
 *
 * @param symptom with its figures, for the person on call
 */
public record Incident(String symptom, Outlook outlook) {

  /** The expected effect of more replicas. */
  public enum Outlook {
    /** They may help. */
    OPEN,
    /** They were tried, and did not help. */
    INEFFECTIVE,
    /** Retries keep even the highest count overloaded. */
    RETRY_STORM
  }

  private Incident(String symptom, boolean ineffective) {
    this(symptom, ineffective ? Outlook.INEFFECTIVE : Outlook.OPEN);
  }

  static Optional<Incident> of(Optional<Plan.Note> note, Supplier<String> symptom) {
    return note.map(known -> new Incident(symptom.get(), known.kind() == Plan.Note.Kind.NO_RELIEF));
  }

  /**
   * @param cpuLimit with its unit
   */
  static Optional<Incident> of(Saturation saturation, Saturation.Snapshot use, String cpuLimit) {
    return saturation
        .remark(use)
        .map(any ->
            new Incident(
                "replicas have reached their "
                    + use.limit()
                    + (use.resource().equals(Resource.CPU) ? " of " + cpuLimit : ""),
                !saturation.test().isOpen() && !saturation.hidesLoad(use)));
  }

  /** Returns the backlog of model servers, if they had one in the last seconds. */
  static Optional<Incident> ofWaitingRequests(ModelWindow servers, int seconds) {
    return Optional.of(servers)
        .filter(any -> servers.hadBacklog(seconds))
        .map(any ->
            new Incident(
                "%d requests wait, and a first token takes %s s"
                    .formatted(
                        Math.round(servers.waiting()),
                        ResponseTimes.twoDigits(servers.firstTokenSeconds())),
                Outlook.OPEN));
  }

  /** Formats the limit of a replica's CPU. */
  static String cpuLimit(double cores, String unit) {
    return (Double.isFinite(cores) ? ResponseTimes.twoDigits(cores) : "some") + " " + unit;
  }

  /** A backlog is one once it has used half of the promised time. */
  static Optional<Incident> ofQueue(QueueState queue) {
    QueueState.Figures figures = queue.figures();
    return Optional.of(
            new Incident(
                "the oldest of %d items waits %d s"
                    .formatted(figures.backlog(), figures.waitSeconds()),
                queue.inVain()))
        .filter(any -> queue.inVain() || 2 * figures.waitSeconds() > figures.maxWaitSeconds());
  }
}
