package io.productify.optimizer.adapters.recording;

import io.productify.optimizer.learn.headroom.SloStatus;
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
import io.productify.optimizer.load.fleet.FleetSource;
import io.productify.optimizer.load.source.Orchestrator;
import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.view.decisions.DecisionLog;
import io.productify.optimizer.view.decisions.DecisionQuery;
import io.productify.optimizer.view.serving.LastWeek;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Puts a {@link Recording} together from the store and from Prometheus. Its methods block, and
 * throw a {@code LogUnavailableException} if the store cannot be read.
 *
 * @param prometheus empty if the loads are recorded or simulated
 * @param engines creates the engines for a replay
 */
public record RecordingWriter(
    DecisionLog log,
    FrameStore frames,
    Optional<FleetSource> prometheus,
    Supplier<List<Engine>> engines) {
  /** With the summary, a file stays below 5 MB. */
  private static final int FRAME_BYTES = 4_000_000;

  private static final int MAX_CHANGES = 1000;
  private static final Duration WEEK = Duration.ofDays(7);
  private static final MathContext DIGITS = new MathContext(5);

  /** The bytes of a file, and what they hold. */
  public record Written(byte[] bytes, Summary summary) {}

  /** Returns the newest decision of each application that has a name or key. */
  public List<DecisionSummary> find(Optional<String> group, String app, Instant until) {
    Set<List<String>> seen = new HashSet<>();
    return log
        .find(
            new DecisionQuery(
                group,
                Optional.of(app),
                new DecisionQuery.Span(Optional.empty(), Optional.of(until.plusMillis(1))),
                Optional.empty(),
                Optional.empty(),
                100))
        .decisions()
        .stream()
        .sorted(Comparator.comparing(each -> each.answer().isEmpty()))
        .filter(each -> seen.add(List.of(each.target().group(), each.target().app())))
        .toList();
  }

  /** Records the application of a decision, up to a time. */
  public Written write(DecisionSummary newest, Instant until, boolean anonymous) {
    Optional<Pseudonyms> names =
        anonymous ? Optional.of(new Pseudonyms(engines.get())) : Optional.empty();
    Segments segments = new Segments(names);
    frames.read(newest.target(), until, segments::add);
    List<String> remarks = new ArrayList<>();
    segments.tooNew.ifPresent(
        why -> remarks.add("a part of the database is left out, because it " + why));
    if (segments.count == 0 && segments.tooNew.isEmpty()) {
      remarks.add(
          "the database has no inputs of its decisions until then, so none can be replayed: see optimizer.recording.applications and optimizer.recording.max-megabytes");
    }
    TimeGrid minutes = TimeGrid.endingAt(until, 60, (int) WEEK.toMinutes());
    ScalingTarget target =
        segments.newest.map(frame -> frame.request().target()).orElse(newest.target());
    Map<Usage, double[]> week = new EnumMap<>(Usage.class);
    try {
      Orchestrator orchestrator = Orchestrator.ofSource(newest.check().source());
      prometheus
          .map(source -> LastWeek.history(source, target, orchestrator, minutes))
          .ifPresent(history -> week.putAll(rounded(history)));
    } catch (MetricsUnavailableException | IllegalArgumentException e) {
      remarks.add(
          "Prometheus could not be read, so it has no week for a backtest"
              + (anonymous ? "" : ": " + e.getMessage()));
    }
    Summary summary =
        new Summary(
            names.map(each -> each.of(target.name())).orElse(target.name()),
            target.isCpu()
                ? Summary.Unit.CORES
                : week.containsKey(Usage.BACKLOG) ? Summary.Unit.ITEMS : Summary.Unit.REQUESTS,
            newest.counts().limits(),
            newest.slo().map(SloStatus::serviceLevel).orElse(0.0),
            minutes,
            week,
            changes(target, until, anonymous),
            segments.count,
            remarks);
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    file.writeBytes(
        Lines.compressed(
            Stream.of(
                Recording.firstLine(segments.version),
                Lines.write(TreeWriter.PLAIN.write(summary)))));
    segments.oldestFirst.forEach(file::writeBytes);
    return new Written(file.toByteArray(), summary);
  }

  private static Map<Usage, double[]> rounded(UsageHistory history) {
    Map<Usage, double[]> columns = new EnumMap<>(Usage.class);
    for (Usage usage : Usage.values()) {
      if (history.has(usage)) {
        columns.put(
            usage, Arrays.stream(history.points(usage)).map(RecordingWriter::rounded).toArray());
      }
    }
    return columns;
  }

  private static double rounded(double value) {
    return Double.isNaN(value) ? value : BigDecimal.valueOf(value).round(DIGITS).doubleValue();
  }

  private List<Summary.Change> changes(ScalingTarget target, Instant until, boolean anonymous) {
    DecisionQuery.Span week =
        new DecisionQuery.Span(Optional.of(until.minus(WEEK)), Optional.of(until.plusMillis(1)));
    return Stream.of(Decision.Direction.UP, Decision.Direction.DOWN)
        .flatMap(direction ->
            log
                .find(
                    new DecisionQuery(
                        Optional.of(target.group()),
                        Optional.of(target.app()),
                        week,
                        Optional.of(direction),
                        Optional.empty(),
                        MAX_CHANGES))
                .decisions()
                .stream())
        .map(each ->
            new Summary.Change(
                each.stamp().now(),
                each.counts().current(),
                each.answer().orElseThrow().planned().get(0),
                anonymous ? "" : each.shortReason()))
        .sorted(Comparator.comparing(Summary.Change::at))
        .toList();
  }

  /** The newest segments that fit into a file. */
  private static final class Segments {
    private final Optional<Pseudonyms> names;
    private final Deque<byte[]> oldestFirst = new ArrayDeque<>();
    private Optional<Frame> newest = Optional.empty();
    private Optional<String> tooNew = Optional.empty();
    private int version = 1;
    private int count;
    private long bytes;
    private long textBytes;

    Segments(Optional<Pseudonyms> names) {
      this.names = names;
    }

    boolean add(List<byte[]> bodies) {
      Map<String, Object> first = Lines.read(Lines.uncompressed(bodies.get(0)));
      if (Lines.tooNew(first).isPresent()) {
        tooNew = Lines.tooNew(first);
        return true;
      }
      newest = newest.or(() -> Optional.ofNullable(first.get(Lines.FRAME)).map(Frame::read));
      byte[] segment = Lines.compressed(bodies.stream().map(this::line));
      bytes += segment.length;
      if (bytes > FRAME_BYTES || textBytes > Recording.MAX_BYTES - 2L * Lines.MAX_BYTES) {
        return false;
      }
      oldestFirst.addFirst(segment);
      count += bodies.size();
      version = Math.max(version, names.isPresent() ? Lines.NEWEST_VERSION : Lines.version(first));
      return true;
    }

    private byte[] line(byte[] body) {
      byte[] stored = Lines.uncompressed(body);
      byte[] line =
          names.map(each -> Lines.write(each.replaced(Lines.read(stored)))).orElse(stored);
      textBytes += line.length;
      return line;
    }
  }
}
