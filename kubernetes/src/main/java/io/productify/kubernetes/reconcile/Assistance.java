package io.productify.kubernetes.reconcile;

import io.productify.client.Json;
import io.productify.control.Surplus;
import io.productify.kubernetes.cluster.PodAutoscaler;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state of assist mode, for the status and the console: who holds the count, and at what cost.
 *
 * @param look empty without a plan, and while the load is in doubt
 * @param remark on a recent write of another tool
 */
record Assistance(
    PodAutoscaler scaler, Optional<Surplus.Look> look, Surplus surplus, Optional<String> remark) {

  private static final MathContext FOUR_DIGITS = new MathContext(4);

  /** Returns the accounts that an earlier leader has left in a status. */
  static Surplus savedIn(Json status) {
    return new Surplus(
        status.list("assist/surplus").stream()
            .map(saved ->
                new Surplus.Account(
                    saved.text("setting"),
                    saved.decimal("value").orElse(0),
                    saved.decimal("advised").orElse(saved.decimal("value").orElse(0)),
                    saved.decimal("replicaHours").orElse(0),
                    Instant.parse(saved.text("since"))))
            .toList());
  }

  Map<String, Object> inStatus() {
    Map<String, Object> body = new TreeMap<>();
    body.put("autoscaler", scaler.toString());
    body.put("minReplicas", scaler.minimum().current());
    body.put("ownMinReplicas", scaler.minimum().own());
    look.ifPresent(seen -> body.put("heldBy", heldBy(seen)));
    body.put("surplus", accounts("replicaHours"));
    body.put(
        "message",
        Stream.of(
                remark.stream(),
                look.map(this::holder).stream(),
                surplus.accounts().stream().map(Assistance::cost))
            .flatMap(Function.identity())
            .collect(Collectors.joining("; ")));
    return body;
  }

  Map<String, Object> inRequest() {
    Map<String, Object> body = new TreeMap<>();
    body.put("min_replicas", scaler.minimum().current());
    look.ifPresent(seen -> body.put("held_by", heldBy(seen)));
    body.put("surplus", accounts("replica_hours"));
    return body;
  }

  private static String heldBy(Surplus.Look seen) {
    return seen.holder().name().toLowerCase(Locale.ROOT);
  }

  private List<Map<String, Object>> accounts(String hours) {
    List<Map<String, Object>> all = new ArrayList<>();
    for (Surplus.Account account : surplus.accounts()) {
      Map<String, Object> body = new TreeMap<>();
      body.put("setting", account.setting());
      body.put("value", account.value());
      account.advised().ifPresent(value -> body.put("advised", value));
      body.put(hours, hours(account));
      body.put("since", account.since().toString());
      all.add(body);
    }
    return all;
  }

  private String holder(Surplus.Look seen) {
    String kept = "%d pods where the plan needs %d".formatted(seen.count(), seen.need().replicas());
    return switch (seen.holder()) {
      case PLAN -> "the plan holds the count";
      case MINIMUM -> "your minimum holds " + kept;
      case TARGET ->
          "%s holds %s"
              .formatted(
                  seen.decisive().map(by -> "the target of " + by.name()).orElse(scaler.toString()),
                  kept);
    };
  }

  private static String cost(Surplus.Account account) {
    return "the %s (%s) has cost %s replica-hours, %s"
        .formatted(
            account.setting(),
            plain(account.value()),
            plain(hours(account)),
            account.advised().isPresent()
                ? "and %s would free them".formatted(plain(account.advised().getAsDouble()))
                : "and no higher one is advised");
  }

  private static double hours(Surplus.Account account) {
    return Math.rint(100 * account.replicaHours()) / 100;
  }

  private static String plain(double amount) {
    return BigDecimal.valueOf(amount).round(FOUR_DIGITS).stripTrailingZeros().toPlainString();
  }
}
