package io.productify.bench.sizes;

import io.productify.bench.sizes.NextWeek.Result;
import io.productify.optimizer.tools.report.size.Size;
import io.productify.optimizer.tools.report.size.SizeAdvice;
import io.productify.optimizer.tools.report.survey.FleetReport;
import io.productify.optimizer.tools.report.survey.ServiceReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * {@code make bench NAME=sizes}: each sizer sees two weeks of a fleet, whose next week is then
 * played at its sizes.
 */
public final class SizeTable {

  private static final int ROUNDS = 5;

  /** A report takes seconds, so only the first services get further rounds. */
  private static final int WITH_ROUNDS = 20;

  /** A load test allows this share of what a full replica serves. */
  private static final double LOAD_TESTED = 0.9;

  private enum Arm {
    UNCHANGED("as it ran"),
    SERVED("counts alone, at the served rate"),
    COUNTS("counts alone, with a load-tested limit"),
    SIZED("the report's size, and planned counts"),
    PATCHED("the report's patch alone, on its HPA or fixed count"),
    VPA("VPA, and a tuned HPA"),
    KRR("KRR, and a tuned HPA");

    private final String label;

    Arm(String label) {
      this.label = label;
    }
  }

  /** A report that has changed the size, some weeks after the first one. */
  private record Round(int week, double savedShare) {
    @Override
    public String toString() {
      return String.format(Locale.ROOT, "week %d saves %.1f %%", week, 100 * savedShare);
    }
  }

  /**
   * @param rounds those in which the report has changed the size
   */
  private record Row(
      int number,
      TrueService service,
      Deployment sized,
      Map<Arm, Result> results,
      List<Round> rounds) {

    Result of(Arm arm) {
      return Objects.requireNonNull(results.get(arm));
    }

    double cost(Arm arm) {
      return of(arm).cost() / of(Arm.COUNTS).cost();
    }
  }

  private SizeTable() {}

  /**
   * Prints a line for each service, and the table.
   *
   * @param arguments the first service, their number, the file of Google's jobs, and the program of
   *     VPA
   */
  public static void main(String[] arguments) throws IOException {
    int first = Integer.parseInt(arguments[0]);
    List<GoogleJob> jobs = GoogleJob.read(Path.of(arguments[2]));
    List<Row> rows =
        IntStream.range(first, first + Integer.parseInt(arguments[1]))
            .parallel()
            .mapToObj(number ->
                row(
                    number,
                    TrueService.of(number, jobs),
                    arguments[3],
                    number - first < WITH_ROUNDS))
            .peek(row -> System.out.println(line(row)))
            .toList();
    System.out.println(
        "\ngeometric mean of the cost; services that miss the SLO, and that run out of memory\n"
            + "| | all | 0.2 cores | 2 cores | 20 cores | miss | newly | at a known peak | at a new peak |");
    Stream.of(Arm.values()).forEach(arm -> System.out.println(summary(arm, rows)));
    System.out.println(
        "the first %d services by their changes in %d rounds: %s"
            .formatted(
                WITH_ROUNDS,
                ROUNDS,
                rows.stream()
                    .limit(WITH_ROUNDS)
                    .collect(
                        Collectors.groupingBy(
                            row -> row.rounds.size(), TreeMap::new, Collectors.counting()))));
  }

  private static Row row(int number, TrueService service, String vpa, boolean repeated) {
    Deployment first = service.first();
    PlayedHistory history = new PlayedHistory(service, first);
    NextWeek week = new NextWeek(service, history);
    Rivals rivals = new Rivals(service, history);
    ServiceReport report = history.report();
    Optional<SizeAdvice.Change> advice = FleetReport.change(report);
    Deployment sized = advice.map(first::patched).orElse(first);

    Map<Arm, Result> results = new EnumMap<>(Arm.class);
    Result counts = week.planned(first, LOAD_TESTED * service.throughput(first, 1));
    results.put(Arm.UNCHANGED, week.asDeployed(first));
    results.put(Arm.COUNTS, counts);
    double servedRate = report.ran(ServiceReport.Past::provenRate);
    Result served = week.planned(first, servedRate);
    results.put(Arm.SERVED, served);
    // A size for the counts that ran states no limit, so its replicas keep the served rate.
    results.put(
        Arm.SIZED,
        advice
            .map(change -> week.planned(sized, change.rate() > 0 ? change.rate() : servedRate))
            .orElse(served));
    results.put(Arm.PATCHED, week.asDeployed(sized));
    results.put(Arm.VPA, week.underATunedHpa(first.with(rivals.vpa(vpa))));
    results.put(Arm.KRR, week.underATunedHpa(first.with(rivals.krr())));
    return new Row(number, service, sized, results, rounds(service, advice, repeated ? ROUNDS : 1));
  }

  /**
   * Repeats the report until it has had its rounds, which count from its first advice. Each later
   * one sees only the next two weeks at the newest size, so nothing earlier holds it back.
   */
  private static List<Round> rounds(
      TrueService service, Optional<SizeAdvice.Change> first, int most) {
    List<Round> rounds = new ArrayList<>();
    Deployment running = service.first();
    int end = most;
    for (int report = 0; report < end; report++) {
      Optional<SizeAdvice.Change> advice =
          report == 0
              ? first
              : FleetReport.change(new PlayedHistory(service.after(2 * report), running).report());
      if (advice.isPresent()) {
        end = rounds.isEmpty() ? report + most : end;
        running = running.patched(advice.get());
        rounds.add(new Round(2 * report, advice.get().saving() / advice.get().costBefore()));
      }
    }
    return rounds;
  }

  private static String line(Row row) {
    return "%d %s: %s to %s, %s;%s"
        .formatted(
            row.number,
            row.service.traits(),
            text(row.service.first()),
            text(row.sized),
            row.rounds,
            Stream.of(Arm.values())
                .map(arm ->
                    String.format(
                        Locale.ROOT, " %s %.2f %.2f %%", arm, row.cost(arm), row.of(arm).good()))
                .collect(Collectors.joining(",")));
  }

  private static String text(Deployment deployment) {
    Size replica = Size.sum(deployment.sizes());
    return String.format(
        Locale.ROOT,
        "%.3f CPU, %.2f GiB, %s",
        replica.cores(),
        replica.gibibytes(),
        deployment.hpaTarget() > 0
            ? "HPA " + deployment.hpaTarget()
            : deployment.count() + " fixed");
  }

  private static String summary(Arm arm, List<Row> rows) {
    Stream<Predicate<Row>> groups =
        Stream.concat(
            Stream.of(_ -> true),
            TrueService.CLASSES.stream()
                .map(cores -> row -> row.service.traits().meanCores() == cores));
    Stream<Predicate<Row>> failures =
        Stream.of(
            row -> !row.of(arm).keepsTheSlo(),
            row ->
                !row.of(arm).keepsTheSlo()
                    && row.of(arm == Arm.SIZED ? Arm.SERVED : Arm.UNCHANGED).keepsTheSlo(),
            row -> row.of(arm).knownPeak(),
            row -> row.of(arm).newPeak());
    return Stream.concat(
            groups.map(group ->
                String.format(
                    Locale.ROOT, "%.2f", geometricMean(arm, rows.stream().filter(group)))),
            failures.map(failure -> Long.toString(rows.stream().filter(failure).count())))
        .collect(Collectors.joining(" | ", "| " + arm.label + " | ", " |"));
  }

  private static double geometricMean(Arm arm, Stream<Row> rows) {
    return Math.exp(rows.mapToDouble(row -> Math.log(row.cost(arm))).average().orElse(Double.NaN));
  }
}
