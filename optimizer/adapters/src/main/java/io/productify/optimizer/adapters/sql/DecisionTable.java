package io.productify.optimizer.adapters.sql;

import io.productify.optimizer.adapters.json.Nullables;
import io.productify.optimizer.forecast.accuracy.ForecastHealth;
import io.productify.optimizer.learn.headroom.SloStatus;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.PluginSamples;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.load.source.Orchestrator;
import io.productify.optimizer.pipeline.Circumstances;
import io.productify.optimizer.pipeline.Decision.Mode;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.pipeline.ErrorCode;
import io.productify.optimizer.pipeline.ShadowPlan;
import io.productify.optimizer.plan.engine.EngineRegistry.EngineRoute;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.DecisionStamp;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.PlanRequest.Check;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The tables {@code decisions}, and {@code decision_shadows} with the plans of shadow engines. */
final class DecisionTable {

  /** Most rows that are deleted at once. */
  static final int DELETED = 1000;

  /** A statement that waits to be written. Its values are made on the writer's thread. */
  record Row(String statement, Supplier<List<?>> values) {

    static Row of(DecisionSummary decision) {
      return new Row(
          UPSERT, () -> COLUMNS.stream().map(column -> column.value().apply(decision)).toList());
    }

    static Row of(ShadowPlan shadow, long atMillis) {
      return new Row(
          UPSERT_SHADOW,
          () ->
              List.of(
                  shadow.decisionId(),
                  shadow.engine(),
                  atMillis,
                  shadow.outcome().label(),
                  Cells.counts(shadow.planned()),
                  shadow.failure(),
                  shadow.millis()));
    }

    static Row of(String id, DecisionSummary.Outcome outcome) {
      return new Row(
          SET_OUTCOME,
          () -> List.of(outcome.before(), outcome.asked(), outcome.after(), outcome.error(), id));
    }
  }

  /**
   * A column of the table {@code decisions}.
   *
   * @param name as in the schema
   * @param value its value for a decision
   */
  private record Column(String name, Function<DecisionSummary, @Nullable Object> value) {}

  /** All columns; the key is the first one. */
  private static final List<Column> COLUMNS =
      List.of(
          new Column("id", d -> d.stamp().decisionId()),
          new Column("at_millis", d -> d.stamp().now().toEpochMilli()),
          new Column("task_group", d -> d.target().group()),
          new Column("app", d -> d.target().app()),
          new Column("task", d -> d.target().task()),
          identity("app_name", Identity::name),
          identity("namespace", Identity::namespace),
          identity("job", Identity::job),
          identity("named_load", identity -> identity.load().map(NamedLoad::text).orElse("")),
          identity("load_matchers", identity -> LabelMatcher.text(identity.matchers())),
          new Column("check_name", d -> d.check().name()),
          new Column("check_source", d -> d.check().source()),
          new Column("engine", d -> d.method().route().engine()),
          new Column("route", d -> d.method().route().origin().label()),
          new Column("mode", d -> d.method().mode().label()),
          new Column("parameters_hash", d -> d.method().parametersHash()),
          new Column("current_replicas", d -> d.counts().current()),
          new Column("pending_replicas", d -> d.counts().pending()),
          new Column("min_replicas", d -> d.counts().limits().min()),
          new Column("max_replicas", d -> d.counts().limits().max()),
          new Column("asked_before", d -> Nullables.orNull(d.askedBefore())),
          new Column("desired", d -> d.desired().stream().findFirst().orElse(null)),
          new Column("direction", d -> d.direction().label()),
          answer("planned", answer -> Cells.counts(answer.planned())),
          answer("whole_plan", answer -> Cells.counts(answer.wholePlan())),
          answer("step_seconds", DecisionSummary.Answer::stepSeconds),
          answer("fallback", DecisionSummary.Answer::fallback),
          new Column("reason", DecisionSummary::reason),
          answer("short_reason", DecisionSummary.Answer::shortReason),
          answer("failed_share", answer -> Nullables.finite(answer.circumstances().failedShare())),
          answer("marks", answer -> Cells.words(answer.circumstances().marks())),
          load("replica_rps", load -> Nullables.finite(load.requestsPerSecondPerReplica())),
          new Column("error", d -> d.error().map(ErrorCode::label).orElse(null)),
          new Column(
              "limits",
              d -> Cells.words(d.answer().map(DecisionSummary.Answer::limits).orElse(List.of()))),
          new Column("blocked_by", d -> d.triggers().blockedBy().orElse(null)),
          new Column("score", d -> Nullables.orNull(d.triggers().score())),
          load("observed_rps", load -> Nullables.finite(load.observed())),
          load("forecast_rps", load -> Nullables.finite(load.expected())),
          load("upper_rps", load -> Nullables.finite(load.upper())),
          load("regime", load -> load.health().regime()),
          load("drift", load -> Nullables.orNull(load.health().driftScore())),
          load("demand", load -> Nullables.finite(load.demand())),
          load("capacity", load -> Nullables.finite(load.capacity())),
          slo("service_level", SloStatus::serviceLevel),
          slo("service_level_days", SloStatus::windowDays),
          slo("served_percent", slo -> Nullables.finite(slo.served())),
          slo("error_budget_left", slo -> Nullables.finite(slo.budgetLeft())),
          slo("service_level_learning", SloStatus::learning),
          slo("lost_percent", slo -> slo.measured().map(SloStatus.Counted::lost).orElse(null)),
          new Column("host_signal", d -> d.triggers().hostSignal().orElse(null)),
          new Column("stage_millis", d -> Cells.millis(d.method().stageMillis())));

  /** Replaces a row that exists already, because a write that failed half-way is repeated. */
  private static final String UPSERT =
      Statements.upsert(
          "decisions", List.of("id"), COLUMNS.stream().skip(1).map(Column::name).toList());

  private static final String UPSERT_SHADOW =
      Statements.upsert(
          "decision_shadows",
          List.of("decision_id", "engine"),
          List.of("at_millis", "outcome", "planned", "failure", "millis"));

  private static final String SET_OUTCOME =
      "update decisions set outcome_before = ?, outcome_asked = ?, outcome_after = ?,"
          + " outcome_error = ? where id = ?";

  private DecisionTable() {}

  private static Column identity(String name, Function<Identity, String> value) {
    return new Column(
        name,
        d ->
            Optional.of(d.target().replicas().identity())
                .filter(Identity::isQualified)
                .map(value)
                .orElse(null));
  }

  private static Column answer(
      String name, Function<DecisionSummary.Answer, @Nullable Object> value) {
    return new Column(name, d -> d.answer().map(value).orElse(null));
  }

  private static Column load(String name, Function<DecisionSummary.Load, @Nullable Object> value) {
    return new Column(name, d -> d.load().map(value).orElse(null));
  }

  private static Column slo(String name, Function<SloStatus, @Nullable Object> value) {
    return new Column(name, d -> d.slo().map(value).orElse(null));
  }

  /** The outcomes come last, because their decisions may be among the rows. */
  static void write(Connection connection, List<Row> rows) throws SQLException {
    for (String sql : List.of(UPSERT, UPSERT_SHADOW, SET_OUTCOME)) {
      List<Row> alike = rows.stream().filter(row -> row.statement().equals(sql)).toList();
      Statements.updateEach(connection, sql, alike, row -> row.values().get());
    }
  }

  private static Optional<DecisionSummary.Outcome> outcome(ResultSet row) throws SQLException {
    String error = row.getString("outcome_error");
    return error == null
        ? Optional.empty()
        : Optional.of(
            new DecisionSummary.Outcome(
                row.getInt("outcome_before"),
                row.getInt("outcome_asked"),
                row.getInt("outcome_after"),
                error));
  }

  /** Returns the time of the newest decision up to a time that has not failed; 0 without one. */
  static long newestPlanUntil(Connection connection, long millis) throws SQLException {
    return Statements.number(
        connection,
        "select at_millis from decisions where at_millis <= ? and error is null order by at_millis desc limit 1",
        millis);
  }

  /**
   * Deletes the oldest rows from before a time, and returns their number in the table that had
   * more.
   */
  static int deleteBefore(Connection connection, long millis, int rows) throws SQLException {
    String sql =
        "delete from %1$s where %2$s in"
            + " (select %2$s from %1$s where at_millis < ? order by at_millis limit ?)";
    return Math.max(
        Statements.update(connection, sql.formatted("decisions", "id"), millis, rows),
        Statements.update(
            connection, sql.formatted("decision_shadows", "decision_id"), millis, rows));
  }

  /** Deletes decisions with the plans of their shadow engines. */
  static void delete(Connection connection, List<String> ids) throws SQLException {
    if (!ids.isEmpty()) {
      String marks = " in (" + Statements.marks(ids.size()) + ")";
      Statements.update(connection, "delete from decisions where id" + marks, ids.toArray());
      Statements.update(
          connection, "delete from decision_shadows where decision_id" + marks, ids.toArray());
    }
  }

  /** Reads the current row of {@code decisions}; the plans of shadow engines are added later. */
  static DecisionSummary read(ResultSet row) throws SQLException {
    return new DecisionSummary(
        new DecisionStamp(row.getString("id"), Instant.ofEpochMilli(row.getLong("at_millis"))),
        target(row),
        new Check(
            row.getString("check_name"),
            row.getString("check_source"),
            new PluginSamples("", List.of())),
        new PlanRequest.Counts(
            row.getInt("current_replicas"),
            row.getInt("pending_replicas"),
            new Limits(row.getInt("min_replicas"), row.getInt("max_replicas"))),
        Cells.optionalInt(row, "asked_before"),
        method(row),
        answer(row),
        load(row),
        new DecisionSummary.Triggers(
            Cells.optionalText(row, "blocked_by"),
            Cells.optionalDouble(row, "score"),
            Cells.optionalText(row, "host_signal")),
        row.getString("reason"),
        Cells.optionalText(row, "error").flatMap(ErrorCode::of),
        List.of());
  }

  /** The log does not keep the text of a query. */
  private static ScalingTarget target(ResultSet row) throws SQLException {
    String app = row.getString("app");
    String source = row.getString("check_source");
    Identity identity =
        row.getString("app_name") == null
            ? Identity.named(app)
            : new Identity(
                row.getString("app_name"),
                row.getString("namespace"),
                row.getString("job"),
                Optional.of(row.getString("named_load"))
                    .filter(text -> !text.isEmpty())
                    .map(text -> namedLoad(text, source)),
                LabelMatcher.parseAll(row.getString("load_matchers")));
    return new ScalingTarget(row.getString("task_group"), app, row.getString("task"), identity);
  }

  private static NamedLoad namedLoad(String text, String checkSource) {
    String[] parts = text.split(":", 2);
    return text.equals(NamedLoad.CPU)
        ? NamedLoad.cpu(Orchestrator.ofSource(checkSource))
        : new NamedLoad(parts[0], parts.length > 1 ? parts[1] : "");
  }

  private static DecisionSummary.Method method(ResultSet row) throws SQLException {
    return new DecisionSummary.Method(
        new EngineRoute(
            row.getString("engine"),
            Cells.constant(EngineRoute.Origin.class, row.getString("route"))),
        Cells.constant(Mode.class, row.getString("mode")),
        row.getString("parameters_hash"),
        Cells.millis(row.getString("stage_millis")));
  }

  private static Optional<DecisionSummary.Answer> answer(ResultSet row) throws SQLException {
    OptionalInt step = Cells.optionalInt(row, "step_seconds");
    if (step.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new DecisionSummary.Answer(
            step.getAsInt(),
            Cells.counts(row.getString("planned")),
            Cells.counts(row.getString("whole_plan")),
            row.getBoolean("fallback"),
            Cells.words(row.getString("limits")),
            List.of(),
            outcome(row),
            Objects.requireNonNullElse(row.getString("short_reason"), ""),
            hasCircumstances(row)
                ? new Circumstances(
                    Cells.number(row, "failed_share"),
                    Cells.words(Cells.optionalText(row, "marks").orElse("")))
                : Circumstances.UNKNOWN));
  }

  /** A command may read a store of schema 11, which no optimizer has updated yet. */
  private static boolean hasCircumstances(ResultSet row) throws SQLException {
    ResultSetMetaData columns = row.getMetaData();
    for (int i = columns.getColumnCount(); i > 0; i--) {
      if (columns.getColumnName(i).equals("marks")) {
        return true;
      }
    }
    return false;
  }

  private static Optional<DecisionSummary.Load> load(ResultSet row) throws SQLException {
    Optional<String> regime = Cells.optionalText(row, "regime");
    if (regime.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new DecisionSummary.Load(
            Cells.number(row, "observed_rps"),
            Cells.number(row, "forecast_rps"),
            Cells.number(row, "upper_rps"),
            new ForecastHealth(regime.get(), Cells.optionalDouble(row, "drift")),
            Cells.number(row, "demand"),
            Cells.number(row, "capacity"),
            hasCircumstances(row) ? Cells.number(row, "replica_rps") : Double.NaN,
            Optional.empty(),
            Set.of(),
            slo(row)));
  }

  private static Optional<SloStatus> slo(ResultSet row) throws SQLException {
    OptionalDouble level = Cells.optionalDouble(row, "service_level");
    if (level.isEmpty()) {
      return Optional.empty();
    }
    SloStatus slo =
        new SloStatus(
            level.getAsDouble(),
            row.getInt("service_level_days"),
            Cells.number(row, "served_percent"),
            Cells.number(row, "error_budget_left"),
            row.getBoolean("service_level_learning"));
    OptionalDouble lost = Cells.optionalDouble(row, "lost_percent");
    return Optional.of(
        lost.isPresent()
            ? slo.measuredAs(
                new SloStatus.Counted(lost.getAsDouble(), Double.NaN, Optional.empty(), 100))
            : slo);
  }

  /** Reads the current row of {@code decision_shadows}, given the target of each decision. */
  static ShadowPlan readShadow(ResultSet row, Map<String, ScalingTarget> targets)
      throws SQLException {
    String id = row.getString("decision_id");
    return new ShadowPlan(
        id,
        Objects.requireNonNull(targets.get(id)),
        row.getString("engine"),
        Cells.constant(ShadowPlan.Outcome.class, row.getString("outcome")),
        Cells.counts(row.getString("planned")),
        row.getString("failure"),
        row.getDouble("millis"));
  }
}
