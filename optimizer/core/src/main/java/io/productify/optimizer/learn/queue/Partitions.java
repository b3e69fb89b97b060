package io.productify.optimizer.learn.queue;

import io.productify.optimizer.load.QueueReading;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The partitions of a queue, each with its own backlog. Times are seconds after the newest sample.
 * Immutable.
 *
 * <p>A partition that stands still while others move is stuck: its items are late, and get no
 * worker. If all partitions of a topic do, the group has left that topic, and they count for
 * nothing.
 */
public final class Partitions {

  /** A partition is stuck after this time. */
  private static final int STUCK_SECONDS = 300;

  /**
   * Held items that have been there for this time, and for longer than the promise, are due later.
   */
  private static final int HELD_SECONDS = 600;

  /** The time between commits is that which this percentage of them keep. */
  private static final int COMMIT_PERCENTILE = 75;

  /** With fewer commits within the promise, the wait for them looks like a backlog. */
  private static final int COMMITS = 4;

  /**
   * The circumstances in which a queue is read.
   *
   * @param consumersEach the consumers of one worker
   * @param inProgress the most items that the workers work on at once
   * @param measured the items per second of one worker; infinity unless a backlog has shown them
   */
  public record Workers(int maxWaitSeconds, int consumersEach, double inProgress, double measured) {

    /** Creates workers of which nothing is learned. */
    public Workers(int maxWaitSeconds) {
      this(maxWaitSeconds, 1, 0, Double.POSITIVE_INFINITY);
    }
  }

  private record Line(String topic, Steps steps, Backlog backlog) {}

  private final QueueReading read;
  private final Workers workers;
  private final long endEpochSecond;
  private final int commitSeconds;
  private final List<Steps> asRead;
  private final List<Line> moving;
  private final List<Line> stuck;
  private final List<Line> forsaken;
  private final Steps sum;
  private final double dueLater;
  private final Backlog total;
  private final Assignment assignment;

  private Partitions(QueueReading read, int[] known, Workers workers) {
    this.read = read;
    this.workers = workers;
    endEpochSecond = read.grid().epochSecondAt(known[known.length - 1]);
    asRead = read.partitions().stream().map(one -> Steps.of(one, read.grid(), known)).toList();
    commitSeconds = usualStandstill();
    List<Line> lines = IntStream.range(0, asRead.size()).mapToObj(this::line).toList();
    Set<String> gone = topicsThatWereLeft(lines);
    boolean othersMove = lines.stream().anyMatch(line -> movedEarly(line, STUCK_SECONDS));
    Predicate<Line> isLeft = line -> gone.contains(line.topic());
    Predicate<Line> isStuck = line -> othersMove && standsStill(line, STUCK_SECONDS);
    forsaken = lines.stream().filter(isLeft).toList();
    stuck = lines.stream().filter(isLeft.negate().and(isStuck)).toList();
    moving = lines.stream().filter(isLeft.or(isStuck).negate()).toList();
    sum = moving.stream().map(Line::steps).reduce(Steps::plus).orElseThrow();
    int held = Math.max(HELD_SECONDS, workers.maxWaitSeconds());
    dueLater = sum.times()[0] > -held ? 0 : beyondWork(sum.heldWithin(held).min().orElse(0));
    total = backlog(dueLater > 0 ? sum.withoutHeldSince(held) : sum);
    Collection<List<Backlog>> topics =
        isDivided()
            ? moving.stream()
                .collect(
                    Collectors.groupingBy(
                        Line::topic, Collectors.mapping(Line::backlog, Collectors.toList())))
                .values()
            : List.of(List.of(total));
    assignment = new Assignment(topics, read.broker().partitions(), workers.consumersEach());
  }

  /** Returns the partitions of a reading; empty without any sample. */
  public static Optional<Partitions> of(QueueReading read, Workers workers) {
    double[] backlog = summed(read, QueueReading.Partition::backlog);
    double[] done = summed(read, QueueReading.Partition::done);
    int[] all = IntStream.range(0, backlog.length).filter(point -> backlog[point] >= 0).toArray();
    int[] known =
        IntStream.range(0, all.length)
            .filter(i -> !isFalseZero(backlog, done, all, i))
            .map(i -> all[i])
            .toArray();
    return known.length == 0 ? Optional.empty() : Optional.of(new Partitions(read, known, workers));
  }

  private static double[] summed(
      QueueReading read, Function<QueueReading.Partition, double[]> column) {
    double[] sum = new double[read.grid().length()];
    Arrays.fill(sum, Double.NaN);
    for (QueueReading.Partition partition : read.partitions()) {
      double[] values = column.apply(partition);
      Arrays.setAll(sum, i -> values[i] >= 0 ? values[i] + Steps.orZero(sum[i]) : sum[i]);
    }
    return sum;
  }

  /**
   * A broker that starts may report an empty queue. So a backlog that has gone without any work
   * needs a second sample.
   */
  private static boolean isFalseZero(double[] backlog, double[] done, int[] points, int i) {
    double half = i == 0 ? 0 : backlog[points[i - 1]] / 2;
    return half > 0
        && backlog[points[i]] == 0
        && !(done[points[i]] >= half)
        && (i + 1 == points.length || backlog[points[i + 1]] > half);
  }

  private boolean isDivided() {
    return read.broker().partitions() > 0;
  }

  private int stepSeconds() {
    return read.grid().stepSeconds();
  }

  private int usualStandstill() {
    double[] seconds =
        asRead.stream()
            .filter(any -> isDivided())
            .flatMapToDouble(Steps::standstills)
            .sorted()
            .toArray();
    return seconds.length == 0
        ? stepSeconds()
        : (int) seconds[(seconds.length - 1) * COMMIT_PERCENTILE / 100];
  }

  private Line line(int number) {
    Steps steps =
        isDivided()
            ? asRead.get(number).withoutSkipped(workers.measured() * commitSeconds)
            : asRead.get(number);
    return new Line(read.partitions().get(number).topic(), steps, backlog(steps));
  }

  private Backlog backlog(Steps steps) {
    return new Backlog(steps, stepSeconds(), read.broker().hidesReserved());
  }

  /**
   * A topic is known to be left before the first of its items would be late; beside a topic that
   * seldom moves, only later.
   */
  private Set<String> topicsThatWereLeft(List<Line> lines) {
    int seconds =
        Math.max(
            2 * Math.max(commitSeconds, 2 * stepSeconds()),
            Math.min(STUCK_SECONDS, workers.maxWaitSeconds() - 2 * stepSeconds()));
    return Stream.of(seconds, 2 * STUCK_SECONDS)
        .flatMap(span -> topicsThatStood(lines, span).stream())
        .collect(Collectors.toSet());
  }

  private static Set<String> topicsThatStood(List<Line> lines, int seconds) {
    if (lines.stream().noneMatch(line -> movedEarly(line, seconds))) {
      return Set.of();
    }
    Set<String> gone =
        lines.stream()
            .filter(line -> standsStill(line, seconds))
            .map(Line::topic)
            .collect(Collectors.toCollection(HashSet::new));
    lines.stream()
        .filter(line -> line.backlog().done(-seconds, 0) > 0)
        .forEach(line -> gone.remove(line.topic()));
    return Set.copyOf(gone);
  }

  private static boolean standsStill(Line line, int seconds) {
    return line.steps().times()[0] <= -seconds
        && line.backlog().itemsAt(-seconds) > 0
        && line.backlog().done(-seconds, 0) == 0;
  }

  /** After a time without workers, all partitions but the first to move would seem to stand. */
  private static boolean movedEarly(Line line, int seconds) {
    return line.backlog().done(-seconds, -seconds / 2.0) > 0;
  }

  /** Returns some held items if they are more than the work in progress explains; else 0. */
  private double beyondWork(double held) {
    double lately =
        moving.stream()
            .mapToDouble(line -> line.backlog().done(-workers.maxWaitSeconds() / 2.0, 0))
            .sum();
    return held > Math.max(workers.inProgress(), lately) ? held : 0;
  }

  public QueueReading.Broker broker() {
    return read.broker();
  }

  public long endEpochSecond() {
    return endEpochSecond;
  }

  /** Returns the items that workers can help with, as one line. */
  public Backlog total() {
    return total;
  }

  /** Returns the line at the broker, which a held item joins when it is due. */
  Backlog withoutHeld() {
    return backlog(sum.withoutHeld());
  }

  public Assignment assignment() {
    return assignment;
  }

  /** Returns the usual time between two moves of an offset, at least a step. */
  public int commitSeconds() {
    return commitSeconds;
  }

  /** Returns the items that workers have held for long, which are in no backlog. */
  public double dueLater() {
    return dueLater;
  }

  /** Returns what the figures of the backlog leave out, or cannot tell, for an operator. */
  public List<String> remarks() {
    int wait = workers.maxWaitSeconds();
    return Stream.of(
            some(
                stuck.stream().mapToDouble(line -> line.backlog().items()).sum(),
                "%d items are in stuck partitions, and get no worker"),
            some(
                beyondWork(sum.heldWithin(0).sum()),
                "%d items are not in the broker's line: they are prefetched, due later, or of another priority"),
            some(total.dropped(-HELD_SECONDS, 0), "%d items have lately left without being done"),
            Optional.of(forsaken.stream().map(Line::topic).distinct().sorted().toList())
                .filter(names -> !names.isEmpty())
                .map(names -> "the group does not read " + String.join(", ", names)),
            Optional.of(stepSeconds())
                .filter(step -> 2 * step > wait)
                .map("samples every %d s are too few to measure max_wait"::formatted),
            Optional.of(commitSeconds)
                .filter(seconds -> seconds > stepSeconds() && COMMITS * seconds > wait)
                .map(
                    "offsets move only every %d s, and should four times within max_wait"
                        ::formatted))
        .flatMap(Optional::stream)
        .toList();
  }

  private static Optional<String> some(double items, String sentence) {
    return Optional.of(Math.round(items)).filter(whole -> whole > 0).map(sentence::formatted);
  }

  /** Returns the age of the oldest item. */
  public double waitSeconds() {
    return assignment.backlogs().mapToDouble(Backlog::waitSeconds).max().orElseThrow();
  }

  /** Returns the share of the arrivals that is neither stuck nor in a topic that was left. */
  double servedShare() {
    double others =
        Stream.concat(stuck.stream(), forsaken.stream())
            .mapToDouble(line -> line.backlog().arrived(-Assignment.SHARE_SECONDS, 0))
            .sum();
    return others > 0 ? 1 - others / (others + total.arrived(-Assignment.SHARE_SECONDS, 0)) : 1;
  }

  /**
   * Tells whether items still come to a topic that was left. Its consumer may be broken instead.
   */
  public boolean hasUnreadArrivals() {
    return forsaken.stream().anyMatch(line -> line.backlog().arrived(-STUCK_SECONDS, 0) > 0);
  }

  /** Tells whether an offset has jumped in the last seconds. */
  public boolean hasJumped(int seconds) {
    return jumps(-seconds, 0);
  }

  private boolean jumps(double from, double until) {
    double[] times = sum.times();
    return isDivided()
        && IntStream.range(0, times.length)
            .filter(i -> times[i] > from && times[i] <= until)
            .anyMatch(i -> asRead.stream().anyMatch(steps -> steps.jumpsAt(i)));
  }

  /**
   * Returns the work of the step that ends at a time; empty if an offset has jumped in it.
   *
   * @param count the workers that have served
   */
  public Optional<WorkerCapacity.Work> work(int until, double count) {
    return jumps(until - commitSeconds, until)
        ? Optional.empty()
        : Optional.of(new Pace(this, until, count).work(workers.maxWaitSeconds()));
  }

  /** Returns the items whose time ran out in the last seconds. */
  public Deadlines deadlines(int seconds) {
    int wait = workers.maxWaitSeconds();
    ToDoubleFunction<Line> late = line -> line.backlog().late(seconds, wait);
    double all =
        Stream.concat(moving.stream(), stuck.stream())
            .mapToDouble(line -> line.backlog().arrived(-seconds - wait, -wait))
            .sum();
    double atMost = moving.stream().mapToDouble(late).sum();
    double ofStuck = stuck.stream().mapToDouble(late).sum();
    if (!holdsMany(seconds + wait)) {
      return new Deadlines(all, atMost, ofStuck, 0);
    }
    Backlog due = withoutHeld();
    double items = due.arrived(-seconds - wait, -wait);
    double surely = due.late(seconds, wait);
    return new Deadlines(items, surely, 0, Math.max(0, items * atMost / Math.max(1, all) - surely));
  }

  private boolean holdsMany(int seconds) {
    return beyondWork(sum.heldWithin(seconds).max().orElse(0)) > 0;
  }

  /**
   * Returns the items that workers hold, if it depends on them whether any is late; else 0. They
   * wait if they are prefetched, and do not if they are due later.
   */
  public double undecided() {
    int wait = workers.maxWaitSeconds();
    return holdsMany(0) && backlog(sum).waitSeconds() > wait && withoutHeld().waitSeconds() <= wait
        ? sum.heldWithin(0).sum()
        : 0;
  }

  /**
   * The items whose time has run out.
   *
   * @param late those of them that were not done, in partitions that move
   * @param stuck those in the other partitions
   * @param undecided those that are late only if no held item is due later
   */
  public record Deadlines(double all, double late, double stuck, double undecided) {}
}
