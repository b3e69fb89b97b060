package io.productify.optimizer.plan.limits;

import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.plan.request.Stage;
import io.productify.optimizer.plan.safety.PauseGuard;
import java.util.function.Function;

/**
 * The stage {@code limits}: narrows the limits of a request by its policy, the calendar and the
 * schedule, and restores a count that a deploy has reset.
 *
 * @param calendars the calendar of an application, by its name
 */
public record LimitsResolver(Function<String, LocalCalendar> calendars, PolicyResolver policies) {

  /** Returns a request with the limits of its policy, and no engine if that is switched off. */
  public PlanningContext withPolicy(PlanningContext context) {
    return new EnginePolicy(policies).applyTo(context);
  }

  /** Returns the limits, given the count of the last plan, or 0 if that is not known. */
  public EffectiveLimits resolveLimits(PlanningContext context, int lastCount) {
    context.begin(Stage.LIMITS);
    PlanRequest request = policies.narrow(context.request(), lastCount);
    Limits planned = CalendarLimits.of(calendars.apply(request.target().name()), context);
    int restored = request.reported().countReset() ? lastCount : 0;
    Limits scheduled = new Limits(planned.clamp(restored), planned.max());
    PlanRequest.Counts counts = request.counts();
    Limits policy = counts.limits();
    int max = scheduled.max() == 0 ? policy.max() : policy.clamp(scheduled.max());
    Limits limits = new Limits(policy.clamp(scheduled.min()), max);
    return new EffectiveLimits(
        request,
        scheduled,
        new Fleet(counts.current(), counts.pending(), limits, context.parameters().ramp()),
        new PauseGuard(
            context.parameters().pause(),
            policy.clamp(Math.max(restored, counts.current() + counts.pending())),
            context.now()));
  }
}
