package io.productify.optimizer.tools.report;

import static io.productify.optimizer.tools.Tool.require;
import static io.productify.optimizer.tools.Tool.requireWithin;

import io.productify.optimizer.learn.objectives.LatencyCapacity;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.tools.options.ApplicationOptions;
import io.productify.optimizer.tools.options.TypedDuration;
import io.productify.optimizer.tools.options.TypedTime;
import io.productify.optimizer.tools.report.survey.ReportOptions;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options of {@code report}: its services, its period, and the terms of the replay. */
final class ReportFlags {

  private static final int STEP_SECONDS = LatencyCapacity.STEP_SECONDS;
  private static final Duration USUAL = Duration.ofDays(14);
  private static final Duration LONGEST = Duration.ofDays(42);

  @Option(
      names = "--namespace",
      split = ",",
      paramLabel = "NAME",
      description = "Only the services of these namespaces.")
  private @Nullable List<String> namespaces;

  @Option(
      names = "--name",
      split = ",",
      paramLabel = "TEXT",
      description = "Only the services whose name or load contains one of these.")
  private @Nullable List<String> names;

  @Option(
      names = "--from",
      paramLabel = "TIME",
      description =
          "Beginning of the history, as in 2026-01-01 or 28d; default: 14 days before its end.")
  private @Nullable String from;

  @Option(names = "--to", paramLabel = "TIME", description = "End of the history; default: now.")
  private @Nullable String to;

  @Option(
      names = "--match",
      paramLabel = "LOAD=WORKLOAD",
      description =
          "The workload of a load, as in traefik:shop@file=deployment/prod/shop, or its constant count. Repeatable.")
  private @Nullable List<String> matches;

  @Option(
      names = "--include",
      split = ",",
      paramLabel = "WORKLOAD",
      description =
          "Workloads that scale although they seem to hold state, as in statefulset/prod/search.")
  private @Nullable List<String> included;

  @Option(
      names = "--service-level",
      paramLabel = "PERCENT",
      description =
          "The SLO of the replay; default: the highest of 99.9, 99.95 and 99.99 that a service has reached, or 99.9.")
  private @Nullable Double serviceLevel;

  @Option(
      names = "--min",
      paramLabel = "N",
      description = "Lowest count of the replay; default: each service's own.")
  private @Nullable Integer min;

  @Option(
      names = "--startup-delay",
      converter = TypedDuration.Seconds.class,
      paramLabel = "S",
      description = "Seconds until a new replica serves; default: each service's own.")
  private @Nullable Integer startupSeconds;

  @Option(
      names = "--core-price",
      paramLabel = "PRICE",
      description = "Price of one core for an hour, as in 0.03.")
  private @Nullable Double corePrice;

  @Option(
      names = "--memory-price",
      paramLabel = "PRICE",
      description = "Price of one GiB for an hour, as in 0.004.")
  private @Nullable Double memoryPrice;

  @Option(
      names = "--currency",
      paramLabel = "TEXT",
      description = "Name of the currency of these prices; default: USD.")
  private @Nullable String currency;

  boolean hasPeriod() {
    return from != null || to != null;
  }

  /**
   * @throws IllegalArgumentException if an option is wrong; the message names it
   */
  ReportOptions options(OptimizerConfig config, Instant now) {
    requireWithin("--service-level", serviceLevel, 50, 99.999);
    requireWithin("--min", min, 1, 10_000);
    requireWithin("--startup-delay", startupSeconds, 0, 1800);
    ZoneId zone = TypedTime.zone("optimizer.timezone", config.timezone().orElse("UTC"));
    return new ReportOptions(
        period(new TypedTime(now, zone)),
        new ReportOptions.Selection(given(namespaces), given(names), matches(), given(included)),
        serviceLevel == null ? OptionalDouble.empty() : OptionalDouble.of(serviceLevel),
        min == null ? OptionalInt.empty() : OptionalInt.of(min),
        startupSeconds == null ? OptionalInt.empty() : OptionalInt.of(startupSeconds),
        price(),
        ApplicationOptions.platform(config),
        zone,
        false);
  }

  private static List<String> given(@Nullable List<String> values) {
    return values == null ? List.of() : values.stream().map(String::strip).toList();
  }

  private TimeGrid period(TypedTime typed) {
    Instant end = to == null ? typed.now() : typed.moment("--to", to);
    Duration length = from == null ? USUAL : Duration.between(typed.moment("--from", from), end);
    require(!end.isAfter(typed.now()), "--to must not be in the future, was " + end);
    require(
        length.toDays() >= 3 && length.compareTo(LONGEST) <= 0,
        "--from must be 3 to %d days before the end at %s, was %s"
            .formatted(LONGEST.toDays(), end, end.minus(length)));
    return TimeGrid.endingAt(end, STEP_SECONDS, (int) (length.toSeconds() / STEP_SECONDS));
  }

  /** The name of a load may hold an equals sign; that of a workload cannot. */
  private Map<String, String> matches() {
    Map<String, String> byLoad = new TreeMap<>();
    for (String match : given(matches)) {
      int sign = match.lastIndexOf('=');
      require(sign > 0, "--match must be LOAD=WORKLOAD or LOAD=COUNT, was " + match);
      String load = match.substring(0, sign).strip();
      require(
          byLoad.put(load, match.substring(sign + 1).strip()) == null,
          "--match must name a load once, and repeats " + load);
    }
    return byLoad;
  }

  private Optional<ReportOptions.Price> price() {
    requireWithin("--core-price", corePrice, 0, 1_000_000);
    requireWithin("--memory-price", memoryPrice, 0, 1_000_000);
    if (corePrice == null || memoryPrice == null) {
      require(
          corePrice == null && memoryPrice == null && currency == null,
          "for your own prices, give both --core-price and --memory-price; one may be 0");
      return Optional.empty();
    }
    return Optional.of(
        new ReportOptions.Price(corePrice, memoryPrice, currency == null ? "USD" : currency));
  }
}
