package io.productify.optimizer.tools.backtest;

import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.recording.Recording;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.simulation.service.PlayedTrace;
import io.productify.optimizer.simulation.service.Trace;
import io.productify.optimizer.tools.Tool;
import io.productify.optimizer.tools.options.ApplicationOptions;
import io.productify.optimizer.tools.options.PrometheusOptions;
import io.productify.optimizer.tools.options.PrometheusReader;
import io.productify.optimizer.tools.options.TraceReader;
import io.productify.optimizer.tools.options.TypedDuration;
import io.productify.optimizer.tools.output.Json;
import io.productify.optimizer.tools.output.Progress;
import io.productify.optimizer.tools.replay.Contender;
import io.productify.optimizer.tools.replay.QueueReplay;
import io.productify.optimizer.tools.replay.Replay;
import io.productify.optimizer.tools.replay.ReplayReport;
import io.productify.optimizer.view.Excerpt;
import io.productify.optimizer.wiring.config.Configuration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.commons.math3.stat.descriptive.rank.Percentile;
import org.apache.commons.math3.stat.descriptive.rank.Percentile.EstimationType;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Command {@code backtest}: compares engines and reactive autoscalers on a recorded load. */
@Command(
    name = "backtest",
    header = "Plays a recorded load to the optimizer and to other autoscalers.",
    description = {
      "Plays recorded loads to the optimizer's engines and to reactive autoscalers, and compares"
          + " their replicas, shortfall and cost with the cheapest counts in hindsight.",
      "Exit code: 0; 1 if a trace cannot be used, 2 if an option is wrong."
    })
public final class Backtest extends Tool {

  private static final String PROMETHEUS = "prometheus";
  private static final int PROMETHEUS_STEP_SECONDS = 60;
  private static final int REPLICAS_AT_THE_USUAL_PEAK = 20;

  /** The options about requests and items. */
  private static final List<String> NOT_OF_CPU =
      List.of(
          "--capacity",
          "--max-wait",
          "--replica",
          "--learn-capacity",
          "--release",
          "--dependency-failure",
          "--carried");

  @Option(
      names = "--trace",
      required = true,
      showDefaultValue = Visibility.NEVER,
      arity = "1..*",
      paramLabel = "FILE|prometheus",
      description = {
        "Exports of the load: CSV with times and values, the JSON of a metrics store, or - for standard input;",
        "a file of optimizer record; or prometheus, to read the load of --load or --app from there."
      })
  private List<String> sources = List.of();

  @Mixin private final TraceReader files = new TraceReader();
  @Mixin private final PrometheusOptions prometheus;

  @Option(
      names = "--capacity",
      paramLabel = "RATE",
      description =
          "Requests per second that one replica serves; default: a twentieth of the 99th percentile"
              + " of the load before the replay.")
  private @Nullable Double capacity;

  @Option(
      names = "--replayed",
      paramLabel = "SHARE",
      description = "Share of each trace that is played, from its end; the rest is history.")
  private double replayed = 0.3;

  @Option(
      names = "--most-steps",
      paramLabel = "N",
      description = "Highest number of steps to play.")
  private int mostSteps = 100_000;

  @Option(
      names = "--max-wait",
      converter = TypedDuration.Seconds.class,
      paramLabel = "S",
      description =
          "The load is the arrivals of a queue, whose items must be done within this time.")
  private @Nullable Integer maxWaitSeconds;

  @Option(
      names = "--cpu-request",
      paramLabel = "CORES",
      description =
          "The load is cores, and a replica requests so many. It serves 70%% of them, or --set max_cpu_utilization=PERCENT.")
  private @Nullable Double cpuRequest;

  @Mixin private final BacktestConditions conditions;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "Directory to write report.json and report.html to.")
  private @Nullable Path out;

  @Option(names = "--json", description = "Print JSON and no progress.")
  private boolean json;

  @Option(
      names = "--progress",
      description = "Show progress on standard error even if it is no terminal.")
  private boolean progress;

  private Optional<RecordedWeek> week = Optional.empty();

  /**
   * @param engines creates the engines on offer, {@code exact} among them
   * @param clock gives the end of a load in Prometheus
   */
  public Backtest(Supplier<List<Engine>> engines, Clock clock) {
    this.prometheus = new PrometheusOptions(clock);
    this.conditions = new BacktestConditions(engines);
  }

  /** Replays every trace and prints the comparison; returns 1 if a trace cannot be used. */
  @Override
  protected int run() {

    week =
        sources.stream()
            .map(Path::of)
            .filter(file -> file.toString().endsWith(Recording.SUFFIX) || Recording.isOne(file))
            .findAny()
            .map(RecordedWeek::read);

    week.ifPresent(
        recorded -> tell("the recording sets " + checked(() -> recorded.setDefaults(command()))));
    List<Contender> contenders = checked(() -> contenders());
    checked(conditions::doubts).forEach(this::warn);
    if (maxWaitSeconds != null) {
      return ofQueues(maxWaitSeconds);
    }
    BacktestReport report = new BacktestReport(replays(contenders), cpuRequest != null);
    print(json ? Json.text(report.json()) : report.text());
    try {
      if (out != null) {
        Files.createDirectories(out);
        Files.writeString(out.resolve("report.json"), Json.text(report.json()));
        Files.writeString(out.resolve("report.html"), report.page());
      }
      return 0;
    } catch (IOException e) {
      return failed("%s: cannot be written: %s".formatted(out, e.getMessage()));
    }
  }

  private int ofQueues(int seconds) {
    List<QueueReplay> replays = new ArrayList<>();
    for (String source : sources) {
      replays.addAll(conditions.ofQueue(trace(source), seconds));
    }
    List<QueueReplay.Result> results = new ArrayList<>();
    try (Progress bar = progress(replays.size())) {
      for (QueueReplay replay : replays) {
        bar.show(results.size());
        results.add(replay.run());
      }
    }
    QueueBacktest report = new QueueBacktest(results);
    print(json ? Json.text(report) : report.text());
    return 0;
  }

  /** Checks all options, and returns the autoscalers. */
  private List<Contender> contenders() {
    require(
        week.isEmpty() || sources.size() == 1,
        "a recording has its own policy, so give it as the only --trace");
    if (cpuRequest != null) {
      require(
          cpuRequest > 0 && cpuRequest < Double.POSITIVE_INFINITY,
          "--cpu-request must be above 0 cores, was " + cpuRequest);
      refuse(command(), NOT_OF_CPU, "with --cpu-request");
      capacity = cpuRequest * conditions.takeCpuCeiling();
    }
    List<Contender> contenders = conditions.contenders();
    int step = files.stepSeconds().orElse(PROMETHEUS_STEP_SECONDS);
    if (sources.contains(PROMETHEUS)) {
      require(
          !target(prometheus.settings(configuration())).isCpu() || cpuRequest != null,
          "--load cpu needs --cpu-request, the cores of a replica");
      prometheus.steps(step);
    }
    require(
        replayed > 0 && replayed < 1, "--replayed must be above 0 and below 1, was " + replayed);
    if (maxWaitSeconds != null) {
      require(
          maxWaitSeconds >= 1 && maxWaitSeconds <= 7200,
          "--max-wait must be 1 s to 2 h, was %s s".formatted(maxWaitSeconds));
      refuse(command(), QueueBacktest.UNUSED, "with --max-wait");
    }
    require(mostSteps >= 1, "--most-steps must be at least 1, was " + mostSteps);
    require(
        capacity == null || (capacity > 0 && capacity < Double.POSITIVE_INFINITY),
        "--capacity must be above 0 requests/s, was " + capacity);
    return contenders;
  }

  private List<ReplayReport> replays(List<Contender> contenders) {
    List<PlayedTrace> traces = new ArrayList<>();
    for (String source : sources) {
      traces.add(trace(source));
    }
    int steps = traces.stream().mapToInt(PlayedTrace::steps).sum();

    List<ReplayReport> replays = new ArrayList<>();
    try (Progress bar = progress(steps)) {
      int before = 0;
      for (PlayedTrace trace : traces) {
        int played = before;
        int step = trace.stepSeconds();
        Replay.Setup setup = conditions.setup(step, (long) trace.steps() * step);
        Replay replay = new Replay(trace, setup, contenders, System::nanoTime);
        replays.add(replay.run(done -> bar.show(played + done)));
        before += trace.steps();
      }
    }
    return replays;
  }

  private Progress progress(int total) {
    return new Progress(command().getErr(), !json && (progress || Progress.isSeen()), total);
  }

  private PlayedTrace trace(String source) {
    if (week.isPresent()) {
      PlayedTrace played =
          played(Excerpt.line(week.get().summary().application()), week.get().trace());
      return week.get().hasNoise() ? played.with(week.get().minutes()) : played;
    }
    if (source.equals(PROMETHEUS)) {
      TimeGrid steps = prometheus.steps(files.stepSeconds().orElse(PROMETHEUS_STEP_SECONDS));
      PrometheusSettings settings = prometheus.settings(Configuration.read());
      ScalingTarget target = target(settings);
      return played(target.name(), PrometheusReader.load(settings, target, steps));
    }
    Path file = Path.of(source);
    return played(TraceReader.name(file), files.read(file, this::tell));
  }

  private ScalingTarget target(PrometheusSettings settings) {
    return prometheus.target(
        null, settings, () -> ApplicationOptions.platform(Configuration.read()));
  }

  private PlayedTrace played(String name, Trace trace) {
    TimeGrid all = trace.grid();
    double[] rates = trace.requestsPerSecond();
    int first = Math.max(1, (int) ((1 - replayed) * all.length()));
    int end = Math.min(all.length(), first + mostSteps);
    checkPlayed(name, all, Arrays.copyOfRange(rates, first, end), first);
    TimeGrid used = new TimeGrid(all.startEpochSecond(), all.stepSeconds(), end);
    Trace part = new Trace(used, Arrays.copyOf(rates, end));
    double rate =
        capacity == null ? usualPeak(rates, first) / REPLICAS_AT_THE_USUAL_PEAK : capacity;
    return named(name + ": ", () -> new PlayedTrace(name, part, first, rate));
  }

  /** A step without a recorded load counts neither as served nor as missed. */
  private void checkPlayed(String name, TimeGrid grid, double[] rates, int first) {
    long missing = Arrays.stream(rates).filter(Double::isNaN).count();
    String part =
        "the %d played steps from %s"
            .formatted(rates.length, Instant.ofEpochSecond(grid.epochSecondAt(first)));
    require(
        rates.length == 0 || missing < rates.length,
        "%s: no load in the played part: all of %s are missing; cut the trace at its gap, or raise --replayed"
            .formatted(name, part));
    if (missing > 0) {
      warn(
          "%s: %d of %s are missing, and count neither as served nor as unserved"
              .formatted(name, missing, part));
    }
    if (rates.length > 0 && Arrays.stream(rates).noneMatch(rate -> rate > 0)) {
      warn("%s: the load is 0 in %s".formatted(name, part));
    }
  }

  /** Returns the 99th percentile of the rates before a step, interpolated linearly. */
  private static double usualPeak(double[] rates, int before) {
    return new Percentile(99).withEstimationType(EstimationType.R_7).evaluate(rates, 0, before);
  }
}
