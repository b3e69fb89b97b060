package io.productify.optimizer.tools.report.survey;

import static io.productify.optimizer.forecast.LocalCalendar.HOUR_SECONDS;

import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.fleet.Workload;
import io.productify.optimizer.tools.report.size.Size;
import io.productify.optimizer.view.advice.Platform;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.stream.DoubleStream;

/**
 * The choices of a report.
 *
 * @param period the ends of its steps
 * @param serviceLevel the promise of all services, percent; empty for the one that each has reached
 * @param min the lowest count of all services; empty for each one's own
 * @param startupSeconds the startup time of all services; empty for each one's own
 * @param platform that of the policy for a service without a workload
 * @param scaledByPlans whether the optimizer is known to set the counts
 */
public record ReportOptions(
    TimeGrid period,
    Selection selection,
    OptionalDouble serviceLevel,
    OptionalInt min,
    OptionalInt startupSeconds,
    Optional<Price> price,
    Platform platform,
    ZoneId zone,
    boolean scaledByPlans) {

  /** Returns the platform of some workloads if they all have one, and else that of the options. */
  Platform platformOf(List<Workload> workloads) {
    List<Platform> all =
        workloads.stream()
            .filter(workload -> workload.kind().isScalable())
            .map(workload ->
                switch (workload.kind()) {
                  case DEPLOYMENT, STATEFULSET, DAEMONSET, JOB -> Platform.KUBERNETES;
                  case NOMAD -> Platform.NOMAD;
                  case SWARM -> Platform.SWARM;
                })
            .distinct()
            .toList();
    return all.size() == 1 ? all.getFirst() : platform;
  }

  ReportOptions on(Platform other) {
    return new ReportOptions(
        period, selection, serviceLevel, min, startupSeconds, price, other, zone, scaledByPlans);
  }

  /** Returns the options for all services, without prices. */
  public static ReportOptions of(TimeGrid period, Platform platform) {
    return new ReportOptions(
        period,
        new Selection(List.of(), List.of(), Map.of(), List.of()),
        OptionalDouble.empty(),
        OptionalInt.empty(),
        OptionalInt.empty(),
        Optional.empty(),
        platform,
        ZoneOffset.UTC,
        false);
  }

  /** Returns the options for the last two weeks of a service that the optimizer plans. */
  public static ReportOptions ofThePolicy(
      Instant now, OptionalDouble serviceLevel, int min, ZoneId zone, boolean scaledByPlans) {
    ReportOptions usual =
        of(
            TimeGrid.endingAt(now, ServiceHistory.STEP_SECONDS, 2 * ServiceHistory.WEEK),
            Platform.NOMAD);
    return new ReportOptions(
        usual.period,
        usual.selection,
        serviceLevel,
        OptionalInt.of(Math.max(1, min)),
        usual.startupSeconds,
        usual.price,
        usual.platform,
        zone,
        scaledByPlans);
  }

  /** Returns as many hours as the period has, up to its last whole one. A store may align steps. */
  TimeGrid hours() {
    return TimeGrid.endingAt(
        Instant.ofEpochSecond(period.endEpochSecond()),
        HOUR_SECONDS,
        period.length() * period.stepSeconds() / HOUR_SECONDS);
  }

  /** Sizes cannot be compared without prices. */
  public Price priceOfSizes() {
    return price.orElse(Price.USUAL);
  }

  /**
   * The services of a report.
   *
   * @param namespaces none for all
   * @param names parts of the name of a service or of its load; none for all
   * @param matches the id of a workload, or a count, by the id of a load
   * @param included the ids of workloads that are replayed although they seem not to scale
   */
  public record Selection(
      List<String> namespaces,
      List<String> names,
      Map<String, String> matches,
      List<String> included) {

    boolean scales(Match match) {
      return match.workload().map(Workload::id).filter(included::contains).isPresent();
    }

    boolean includes(Match match) {
      return (namespaces.isEmpty()
              || namespaces.contains(match.namespace())
              || match.workloads().stream().map(Workload::namespace).anyMatch(namespaces::contains))
          && (names.isEmpty()
              || names.stream()
                  .anyMatch(
                      part -> match.name().contains(part) || match.load().id().contains(part)));
    }
  }

  /** The price of a core and of a gibibyte for one hour. */
  public record Price(double coreHour, double gibibyteHour, String currency) {

    /** About what the large clouds ask for machines on demand. */
    public static final Price USUAL = new Price(0.03, 0.004, "USD");

    static final double HOURS_PER_MONTH = 730;

    /** Returns the price of one replica for a month. */
    double perMonth(Size size) {
      return HOURS_PER_MONTH * of(size.cores(), size.gibibytes());
    }

    /**
     * Returns the price of a replica-hour by the known parts of its size; {@code NaN} if none is
     * known.
     */
    double of(double cores, double gibibytes) {
      return DoubleStream.of(coreHour * cores, gibibyteHour * gibibytes)
          .filter(Double::isFinite)
          .reduce(Double::sum)
          .orElse(Double.NaN);
    }
  }
}
