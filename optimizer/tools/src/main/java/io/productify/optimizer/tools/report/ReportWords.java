package io.productify.optimizer.tools.report;

import io.productify.optimizer.learn.objectives.LatencyCapacity;
import io.productify.optimizer.load.source.Sight;
import io.productify.optimizer.tools.output.TextTable;
import io.productify.optimizer.tools.report.survey.CountedInside;
import io.productify.optimizer.tools.report.survey.FleetReport;
import io.productify.optimizer.tools.report.survey.LoadUnit;
import io.productify.optimizer.tools.report.survey.ReportOptions;
import io.productify.optimizer.tools.report.survey.ServiceReport;
import io.productify.optimizer.tools.report.survey.ServiceReport.Past;
import io.productify.optimizer.tools.report.survey.ServiceReport.Planned;
import io.productify.optimizer.tools.report.survey.ServiceReport.Setting;
import io.productify.optimizer.tools.report.survey.ServiceReport.Verdict;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * The sentences and figures of a fleet's report, for both the terminal and the page. Savings and
 * good shares are rounded down.
 */
record ReportWords(FleetReport report) {

  private static final double LEAST_SHOWN_PERCENT = 0.0005;

  static String services(long count) {
    return count + (count == 1 ? " service" : " services");
  }

  static String whole(double value) {
    return Double.isFinite(value) ? String.format(Locale.ROOT, "%,d", Math.round(value)) : "-";
  }

  private static String down(double value) {
    return whole(Math.floor(value + 1e-6));
  }

  static String good(double percent) {
    return percent(Math.floor(1000 * percent + 1e-6) / 1000);
  }

  private static String percent(double percent) {
    return Double.isFinite(percent) ? TextTable.decimal(percent, 3) + " %" : "-";
  }

  private static String rate(double perSecond) {
    return TextTable.decimal(perSecond, perSecond < 1 ? 3 : perSecond < 100 ? 1 : 0);
  }

  private Optional<String> currency() {
    return Optional.ofNullable(report.price()).map(ReportOptions.Price::currency);
  }

  /** Says which history this is. */
  String origin() {
    DateTimeFormatter time =
        DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT)
            .withZone(ZoneId.of(report.timeZone()));
    return "%s of %s, from %s to %s (%s)"
        .formatted(
            services(report.found()),
            report.invented() ? "an invented fleet" : report.source(),
            time.format(Instant.parse(report.from())),
            time.format(Instant.parse(report.to())),
            report.timeZone());
  }

  /** Returns what a reader must know before any figure. */
  List<String> notices() {
    List<String> notices = new ArrayList<>();
    if (report.invented()) {
      notices.add("This fleet is invented. For yours, run: optimizer report --prometheus URL");
    }
    if (report.services().size() < report.found()) {
      notices.add(
          "This run was interrupted after %d of %s."
              .formatted(report.services().size(), services(report.found())));
    }
    return notices;
  }

  /** One of the sums: a figure, and the rest of its sentence. */
  record Headline(String figure, String text) {}

  List<Headline> headlines() {
    FleetReport.Totals totals = report.totals();
    FleetReport.Sum saving = totals.saving();
    List<Headline> lines = new ArrayList<>(new SavingWords(report).headline().stream().toList());
    BiConsumer<Long, String> counted =
        (count, text) -> {
          if (count > 0) {
            lines.add(new Headline(services(count), text));
          }
        };
    counted.accept(report.count(Verdict.TOO_FEW), "lost too many requests for lack of replicas.");
    counted.accept(
        report.count(Verdict.NOT_BOUND_BY_CPU),
        "reached a bottleneck other than CPU. No extra replicas are counted there.");
    lines.add(
        saving.services() == 0
            ? new Headline("No saving", "is proven by this history.")
            : new Headline(
                "At least %s replica-hours".formatted(down(saving.replicaHoursPerWeek())),
                "a week would be saved by %s%s. That is %s %% of the %s that were compared."
                    .formatted(
                        services(saving.services()),
                        money(saving.moneyPerMonth()),
                        down(100 * saving.replicaHoursPerWeek() / totals.replicaHoursPerWeek()),
                        whole(totals.replicaHoursPerWeek()))));
    if (totals.likelySavedHoursPerWeek() > saving.replicaHoursPerWeek()
        && report.services().stream().anyMatch(ReportWords::hasEstimate)) {
      lines.add(
          new Headline(
              "Likely %s".formatted(down(totals.likelySavedHoursPerWeek())),
              "replica-hours a week%s. That is an estimate from their CPU and workers, and needs a stated limit for each service."
                  .formatted(money(totals.likelySavedMoneyPerMonth()))));
    }
    if (totals.extra().services() > 0) {
      lines.add(
          new Headline(
              "Up to %s more".formatted(whole(Math.ceil(totals.extra().replicaHoursPerWeek()))),
              "replica-hours a week would be run by %s%s."
                  .formatted(
                      services(totals.extra().services()),
                      money(-totals.extra().moneyPerMonth()))));
    }
    counted.accept(
        report.count(Verdict.NOT_TO_SCALE), "should not be scaled. Only their sizes can save.");
    counted.accept(
        report.count(Verdict.SERVES_LESS),
        "would serve less than today. No saving is counted there.");
    counted.accept(
        (long) report.apart(false).size() - totals.services(),
        "could not be compared, or need a match.");
    return lines;
  }

  /** Words a saving, or a cost if it is negative. It is rounded as in the table. */
  static String unsigned(double saving) {
    return down(saving).replace("-", "");
  }

  private String money(double amount) {
    return currency()
        .filter(any -> Double.isFinite(amount))
        .map(name -> " (%s %s a month)".formatted(unsigned(amount), name))
        .orElse("");
  }

  /** A column of figures in the overview, with a title of two lines. */
  record Column(String title, String unit, Function<ServiceReport, String> cell) {}

  List<Column> columns() {
    List<Column> columns = new ArrayList<>();
    columns.add(new Column("CPU", "used", each -> share(each.use().cpuPercent())));
    columns.add(new Column("memory", "at peaks", each -> share(each.use().memoryPercent())));
    columns.add(new Column("ran", "h/week", each -> whole(each.ran(Past::replicaHoursPerWeek))));
    columns.add(new Column("saves", "at least", each -> saving(each, Planned::savedHoursPerWeek)));
    addMoney(columns, Planned::savedMoneyPerMonth);
    columns.add(
        new Column("likely", "estimate", each -> saving(each, Planned::likelySavedHoursPerWeek)));
    addMoney(columns, Planned::likelySavedMoneyPerMonth);
    columns.add(
        new Column("good", "as it ran", each -> mark(each) + good(each.ran(Past::goodPercent))));
    columns.add(new Column("lacked", "capacity", each -> percent(lostPercent(each))));
    return columns;
  }

  private void addMoney(List<Column> columns, ToDoubleFunction<Planned> amount) {
    currency()
        .ifPresent(name -> columns.add(new Column(name, "a month", each -> saving(each, amount))));
  }

  /** The table shows no saving that the sums leave out. */
  private static String saving(ServiceReport service, ToDoubleFunction<Planned> figure) {
    return service.cause().isEmpty()
            && service.verdict() != Verdict.SERVES_LESS
            && service.verdict() != Verdict.NOT_BOUND_BY_CPU
        ? down(service.replayed(figure))
        : "-";
  }

  /** Returns the lines below the finding of a row: its cause, and the doubts about it. */
  static List<String> notes(ServiceReport service) {
    List<String> notes = new ArrayList<>(List.of(service.notes().why()));
    notes.removeIf(String::isEmpty);
    gpuHours(service).ifPresent(notes::add);
    service.notes().doubts().forEach(doubt -> notes.add("check: " + doubt));
    return notes;
  }

  /** Returns the cost of model servers. */
  private static Optional<String> gpuHours(ServiceReport service) {
    boolean known = service.use().gpus() > 0;
    double gpus = known ? service.use().gpus() : 1;
    double saved = gpus * service.replayed(Planned::savedHoursPerWeek);
    return Optional.of(
            "it ran %s GPU-hours a week%s%s. Its requests are good if their first token is on time, and no price includes GPUs"
                .formatted(
                    whole(gpus * service.ran(Past::replicaHoursPerWeek)),
                    known ? "" : ", if a replica has one GPU",
                    service.verdict() == Verdict.SAVES
                        ? ", and would save at least " + down(saved)
                        : ""))
        .filter(any -> service.unit() == LoadUnit.TOKENS && service.past() != null);
  }

  /** Returns why a service is left alone, after its losses if it had any. */
  static String whyNotToScale(ServiceReport service) {
    return (lostPercent(service) >= LEAST_SHOWN_PERCENT
            ? percent(lostPercent(service)) + " of its requests lacked capacity, but "
            : "")
        + service.cause();
  }

  private static String mark(ServiceReport service) {
    return inside(service).isPresent() ? "* " : "";
  }

  private static Optional<CountedInside> inside(ServiceReport service) {
    return Optional.ofNullable(service.countedInside()).filter(any -> service.past() != null);
  }

  /** A counter inside the replicas cannot tell that no request was lost. */
  private static double lostPercent(ServiceReport service) {
    double lost = service.ran(Past::lostPercent);
    return inside(service).isPresent() && lost < LEAST_SHOWN_PERCENT ? Double.NaN : lost;
  }

  /** Returns a line for each service whose requests are counted inside its replicas. */
  Stream<String> countedInside() {
    return report.apart(false).stream()
        .flatMap(each ->
            inside(each)
                .map(one -> "%s: %s. %s".formatted(each.name(), Sight.INSIDE, one.advice()))
                .stream());
  }

  /** Returns what a limit would save, for a service that is counted in the sums. */
  static Optional<String> advice(ServiceReport service) {
    return Optional.of(service.notes().advice())
        .filter(text -> !text.isEmpty() && service.cause().isEmpty());
  }

  private String likelySaving(Planned planned) {
    if (!planned.likelyWithheld().isEmpty()) {
      return "no estimate, because " + planned.likelyWithheld();
    }
    return Optional.ofNullable(planned.estimate())
        .map(estimate ->
            "%s replica-hours a week%s, estimated for replicas at up to %s"
                .formatted(
                    down(planned.likelySavedHoursPerWeek()),
                    money(planned.likelySavedMoneyPerMonth()),
                    estimate.limit()))
        .orElse("none beyond the proven one");
  }

  private static String share(double percent) {
    return Double.isFinite(percent) ? whole(percent) + " %" : "-";
  }

  /** Tells whether the likely saving is notably above the proven one. */
  private static boolean hasEstimate(ServiceReport service) {
    return service.replayed(Planned::likelySavedHoursPerWeek)
            - Math.max(0, service.replayed(Planned::savedHoursPerWeek))
        > ServiceReport.SAME * service.ran(Past::replicaHoursPerWeek);
  }

  /** Returns what must be true for the estimated counts of a row, which no series shows. */
  static Optional<String> condition(ServiceReport service) {
    return Optional.ofNullable(service.planned())
        .map(Planned::estimate)
        .filter(_ -> hasEstimate(service) && service.cause().isEmpty())
        .map(estimate ->
            estimate.concurrency() > 1
                ? "the estimate needs a pool of %d workers or connections in each replica"
                    .formatted(estimate.concurrency())
                : "the estimate is too low if a pool or a lock is full before the CPU");
  }

  /** Returns the counts of a row: {@code 10 pods, 2 to 4 would do}. */
  static String counts(ServiceReport service) {
    ServiceReport.Replicas ran = service.use().replicas();
    if (Double.isNaN(ran.most())) {
      return "-";
    }
    boolean pods =
        service.workload().startsWith("deployment/")
            || service.workload().startsWith("statefulset/");
    String now = range(ran) + (pods ? " pod" : " replica") + (ran.most() == 1 ? "" : "s");
    Planned planned = service.planned();
    if (planned == null || !service.cause().isEmpty() || service.verdict() == Verdict.SERVES_LESS) {
      return now;
    }
    if (hasEstimate(service) && !service.verdict().isShortage()) {
      return service.verdict() == Verdict.SAVES
          ? "%s, %s would do, perhaps %s"
              .formatted(now, range(planned.replicas()), range(planned.likelyReplicas()))
          : "%s, perhaps %s would do".formatted(now, range(planned.likelyReplicas()));
    }
    return switch (service.verdict()) {
      case SAVES -> "%s, %s would do".formatted(now, range(planned.replicas()));
      case TOO_FEW -> "%s, %s are needed".formatted(now, range(planned.replicas()));
      default -> now;
    };
  }

  private static String range(ServiceReport.Replicas counts) {
    return range(counts.fewest(), counts.most());
  }

  static String range(double fewest, double most) {
    return fewest == most ? whole(most) : whole(fewest) + " to " + whole(most);
  }

  /** Returns the finding of a row. A saving that is only estimated is no proven one. */
  static String finding(ServiceReport service) {
    return service.verdict() == Verdict.NO_SAVING && hasEstimate(service)
        ? "likely too many"
        : service.verdict().label();
  }

  List<String> legend() {
    String hours =
        "Hours are replica-hours a week. The history proves the first saving; the likely one is an estimate from CPU and workers.";
    return report.services().stream().anyMatch(each -> inside(each).isPresent())
        ? List.of(
            hours,
            "* This share is %s, which see no waiting, refusals or clients that leave."
                .formatted(Sight.INSIDE))
        : List.of(hours);
  }

  static String match(ServiceReport service) {
    return (service.workload().isEmpty() ? "" : service.workload() + ", ") + service.matched();
  }

  /** Returns the result of a replay in a few sentences. */
  String finding(ServiceReport service, Past past, Planned planned) {
    if (service.verdict() == Verdict.NOT_BOUND_BY_CPU) {
      return otherBottleneck(service, past);
    }
    double saved = service.verdict() == Verdict.SERVES_LESS ? 0 : planned.savedHoursPerWeek();
    String result =
        saved == 0
            ? "no saving is proven"
            : saved > 0
                ? "it saves at least " + down(saved)
                : "it costs up to %s more".formatted(whole(Math.ceil(-saved)));
    String cost =
        "It ran %s replica-hours a week, and the plan in the chart has %s. "
                .formatted(
                    whole(past.replicaHoursPerWeek()), whole(planned.chart().plannedHoursPerWeek()))
            + (saved == 0 && service.verdict().isShortage()
                ? "No saving is counted for a service that was short of replicas."
                : "With the replicas that are starting%s, %s%s."
                    .formatted(
                        saved < 0 ? "" : " and a reserve for the next week",
                        result,
                        saved == 0 ? "" : money(planned.savedMoneyPerMonth())));
    return promise(service, past, planned)
        + cost
        + switch (service.verdict()) {
          case SERVES_LESS ->
              " But the plan would have missed the service level, and lost more requests than today's replicas. Keep them, or try a higher --min.";

          case MAY_COST_MORE, NO_SAVING ->
              past.capacityReached() || inside(service).isPresent()
                  ? ""
                  : " No overload has shown the limit of its replicas, and the optimizer gives them no more than they have served unless the policy states one.";
          default -> "";
        };
  }

  private static String otherBottleneck(ServiceReport service, Past past) {
    return (service.notes().why().isEmpty() || !(lostPercent(service) > 0)
            ? "Its CPU has room, but its workers look full at its peaks."
            : "It lost %s of its requests at its peaks: %s."
                .formatted(percent(past.lostPercent()), service.notes().why()))
        + " More replicas help only if each has that bottleneck to itself, which a history cannot show. The replay assumes so; the running optimizer tests it.";
  }

  /** Returns the sentences before the cost: a broken promise, and the cause of the counts. */
  private static String promise(ServiceReport service, Past past, Planned planned) {
    String why = service.notes().why();

    if (service.verdict() == Verdict.TOO_FEW) {
      return "It had too few replicas for %s of its requests: %s. "
          .formatted(percent(past.lostPercent()), why);
    }
    return (past.goodPercent() < planned.serviceLevel()
            ? "Only %s of its requests were good, which misses an SLO of %s %%. "
                .formatted(good(past.goodPercent()), planned.serviceLevel())
            : "")
        + (why.isEmpty() ? "" : "Today " + why + ". ");
  }

  /** Returns the facts of a service, by their titles. */
  Map<String, String> facts(ServiceReport service, Past past) {
    Map<String, String> facts = new LinkedHashMap<>();
    facts.put(
        "Good requests",
        Double.isNaN(past.goodPercent())
            ? "unknown: no requests with their errors were counted"
            : good(past.goodPercent())
                + inside(service).map(any -> ", " + Sight.INSIDE).orElse("")
                + (lostPercent(service) >= 0
                    ? "; %s lacked capacity".formatted(percent(past.lostPercent()))
                    : "")
                + (past.unansweredPercent() > 0
                    ? "; another %s were refused or abandoned while replicas had room"
                        .formatted(percent(past.unansweredPercent()))
                    : ""));
    Optional.ofNullable(service.planned())
        .ifPresent(planned -> facts.put("Service level", planned.serviceLevel() + " %"));
    facts.put("Capacity", capacity(service, past));
    inside(service)
        .ifPresent(one -> facts.put("Overload", "this load cannot see one. " + one.advice()));
    Optional.ofNullable(service.planned())
        .filter(_ -> service.verdict() != Verdict.SERVES_LESS)
        .ifPresent(planned -> facts.put("Likely saving", likelySaving(planned)));
    advice(service).ifPresent(text -> facts.put("Limit to state", text));
    if (past.slowdown() > 1) {
      facts.put(
          "Slowdown",
          "the last hour's responses took %s times as long as before, so the replay's replicas serve as much less"
              .formatted(TextTable.decimal(past.slowdown(), 1)));
    }
    Setting startup = past.startupSeconds();
    facts.put("Startup time", "%s s (%s)".formatted(startup.value(), startup.origin()));
    Setting minimum = past.minReplicas();
    facts.put("Minimum", "%s (%s)".formatted(minimum.value(), minimum.origin()));
    facts.put(
        "Size",
        Double.isNaN(past.cores()) && Double.isNaN(past.gibibytes())
            ? "unknown, so it has no price"
            : "%s CPU, %s GiB"
                .formatted(TextTable.four(past.cores()), TextTable.four(past.gibibytes())));
    String others = String.join(", ", service.otherLoads());
    facts.put("Load", service.load() + (others.isEmpty() ? "" : "; not counted again: " + others));
    if (service.use().openRequests() >= 1) {
      facts.put(
          "Open requests", whole(service.use().openRequests()) + " in a replica at the peaks");
    }
    facts.put("Replicas", match(service));
    facts.put("Measured", TextTable.decimal(past.days(), 1) + " days with data");
    return facts;
  }

  private static String capacity(ServiceReport service, Past past) {
    if (Double.isNaN(past.provenRate())) {
      return "unknown";
    }
    String rate = rate(past.provenRate()) + " " + service.unit().label();
    if (inside(service).isPresent() && !past.capacityReached()) {
      return "a replica is planned with %s, which leaves room where it may have been full"
          .formatted(rate);
    }
    return "a replica has served %s well; %s"
        .formatted(
            rate,
            past.capacityReached()
                ? "higher rates overloaded it, so it is planned with "
                    + rate(new LatencyCapacity(past.provenRate(), true).safeRate())
                : "no overload has shown its limit");
  }
}
