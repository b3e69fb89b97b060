package io.productify.optimizer.adapters.recording;

import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.pipeline.PlanningPipeline;
import io.productify.optimizer.pipeline.Recorder;
import io.productify.optimizer.plan.request.DecisionStamp;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.state.ApplicationRegistry;
import io.productify.optimizer.state.ApplicationState;
import io.productify.optimizer.view.Excerpt;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * START of a recording. Writes a {@link Frame} for each plan. A segment begins with the {@link
 * State} of the application: every hour, and whenever anything but a recorded plan has changed that
 * state. Thread-safe; no fault in here fails a plan.
 */
public final class FlightRecorder implements Recorder {
  private static final Logger LOG = Logger.getLogger(FlightRecorder.class);
  private static final Duration SEGMENT = Duration.ofHours(1);

  /** A segment ends earlier with so much text, so that a file has room for it. */
  private static final int SEGMENT_BYTES = 4 << 20;

  /** The last frame of each stays in memory. */
  static final int MAX_APPLICATIONS = 100;

  private final Set<String> names;
  private final Predicate<FrameStore.Row> store;
  private final Map<ScalingTarget, Track> tracks = new LinkedHashMap<>(16, 0.75f, true);

  /**
   * Creates a recorder.
   *
   * @param names of the applications to record; none for the first ones that ask, and those with an
   *     incident
   * @param store takes a row without waiting, and tells whether it had room
   */
  public FlightRecorder(Set<String> names, Predicate<FrameStore.Row> store) {
    if (names.size() > MAX_APPLICATIONS) {
      throw new IllegalArgumentException(
          "optimizer.recording.applications must have at most %d names, had %d"
              .formatted(MAX_APPLICATIONS, names.size()));
    }
    this.names = names.stream().map(String::strip).collect(Collectors.toUnmodifiableSet());
    this.store = store;
  }

  @Override
  public CompletionStage<Decision> plan(PlanningPipeline stages, PlanningContext context) {
    return recorded(stages, context)
        .thenApply(decision -> {
          if (decision.incident().isPresent() && isWanted(context)) {
            makeRoomFor(context);
          }
          return decision;
        });
  }

  @Override
  public synchronized boolean records(ScalingTarget target) {
    // Unlike get, this leaves the order of the tracks alone.
    return tracks.containsKey(target);
  }

  private CompletionStage<Decision> recorded(PlanningPipeline stages, PlanningContext context) {
    Optional<Track> found = track(context);
    if (found.isEmpty()) {
      return Recorder.NONE.plan(stages, context);
    }
    Track track = found.get();
    TappedPorts ports = new TappedPorts(stages);
    ApplicationRegistry states = stages.committer().states();
    return ports
        .stages()
        .plan(context, state -> track.begin(context, state, states))
        .whenComplete((decision, failure) ->
            track.end(
                context,
                Optional.ofNullable(failure),
                synced ->
                    new Frame(
                        context.stamp(),
                        withoutNodes(context.request()),
                        Frame.Settings.of(stages, context),
                        synced,
                        ports.readings(decision),
                        Frame.Answer.of(decision)),
                states));
  }

  /** The labels of nodes may hold secrets. The count that follows from them is a reading. */
  private static PlanRequest withoutNodes(PlanRequest request) {
    PlanRequest.Reported all = request.reported();
    return new PlanRequest(
        request.target(),
        request.check(),
        request.counts(),
        request.options(),
        new PlanRequest.Reported(
            all.signals(),
            all.allocation(),
            all.countReset(),
            all.orderIntervalSeconds(),
            all.orderRefused(),
            all.rollingOut(),
            Optional.empty(),
            all.observed(),
            all.observation(),
            all.assist(),
            all.blockedBy()));
  }

  private boolean isWanted(PlanningContext context) {
    ScalingTarget target = context.target();
    return !context.request().options().dryRun()
        && (names.isEmpty() || names.contains(target.name()) || names.contains(target.app()));
  }

  /**
   * An application with an incident takes the place of the one whose last incident is longest ago,
   * unless that was within the last hour.
   */
  private synchronized void makeRoomFor(PlanningContext context) {
    if (!tracks.containsKey(context.target()) && tracks.size() >= MAX_APPLICATIONS) {
      tracks.values().stream()
          .min(Comparator.comparing(track -> track.incident))
          .filter(calmest -> isOver(calmest.incident, context))
          .ifPresent(tracks.values()::remove);
    }
    track(context).ifPresent(track -> track.incident = context.now());
  }

  /** An application that no longer asks gives up its place. */
  private synchronized Optional<Track> track(PlanningContext context) {
    ScalingTarget target = context.target();
    if (!isWanted(context)) {
      return Optional.empty();
    }
    tracks.values().stream()
        .findFirst()
        .filter(oldest -> isOver(oldest.asked, context))
        .ifPresent(tracks.values()::remove);
    if (tracks.size() < MAX_APPLICATIONS) {
      tracks.computeIfAbsent(target, any -> new Track());
    }
    Optional<Track> track = Optional.ofNullable(tracks.get(target));
    track.ifPresent(known -> known.asked = context.now());
    return track;
  }

  private static boolean isOver(Instant began, PlanningContext context) {
    return Duration.between(began, context.now()).abs().compareTo(SEGMENT) >= 0;
  }

  /** The newest frame of a segment, and the state that it has left. */
  private record Written(DecisionStamp first, int ordinal, long bytes, Frame frame, State state) {}

  /** The recording of one application. */
  private final class Track {
    private final Set<DecisionStamp> underWay = new HashSet<>();
    private final Map<String, Object> line = new LinkedHashMap<>();
    private Optional<Written> last = Optional.empty();
    private Instant asked = Instant.EPOCH;
    private Instant incident = Instant.EPOCH;
    private Instant failed = Instant.EPOCH;
    private boolean synced;

    /** Requests at the same time change the state in an order that no replay knows. */
    private boolean recordable;

    synchronized ApplicationState begin(
        PlanningContext context, ApplicationState state, ApplicationRegistry states) {
      recordable = underWay.isEmpty() && isOver(failed, context);
      underWay.add(context.stamp());
      synced = state.lease().synced();
      last =
          last.filter(before ->
              recordable
                  && !isOver(before.first.now(), context)
                  && State.of(state).continues(before.state));
      if (last.isEmpty()) {
        attempt(
            context,
            () -> {
              line.put(Lines.VERSION, Lines.NEWEST_VERSION);
              line.put(Lines.STATE, TreeWriter.PLAIN.write(State.of(state)));
              line.put(Lines.DOCUMENT, states.document(context.target()));
            });
      }
      return state;
    }

    synchronized void end(
        PlanningContext context,
        Optional<Throwable> failure,
        Function<Boolean, Frame> frame,
        ApplicationRegistry states) {
      underWay.remove(context.stamp());
      if (failure.isEmpty()) {
        attempt(
            context, () -> write(frame.apply(synced), State.of(states.current(context.target()))));
      } else if (!(failure.get().getCause() instanceof MetricsUnavailableException)) {
        // The headroom learns in place, also for a plan that is then too late.
        last = Optional.empty();
      }
      line.clear();
    }

    private void write(Frame frame, State state) {
      line.put(
          Lines.FRAME,
          Patch.between(
              last.map(before -> TreeWriter.PLAIN.write(before.frame)).orElse(null),
              TreeWriter.PLAIN.write(frame)));
      byte[] text = Lines.write(line);
      if (text.length > Lines.MAX_BYTES) {
        throw new IllegalArgumentException(
            "the inputs of one plan exceed " + (Lines.MAX_BYTES >> 20) + " MB");
      }
      Written next =
          new Written(
              last.map(Written::first).orElse(frame.stamp()),
              last.map(before -> before.ordinal + 1).orElse(0),
              last.map(Written::bytes).orElse(0L) + text.length,
              frame,
              state);
      boolean taken =
          store.test(
              new FrameStore.Row(
                  frame.request().target(),
                  frame.stamp().now(),
                  next.first.decisionId(),
                  next.ordinal,
                  Lines.compressed(Stream.of(text))));
      last = Optional.of(next).filter(any -> taken && next.bytes < SEGMENT_BYTES);
    }

    private void attempt(PlanningContext context, Runnable step) {
      try {
        if (recordable) {
          step.run();
        }
      } catch (RuntimeException e) {
        recordable = false;
        failed = context.now();
        last = Optional.empty();
        LOG.warnf(
            "%s is not recorded for an hour, and its plans go on: %s",
            context.target().app(), Excerpt.line(String.valueOf(e.getMessage())));
      }
    }
  }
}
