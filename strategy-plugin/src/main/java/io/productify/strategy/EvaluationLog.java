package io.productify.strategy;

import io.productify.strategy.plan.Answer;
import io.productify.strategy.plan.Evaluation;
import io.productify.strategy.plan.Evaluation.Check;
import io.productify.strategy.policy.StrategyConfig.CheckIdentity;
import io.productify.strategy.telemetry.AgentLog;
import io.productify.strategy.telemetry.Level;
import io.productify.strategy.telemetry.Meter;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;

/** Reports evaluations to the log and the metrics. */
final class EvaluationLog {

  private final AgentLog log;
  private final Supplier<Meter> meter;

  EvaluationLog(AgentLog log, Supplier<Meter> meter) {
    this.log = log;
    this.meter = meter;
  }

  void odd(Check check, List<String> warnings) {
    for (String warning : warnings) {
      log.log(Level.WARN, "odd configuration: " + warning, Map.of("check", check.name()));
    }
  }

  void noSamples(Check check) {
    log.log(Level.WARN, "no samples from the check's query", Map.of("check", check.name()));
    meter.get().fellBack("no_samples");
  }

  void misconfigured() {
    meter.get().misconfigured("check");
  }

  void servedFromCache(Duration planAge) {
    meter.get().servedFromCache(planAge);
  }

  void fellBack(String reason) {
    meter.get().fellBack(reason);
  }

  void failed(Question question, String failure) {
    Map<String, Object> fields = namesOf(question.identity());
    question
        .evaluated()
        .found()
        .ifPresent(policy -> fields.put("task_group", policy.name().text()));
    fields.put("failure", failure);
    log.log(Level.WARN, "no fresh plan", fields);
  }

  void orderRefused(CheckIdentity identity, int running) {
    Map<String, Object> fields = namesOf(identity);
    fields.put("running", running);
    log.log(Level.INFO, "Nomad starts no replica for a scale-up", fields);
    meter.get().orderRefused();
  }

  void countReset(CheckIdentity identity, int before, int running) {
    Map<String, Object> fields = namesOf(identity);
    fields.put("before", before);
    fields.put("running", running);
    log.log(Level.WARN, "the count fell without a scaling request", fields);
    meter.get().countReset();
  }

  private static Map<String, Object> namesOf(CheckIdentity identity) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("check", identity.check().name());
    fields.put("app", identity.application().name());
    return fields;
  }

  /** Logs an answer after it was sent, so that the agent does not wait for the log. */
  void sent(Evaluation evaluation, Answer answer) {
    if (!log.writes(Level.DEBUG)) {
      return;
    }
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("check", evaluation.check().name());
    fields.put("app", answer.meta().getOrDefault("app", ""));
    fields.put("source", answer.meta().getOrDefault("source", ""));
    fields.put("count", answer.count());
    fields.put("direction", answer.direction());
    fields.put("reason", answer.reason());
    log.log(Level.DEBUG, "evaluated", fields);
  }

  /** Counts an answer. */
  void answered(Answer answer) {
    Meter now = meter.get();
    now.answered(
        String.valueOf(answer.meta().get("source")),
        answer.direction().name().toLowerCase(Locale.ROOT));
    for (String by : answer.correctedBy()) {
      now.corrected(by);
    }
    if (answer.aboveMax() > 0) {
      now.wantedAboveMax(answer.aboveMax());
    }
  }

  void fault(Evaluation evaluation, Answer answer, Throwable fault) {
    answered(answer);
    meter.get().fellBack("plugin_fault");
    log.log(Level.ERROR, "evaluation failed: check " + evaluation.check().name(), fault);
  }
}
