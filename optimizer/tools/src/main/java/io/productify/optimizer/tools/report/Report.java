package io.productify.optimizer.tools.report;

import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.simulation.InventedFleet;
import io.productify.optimizer.tools.Tool;
import io.productify.optimizer.tools.options.PrometheusAddress;
import io.productify.optimizer.tools.options.PrometheusReader;
import io.productify.optimizer.tools.output.Json;
import io.productify.optimizer.tools.output.Progress;
import io.productify.optimizer.tools.output.TextTable;
import io.productify.optimizer.tools.report.survey.FleetReport;
import io.productify.optimizer.tools.report.survey.FleetSurvey;
import io.productify.optimizer.tools.report.survey.ReportOptions;
import io.productify.optimizer.tools.report.survey.ServiceReport;
import io.productify.optimizer.tools.report.survey.ServiceReport.Verdict;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Command {@code report}: what each service ran, and what the optimizer would have planned. */
@Command(
    name = "report",
    header = "Shows which of your services run too many replicas, and which too few.",
    description = {
      "Finds all services in Prometheus, and compares the replicas that ran with those that the optimizer would have planned with its default settings. It only reads.",
      "It prints a table, and writes "
          + Report.FILE
          + ".html and .json. Credentials, sources and time zone are those of the service's configuration.",
      "Exit code: 0; 1 if Prometheus cannot be read, has no load, or a service failed; 2 if an option is wrong."
    })
public final class Report extends Tool {

  static final String FILE = "fleet-report";

  /** Each has at most one query under way. */
  private static final int MAX_WORKERS = 4;

  @Mixin private final PrometheusAddress prometheus = new PrometheusAddress();

  @Mixin private final ReportFlags flags = new ReportFlags();

  @Option(
      names = "--queries-per-second",
      paramLabel = "N",
      description = "Highest rate of queries.")
  private double queriesPerSecond = PrometheusReader.QUERIES_PER_SECOND;

  @Option(names = "--out", paramLabel = "DIR", description = "Folder for the two files.")
  private Path out = Path.of(".");

  @Option(names = "--json", description = "Print JSON instead of the table.")
  private boolean json;

  @Option(
      names = "--invented",
      paramLabel = "N",
      description = "Report on so many invented services, without Prometheus.")
  private @Nullable Integer invented;

  private final Clock clock;
  private final List<ServiceReport> done = new ArrayList<>();
  private OptionalInt exitCode = OptionalInt.empty();

  /**
   * @param clock gives the end of the history if there is no {@code --to}
   */
  public Report(Clock clock) {
    this.clock = clock;
  }

  @Override
  protected int run() {
    OptimizerConfig config = configuration();
    ReportOptions options = checked(() -> options(config));
    if (invented != null) {
      return survey(new FleetSurvey(new InventedFleet(1, invented), options), Optional.empty());
    }
    PrometheusSettings settings = checked(() -> prometheus.settings(config));
    String address = settings.endpoint().url();
    tell(
        "reading %s, with at most %s queries a second and %d at once"
            .formatted(address, TextTable.four(queriesPerSecond), workers()));
    return PrometheusReader.ofTheFleet(
        settings,
        queriesPerSecond,
        fleet -> survey(new FleetSurvey(fleet, options), Optional.of(address)));
  }

  private ReportOptions options(OptimizerConfig config) {
    requireWithin("--queries-per-second", queriesPerSecond, 0.01, 1000);
    requireWithin("--invented", invented, 1, 1000);
    require(
        invented == null || (!prometheus.isGiven() && !flags.hasPeriod()),
        "--invented has its own history, so leave out --prometheus, --from and --to");
    ReportOptions options =
        flags.options(
            config,
            invented == null
                ? clock.instant()
                : Instant.ofEpochSecond(InventedFleet.PERIOD.endEpochSecond()));
    try {
      Files.delete(Files.createTempFile(Files.createDirectories(out), FILE, ""));
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "--out must be a folder that can be written, was " + out.toAbsolutePath().normalize(), e);
    }
    return options;
  }

  /** One more than the cores, as each also waits for its queries. */
  private static int workers() {
    return Math.min(MAX_WORKERS, Runtime.getRuntime().availableProcessors() + 1);
  }

  private int survey(FleetSurvey survey, Optional<String> address) {
    List<Supplier<ServiceReport>> services = survey.services();
    Progress progress = new Progress(command().getErr(), Progress.isSeen(), services.size());
    Runnable finish =
        () ->
            finish(
                progress, () -> FleetReport.of(address, survey.options(), services.size(), done));
    Runtime.getRuntime().addShutdownHook(new Thread(finish));
    tell(
        "found %s; Ctrl-C writes those that are done"
            .formatted(ReportWords.services(services.size())));
    progress.show(0);
    ExecutorService threads = Executors.newFixedThreadPool(workers());
    try {
      services.stream()
          .map(service ->
              CompletableFuture.runAsync(
                  () -> keep(service.get(), progress, services.size()), threads))
          .toList()
          .forEach(CompletableFuture::join);
    } finally {
      threads.shutdownNow();
    }
    finish.run();
    return exitCode.getAsInt();
  }

  private synchronized void keep(ServiceReport service, Progress progress, int total) {
    if (exitCode.isEmpty()) {
      done.add(service);
      progress.close();
      tell(
          "%d of %d: %s: %s"
              .formatted(done.size(), total, service.name(), service.verdict().label()));
      progress.show(done.size());
    }
  }

  /** Runs once: at the end, or at an interruption. Without any service, an earlier report stays. */
  private synchronized void finish(Progress progress, Supplier<FleetReport> report) {
    if (exitCode.isEmpty()) {
      progress.close();
      exitCode =
          OptionalInt.of(
              done.isEmpty()
                  ? failed("no service was done, so no file is written")
                  : write(report.get()));
    }
  }

  private int write(FleetReport report) {
    String document = Json.text(report);
    print(json ? document : new ReportText(report).toString());
    Path page = out.resolve(FILE + ".html").toAbsolutePath().normalize();
    try {
      Files.writeString(out.resolve(FILE + ".json"), document);
      Files.writeString(page, new ReportPage(report).toString());
    } catch (IOException e) {
      return failed(
          "cannot write the report (%s): choose another folder with --out".formatted(oneLine(e)));
    }
    tell("the charts, and the policies to paste, are in " + page);
    long failures = report.count(Verdict.FAILED);
    return failures == 0 ? 0 : failed(ReportWords.services(failures) + " failed");
  }
}
