package io.productify.optimizer.plan.reason;

import io.productify.optimizer.load.source.Orchestrator;
import io.productify.optimizer.plan.request.PlanRequest;
import java.util.Optional;

/** Says what becomes of an order, as far as the caller has told. */
public record OrderRemarks(PlanRequest request, int count) {

  /** Returns why the count will not take effect; empty if it is expected to. */
  public Optional<String> refusal() {
    PlanRequest.Reported reported = request.reported();
    int running = request.counts().current();
    boolean refused = reported.orderRefused() && count > running;
    return reported
        .blockedBy()
        .filter(any -> refused || count < running || count > running + request.counts().pending())
        .map("blocked by "::concat)
        .or(() ->
            Optional.of("no replica starts for this scale-up, as " + usualCauses())
                .filter(any -> refused));
  }

  private String usualCauses() {
    return isOnKubernetes()
        ? "during a deployment or in a full cluster"
        : "in a cooldown, a deployment or a full cluster";
  }

  private boolean isOnKubernetes() {
    return Orchestrator.ofSource(request.check().source()) == Orchestrator.KUBERNETES;
  }

  /** Returns the last parts of a reason. */
  public String text() {
    int pending = request.counts().pending();
    String fate = request.reported().orderRefused() ? "requested and not running" : "starting";
    return (pending == 0 ? "" : "; %d %s %s".formatted(pending, pending == 1 ? "is" : "are", fate))
        + refusal().map("; "::concat).orElse("")
        + (waitsForARollout() ? "; a rollout blocks scaling, so run prepare-deploy before it" : "");
  }

  private boolean waitsForARollout() {
    PlanRequest.Reported reported = request.reported();
    return !isOnKubernetes()
        && reported.rollingOut()
        && reported.blockedBy().isPresent()
        && count > request.counts().current() + request.counts().pending();
  }
}
