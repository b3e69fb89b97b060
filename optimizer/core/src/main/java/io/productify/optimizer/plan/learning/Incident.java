package io.productify.optimizer.plan.learning;

import io.productify.optimizer.learn.queue.QueueState;
import io.productify.optimizer.learn.resource.ModelWindow;
import io.productify.optimizer.learn.resource.Resource;
import io.productify.optimizer.plan.engine.Plan;
import io.productify.optimizer.plan.safety.UtilizationGuard;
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
   * Returns saturated replicas as an incident. The limit of their CPU has a unit, such as cores.
   */
  static Optional<Incident> of(
      UtilizationGuard guard, UtilizationGuard.Reading reading, double cpuLimit, String unit) {
    UtilizationGuard.Use use = reading.fullest();
    String size =
        " of %s %s"
            .formatted(
                Double.isFinite(cpuLimit) ? ResponseTimes.twoDigits(cpuLimit) : "some", unit);
    return remark(guard, reading)
        .map(_ ->
            new Incident(
                "replicas have reached their "
                    + use.limitName()
                    + (use.name().equals(Resource.CPU) ? size : ""),
                !guard.test().isOpen() && !guard.hidesLoad(reading)));
  }

  /** Says what is done about saturated replicas; empty if they are not. */
  static Optional<String> remark(UtilizationGuard guard, UtilizationGuard.Reading reading) {
    String limit = reading.fullest().limitName();
    if (guard.againstSaturation().isOpen()) {
      return Optional.of(
          "warm replicas have reached their %s: trying whether %d replicas help"
              .formatted(limit, guard.test().replicas()));
    }
    return Optional.of(
            guard.hidesLoad(reading)
                ? "warm replicas are at their %s, which hides the true load".formatted(limit)
                : "a container is at its %s, and more replicas did not help".formatted(limit))
        .filter(_ -> reading.fullest().isSaturated());
  }

  /** Returns the backlog of model servers, if they had one in the last seconds. */
  static Optional<Incident> ofWaitingRequests(ModelWindow servers, int seconds) {
    if (servers.hung() > 0) {
      return Optional.of(
          new Incident(
              "%d requests wait at a server that computes no tokens and needs a restart"
                  .formatted(Math.round(servers.hung())),
              Outlook.OPEN));
    }
    return Optional.of(servers)
        .filter(any -> servers.hadBacklog(seconds))
        .map(any ->
            new Incident(
                Math.round(servers.waiting())
                    + " requests wait"
                    + (servers.firstTokenSeconds() > 0
                        ? ", and a first token takes %s s"
                            .formatted(ResponseTimes.twoDigits(servers.firstTokenSeconds()))
                        : ""),
                Outlook.OPEN));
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
