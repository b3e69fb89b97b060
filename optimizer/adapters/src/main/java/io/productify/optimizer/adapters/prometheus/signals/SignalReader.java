package io.productify.optimizer.adapters.prometheus.signals;

import io.productify.optimizer.adapters.prometheus.client.OnceLog;
import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.client.QueryFailure;
import io.productify.optimizer.adapters.prometheus.promql.Dialect;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.adapters.prometheus.queries.Load;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SignalSettings;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Signal;
import io.productify.optimizer.load.SignalReading;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Joins the queries of all signals of an application, and reads their answer. */
public final class SignalReader {

  /** Signals that the Nomad client measures together with the processor use. */
  public static final Set<Signal> OF_ALLOCATIONS =
      EnumSet.of(
          Signal.AVERAGE_CPU,
          Signal.MAX_CPU,
          Signal.MEASURED,
          Signal.THROTTLE,
          Signal.AVERAGE_NODE_MEMORY,
          Signal.MAX_NODE_MEMORY,
          Signal.AVERAGE_LIMIT_MEMORY,
          Signal.MAX_LIMIT_MEMORY,
          Signal.WARMING_UP);

  private static final String MEASURED_AT = "measured_at";
  private static final String JOBS = "jobs";

  private final PrometheusSettings prometheus;
  private final SignalSettings settings;
  private final OnceLog log = new OnceLog(SignalReader.class);

  public SignalReader(PrometheusSettings prometheus, SignalSettings settings) {
    this.prometheus = prometheus;
    this.settings = settings;
  }

  /** Returns the queries by their names. */
  public Map<String, String> queries(Load load, Dialect dialect, Duration warmUp) {
    SignalQueries written = new SignalQueries(prometheus, load, settings, dialect);
    Map<String, String> queries = new LinkedHashMap<>();
    written.of(warmUp).forEach((signal, text) -> queries.put(signal.label(), text));
    queries.put(MEASURED_AT, written.newestSample());
    queries.put(JOBS, written.jobs());
    return queries;
  }

  /**
   * Sends queries as one. A store that cannot evaluate one of them refuses all, so they are then
   * sent one by one, and only that one is missing.
   *
   * @param asked names of the metrics, for messages
   * @param queries writes them by their names, in a dialect
   */
  public Uni<PrometheusAnswer> ask(
      QueryApi client,
      List<String> asked,
      Function<Dialect, Map<String, String>> queries,
      Instant now) {
    return client.inDialect(dialect -> {
      // Another answer may change the client's dialect while they are written.
      Map<String, String> written = queries.apply(dialect);
      BooleanSupplier inThisDialect = () -> client.dialect().equals(dialect);
      return client
          .instant(asked, written, now)
          .onFailure(failure -> QueryFailure.isTooMuch(failure) && inThisDialect.getAsBoolean())
          .recoverWithUni(refusal ->
              Uni.join()
                  .all(written.entrySet().stream().map(one -> alone(client, one, now)).toList())
                  .andFailFast()
                  // A store that found the whole too long names its dialect only now.
                  .call(() ->
                      inThisDialect.getAsBoolean()
                          ? Uni.createFrom().voidItem()
                          : Uni.createFrom().failure(refusal))
                  .map(answers -> PrometheusAnswer.joined(asked, answers)));
    });
  }

  private Uni<PrometheusAnswer> alone(
      QueryApi client, Map.Entry<String, String> query, Instant now) {
    return orNothing(
        query.getKey(),
        client.instant(List.of(query.getKey()), PromQl.together(Map.ofEntries(query)), now));
  }

  /** Returns an answer without series if a query fails, and logs each failed name once. */
  public Uni<PrometheusAnswer> orNothing(String name, Uni<PrometheusAnswer> query) {
    return query
        .onFailure()
        .invoke(failure ->
            log.warn("signal " + name, name + " cannot be read: " + failure.getMessage()))
        .onFailure()
        .recoverWithItem(PrometheusAnswer.NONE);
  }

  /** Returns the signals of an answer. Those of a partial answer are all marked. */
  public SignalReading reading(ScalingTarget target, PrometheusAnswer answer, Instant now) {
    double seconds = answer.value(MEASURED_AT);
    long measuredAt = Double.isNaN(seconds) ? now.getEpochSecond() : (long) seconds;
    Map<Signal, SignalReading.Sample> samples = new EnumMap<>(Signal.class);
    for (Signal signal : Signal.values()) {
      double value = answer.value(signal.label());
      if (value >= 0) {
        long time = OF_ALLOCATIONS.contains(signal) ? measuredAt : now.getEpochSecond();
        samples.put(signal, new SignalReading.Sample(value, time));
      }
    }
    Set<Signal> partial = answer.whole() ? Set.of() : EnumSet.allOf(Signal.class);
    if (answer.value(JOBS) > 1) {
      // A mean may be that of an idle namesake.
      partial = answer.whole() ? OF_ALLOCATIONS : partial;
      log.warn(
          "jobs " + target.app(),
          "%s: Nomad's series are those of several jobs, so no replica is removed. Set namespace and job in the policy."
              .formatted(target.app()));
    }
    return new SignalReading(samples, partial);
  }
}
