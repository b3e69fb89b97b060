package io.productify.kubernetes.reconcile;

import io.productify.client.Json;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The fields of a status that tell of the load and the promise. Each is left out while unknown. */
final class Figures {

  /** A smaller change of the load alone is not written. */
  private static final double LOAD_TOLERANCE = 0.1;

  private Figures() {}

  /** Shares are rounded down, so that a missed promise never looks kept. */
  static Map<String, Object> of(Json answer) {
    Map<String, Object> fields = new TreeMap<>();
    answer
        .decimal("requests_per_second")
        .ifPresent(rate -> fields.put("requestsPerSecond", Math.rint(100 * rate) / 100));
    Json level = answer.at("service_level");
    level
        .decimal("served")
        .ifPresent(share -> {
          fields.put("servedPercent", Math.floor(1000 * share + 1e-6) / 1000);
          fields.put("measured", level.is("measured"));
        });
    if (level.is("counted_inside")) {
      fields.put("countedInside", true);
    }
    level
        .decimal("error_budget_left")
        .ifPresent(left -> fields.put("errorBudgetLeftPercent", Math.floor(100 * left + 1e-6)));
    answer.decimal("queue/backlog").ifPresent(items -> fields.put("backlog", Math.round(items)));
    answer
        .decimal("queue/wait_seconds")
        .ifPresent(seconds -> fields.put("waitSeconds", Math.round(seconds)));
    answer
        .decimal("cpu/used")
        .ifPresent(used -> fields.put("cpuCores", Math.rint(1000 * used) / 1000));
    answer
        .decimal("cpu/percent")
        .ifPresent(used -> fields.put("cpuPercent", (long) Math.rint(used)));
    return fields;
  }

  /** Tells whether two statuses have the same promise, and nearly the same load. */
  static boolean areNear(Json status, Json written) {
    long wait = written.number("waitSeconds");
    return Stream.of("servedPercent", "errorBudgetLeftPercent", "measured", "countedInside")
            .allMatch(field -> status.at(field).equals(written.at(field)))
        && status.has("backlog") == written.has("backlog")
        && Math.abs(status.number("waitSeconds") - wait) <= 1 + LOAD_TOLERANCE * (double) wait
        && Stream.of("requestsPerSecond", "cpuCores", "cpuPercent")
            .allMatch(field -> isNear(status.decimal(field), written.decimal(field)));
  }

  private static boolean isNear(OptionalDouble value, OptionalDouble written) {
    return value.isPresent() == written.isPresent()
        && Math.abs(value.orElse(0) - written.orElse(0)) <= LOAD_TOLERANCE * written.orElse(0);
  }
}
