package io.productify.bench;

import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.simulation.InventedFleet;
import io.productify.optimizer.simulation.InventedService;
import io.productify.optimizer.simulation.Scenario;
import io.productify.optimizer.simulation.Timeline;
import io.productify.optimizer.tools.report.survey.FleetSurvey;
import io.productify.optimizer.tools.report.survey.ReportOptions;
import io.productify.optimizer.tools.report.survey.ServiceReport;
import io.productify.optimizer.tools.report.survey.ServiceReport.Past;
import io.productify.optimizer.tools.report.survey.ServiceReport.Planned;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Holds the report on invented services against their next week. That week is played twice: under
 * the earlier scaling, and under the optimizer, which gets the report's service level and learns
 * the rest.
 */
public final class ReportHonesty {

  /** The replica-hours that are saved, and the percentage of the requests that clients lose. */
  private record Week(double savedHours, double lostPercent) {}

  private record Result(Week stated, Week reached) {
    boolean holds() {
      return reached.savedHours() >= stated.savedHours()
          && reached.lostPercent() <= stated.lostPercent();
    }
  }

  private ReportHonesty() {}

  /**
   * Prints each service, and the sums.
   *
   * @param arguments the first seed, and the number of services
   */
  public static void main(String[] arguments) {
    int first = Integer.parseInt(arguments[0]);
    ExecutorService threads =
        Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
    System.out.println(
        "seed  finding             hours ran  saved: stated  reached   lost %: stated  reached");
    List<CompletableFuture<Result>> playing =
        IntStream.range(first, first + Integer.parseInt(arguments[1]))
            .mapToObj(seed -> CompletableFuture.supplyAsync(() -> play(seed), threads))
            .toList();
    threads.shutdown();
    List<Result> all = playing.stream().map(CompletableFuture::join).toList();
    System.out.printf(
        "%d of %d reach the stated saving, and %d of them at no worse a good share%n",
        all.stream().filter(one -> one.reached().savedHours() >= one.stated().savedHours()).count(),
        all.size(),
        all.stream().filter(Result::holds).count());
    printSums("savings", all, week -> Math.max(0, week.savedHours()));
    printSums("savings less extra costs", all, Week::savedHours);
  }

  private static void printSums(String title, List<Result> all, ToDoubleFunction<Week> hours) {
    double stated = all.stream().map(Result::stated).mapToDouble(hours).sum();
    double reached = all.stream().map(Result::reached).mapToDouble(hours).sum();
    System.out.printf(
        Locale.ROOT,
        "%s: %.0f replica-hours stated, %.0f reached (%.0f %%)%n",
        title,
        stated,
        reached,
        100 * stated / reached);
  }

  private static Result play(int seed) {
    ServiceReport report =
        new FleetSurvey(new InventedFleet(seed, 1), ReportOptions.of(InventedFleet.PERIOD))
            .services()
            .get(0)
            .get();
    Scenario scenario = InventedService.of(seed).scenario();
    Timeline earlier = new Timeline();
    scenario
        .withoutOptimizer()
        .dropWhile(step -> step.epochSecond() < Scenario.ORIGIN)
        .takeWhile(step -> step.epochSecond() < Scenario.ORIGIN + Duration.ofDays(7).toSeconds())
        .forEach(earlier::add);
    Timeline next =
        scenario
            .policy(Parameter.SERVICE_LEVEL, report.replayed(Planned::serviceLevel))
            .start()
            .play("7d");
    Result result =
        new Result(
            new Week(
                report.replayed(Planned::savedHoursPerWeek),
                100 - report.replayed(Planned::goodPercent)),
            new Week(earlier.replicaHours() - next.replicaHours(), 100 - next.good()));
    System.out.printf(
        Locale.ROOT,
        "%4d  %-18s %10.0f %14.0f %8.0f %16.3f %8.3f%s%n",
        seed,
        report.verdict().label(),
        report.ran(Past::replicaHoursPerWeek),
        result.stated().savedHours(),
        result.reached().savedHours(),
        result.stated().lostPercent(),
        result.reached().lostPercent(),
        result.holds() ? "" : "  missed");
    return result;
  }
}
