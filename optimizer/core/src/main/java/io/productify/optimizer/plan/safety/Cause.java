package io.productify.optimizer.plan.safety;

import java.util.List;

/**
 * The causes that a short reason can name, and whether the person on call has to act. The table of
 * reasons in the manual is generated from them.
 */
public enum Cause {
  SERVED(
      "the load is %s, and a replica has served %s",
      "",
      "The count follows the load. These replicas have been seen to serve that rate well.",
      "117 requests/s",
      "31"),
  ESTIMATED(
      "the load is %s, and a replica is estimated to serve %s",
      "",
      "No replica has been measured at that rate yet. It follows from the history or a stated limit, or the replicas are nearly idle.",
      "117 requests/s",
      "40"),
  GUESSED(
      "the load is %s, and a replica is guessed to serve %s",
      "",
      "Nothing has been measured yet, or only the size of a replica is known. If this stays, [set the capacity](../loads.md#state-the-limit-of-a-replica).",
      "117 requests/s",
      "40"),
  MEASURED(
      "%s %s %% busy, and the target is %s %%",
      "",
      "The capacity follows from the [utilization](../how-it-decides.md#measured-utilization) of the resource that fills first.",
      "threads are",
      "93",
      "85"),
  TYPED(
      "the load is %s, and a replica serves %s",
      "", "The capacity is configured, or a backlog has shown it.", "117 requests/s", "40"),
  CEILING(
      "the load is %s, and a replica may use %s",
      "", "The load is [CPU](../loads.md#cpu), and that is its ceiling.", "12 cores", "1.6"),
  LOAD(
      "the load is %s",
      "", "Requests have no weight in the demand, so other work sets the count.", "117 requests/s"),
  HEADROOM(
      "the load is %s, and the forecast with headroom is %s",
      "",
      "The forecast or the [headroom](../how-it-decides.md#the-slo-and-the-error-budget) needs them. A lower `service_level` keeps less.",
      "117 requests/s",
      "160"),
  BACKLOG(
      "the load is %s, and the backlog is %s",
      "", "These items will be done within `max_wait`.", "93 items/s", "1873"),
  MINIMUM(
      "that is the minimum, and the load needs %s", "", "A lower `min` would save replicas.", "1"),
  STEP_DOWN(
      "one step on the way to the %s that the load needs",
      "", "`max_scale_down` limits how many replicas one step removes.", "4"),
  PROBE(
      "a scale-down test checks whether these are enough",
      "",
      "A [scale-down test](../how-it-decides.md#scale-down-tests) is undone if requests fail or slow down. To end it at once, [pause scale-downs](../operate.md#pause-scaling) and raise the minimum. No test exceeds the [allowed load](../how-it-decides.md#the-allowed-load)."),
  PROVEN_RATE(
      "%s would need only %s, but fewer are not known to be enough",
      "",
      "The count falls only as far as the rates that replicas have already served allow. Further steps need a stated limit and scale-down tests, which observe mode does not have.",
      "117 requests/s",
      "3"),
  RECENT_WORK(
      "the load of the last minutes needed these replicas",
      "",
      "The counter [cannot show an overload](../loads.md#counters-inside-the-replicas), so the count follows a fall late."),
  UNMEASURED(
      "no replica is removed until the utilization is measured again",
      "",
      "The series of a resource are missing. No count falls until it is [measured](../how-it-decides.md#measured-utilization) again, for at most 15 minutes."),
  ABOVE_THE_ALLOWED_LOAD(
      "fewer replicas would exceed their allowed %s now", "",
      "The forecast or the counted load asks for fewer than [what is measured now](../how-it-decides.md#checks-against-the-newest-measurements).",
          "CPU"),
  ABOVE_THE_CEILING(
      "the use of %s is above its ceiling", "",
      "The counted load [does not explain that use](../how-it-decides.md#checks-against-the-newest-measurements), so replicas are added as by an HPA.",
          "CPU"),
  EXPENSIVE_HOUR(
      "requests took more CPU at this time on earlier days",
      "",
      "The replicas for [recurring work](../how-it-decides.md#measured-utilization) come before it."),
  ROLLOUT(
      "new replicas of the rollout may be slow at first",
      "",
      "On Kubernetes a [rollout](../how-it-decides.md#safety-rules) gets a quarter more replicas than its load needs."),
  NEW_REQUESTS(
      "requests wait for a replica, or have just come",
      "",
      "With a minimum of 0, [one replica runs](../nomad.md#scale-a-service-to-zero) while the check's query is above zero, or an activator holds requests."),
  MEMORY(
      "fewer might use over 90 %% of their memory",
      "",
      "A higher memory limit would [allow fewer](../how-it-decides.md#replicas-that-die). On Nomad, replace `memory_max = -1` by a number."),
  DROPPED_ITEMS(
      "with fewer, the broker might drop items",
      "",
      "The queue has a length limit or a time to live."),
  RULE(
      "%s",
      "",
      "An [event, a schedule](../how-it-decides.md#events-and-schedules) or a [reactive rule](advanced.md#reactive-rules) has set the count.",
      "at least 15 by the calendar"),
  PAUSED(
      "%s",
      "",
      "An operator has [paused](../operate.md#pause-scaling) this direction. The sentence that follows says until when.",
      "the load needs 4"),
  FIRST_DAY(
      "less than a day of CPU is known",
      "No action is needed",
      "No count falls on the first day, unless you set `max_cpu_utilization`."),
  TRIAL(
      "%s, so more replicas are being tried",
      "No action yet",
      "This is a [scale-up test](../how-it-decides.md#scale-up-tests), which slow responses start too. Its replicas are removed within minutes if they do not help.",
      "20 % of the requests fail"),
  CATCHING_UP(
      "%s, and these work off the backlog",
      "No action yet",
      "The workers stay until the [queue](../loads.md#queue-workers) has caught up.",
      "the oldest of 5755 items waits 95 s"),
  NO_RELIEF(
      "%s, and more replicas did not help",
      "Look for a bug or a failing dependency",
      "Replicas were added, and the errors or slow responses went on.",
      "20 % of the requests fail"),
  CONTENTION(
      "more replicas lowered the throughput",
      "Look for locks or a connection limit",
      "The replicas compete for something that they share, so the count [stays below that of the scale-up](../how-it-decides.md#scale-up-tests)."),
  OUTAGE(
      "most requests fail at saturated replicas, so none is removed",
      "Look for retries or a stalled dependency",
      "The count falls again once half of the requests succeed, or the replicas have room."),
  RETRY_STORM(
      "%s, and retries seem to overload even the maximum",
      "Shed load or pause the retries",
      "Far more requests come than before, and fewer succeed. [Scaling cannot end this](../runbook.md#productifyretrystorm).",
      "94 % of the requests fail"),
  HARM_AT_MAXIMUM(
      "%s, and that is the maximum",
      "Raise it",
      "`max` or a schedule leaves no room for more.",
      "5 % of the requests are refused"),
  PARTITIONS(
      "%s, and each partition has its worker",
      "Add partitions", "More workers would get no items.", "the oldest of 5755 items waits 95 s"),
  NOT_SCALED(
      "%s, and this mode adds none",
      "Check your own autoscaler",
      "In observe and assist mode, your autoscaler has to react to an incident.",
      "5 % of the requests fail"),
  ROLLBACK(
      "requests failed, and this count last served well",
      "No action unless it returns",
      "A [rollback](../how-it-decides.md#rollback) eases by itself. If it returns, lower `requests_per_second_per_replica`."),
  OVERLOADED(
      "fewer were overloaded, or are not known to be enough",
      "No action is needed",
      "Replicas that ended an [overload](../how-it-decides.md#rollback) are kept for a time."),
  DEATH(
      "with fewer, a replica died or was restarted",
      "Check its memory and its log",
      "The count stays above the one at which [a replica died](../how-it-decides.md#replicas-that-die). On Nomad, a restart by a `template` counts too."),
  MAXIMUM(
      "that is the maximum, and the load needs %s",
      "Raise it", "Requests may not fail yet, but the headroom is gone.", "14"),
  STEP_UP(
      "the ramp or the budget allows no more, and the load needs %s",
      "No action unless it lasts",
      "Raise `max_scale_up` or `cost_budget_per_hour` if the count stays behind.",
      "12"),
  BLOCKED(
      "%s",
      "Check the orchestrator",
      "The orchestrator [does not carry out the scale-up](../runbook.md#productifyscaleuprefused).",
      "no replica starts for this scale-up, as in a cooldown, a deployment or a full cluster"),
  VANISHED_LOAD(
      "%s",
      "Check that traffic reaches the service",
      "The usual count [stays](../how-it-decides.md#safety-rules) for `vanished_load_hold`.",
      "the load vanished at 14:03 and may come back at once"),
  DOUBT(
      "%s",
      "No action unless it lasts ten minutes",
      "No count falls while the load data is [incomplete](../runbook.md#productifyloadindoubt). If it lasts, check which replicas Prometheus does not scrape. After a start it reads `the history is not read yet` or `the models are not fitted yet`.",
      "4 of 7 replicas are measured"),
  LATE(
      "the plan was late",
      "No action unless it repeats",
      "The long reason names the slow stage; `metrics` is Prometheus."),
  NO_PLAN(
      "%s",
      "Read the optimizer's log",
      "The count stays until an engine plans again.",
      "no engine has a plan");

  private final String template;
  private final String action;
  private final String meaning;
  private final List<String> example;

  Cause(String template, String action, String meaning, String... example) {
    this.template = template;
    this.action = action;
    this.meaning = meaning;
    this.example = List.of(example);
  }

  public String text(Object... figures) {
    return template.formatted(figures);
  }

  /**
   * Returns the sentence that follows the text, with the full stop before it; empty if all is in
   * order.
   */
  public String action() {
    return action.isEmpty() ? "" : ". " + action;
  }

  public String meaning() {
    return meaning;
  }

  public String example() {
    return text(example.toArray()) + action();
  }
}
