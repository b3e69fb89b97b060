package io.productify.optimizer.adapters.recording;

import io.productify.optimizer.adapters.documents.OldDocuments;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.pipeline.PlanningPipeline;
import io.productify.optimizer.pipeline.Recorder;
import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.plan.request.StageTimer;
import io.productify.optimizer.state.ApplicationRegistry;
import io.productify.optimizer.state.StateRecord;
import io.productify.optimizer.state.StateStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Plans the frames of a recording again, one line after the other. Not thread-safe. */
public final class Player {
  private static final long LIMIT_MILLIS = 300_000;

  private final List<Engine> engines;
  private ApplicationRegistry states = new ApplicationRegistry(1, StateStore.NONE);
  private @Nullable Object tree;
  private boolean synced;
  private boolean wholeState;

  /**
   * A recorded decision, and the answer of this version.
   *
   * @param wholeState false if the state has the form of another version, so that the segment began
   *     as after a restart
   */
  public record Played(Frame frame, Frame.Answer answer, boolean wholeState) {
    public boolean isSame() {
      return answer.equals(frame.answer());
    }
  }

  Player(List<Engine> engines) {
    this.engines = engines;
  }

  /**
   * Plays the segment of a logged decision, and returns that decision; empty if the store lacks its
   * inputs.
   *
   * @throws IllegalArgumentException if a newer release has written them
   */
  public static Optional<Played> upTo(
      DecisionSummary logged, FrameStore frames, List<Engine> engines) {
    List<byte[]> segment = new ArrayList<>();
    frames.read(logged.target(), logged.stamp().now(), newest -> !segment.addAll(newest));
    Player player = new Player(engines);
    return segment.stream()
        .map(body -> player.play(Lines.read(Lines.uncompressed(body))))
        .filter(each -> each.frame.stamp().decisionId().equals(logged.stamp().decisionId()))
        .findFirst();
  }

  Played play(Map<String, Object> line) {
    Optional<String> tooNew = Lines.tooNew(line);
    if (tooNew.isPresent()) {
      throw new IllegalArgumentException("the record of this decision " + tooNew.get());
    }
    boolean first = line.containsKey(Lines.DOCUMENT);
    Object next = Patch.apply(first ? null : tree, line.getOrDefault(Lines.FRAME, Map.of()));
    tree = next;
    Frame frame = Frame.read(next);
    if (first) {
      begin(line, frame.request().target());
    }
    synced = frame.synced();
    PlanningPipeline stages =
        new RecordedPorts(frame.settings(), frame.readings()).stages(engines, states);
    PlanningContext context =
        stages
            .settings()
            .context(frame.request(), frame.stamp(), new StageTimer(() -> 0, 0, LIMIT_MILLIS));
    return new Played(
        frame,
        Recorder.NONE
            .plan(stages, context)
            .thenApply(Frame.Answer::of)
            .exceptionally(Player::failed)
            .toCompletableFuture()
            .join(),
        wholeState);
  }

  private static Frame.Answer failed(Throwable failure) {
    return new Frame.Answer(
        List.of(),
        "no plan",
        String.valueOf(Objects.requireNonNullElse(failure.getCause(), failure).getMessage()));
  }

  private void begin(Map<String, Object> line, ScalingTarget target) {
    states =
        new ApplicationRegistry(
            1,
            new StateStore() {
              @Override
              public void save(StateRecord record, Instant since) {}

              @Override
              public CompletionStage<Boolean> load(
                  ScalingTarget same, Consumer<StateRecord> restore) {
                return CompletableFuture.completedStage(synced);
              }
            });
    Optional<State> state = stateOf(line);
    wholeState = state.isPresent();
    state.ifPresentOrElse(
        known -> states.resume(target, known.resumed()),
        () ->
            states.restore(
                new StateRecord.Document(
                    target,
                    1,
                    0,
                    OldDocuments.converted(String.valueOf(line.get(Lines.DOCUMENT))))));
  }

  /** Returns the state of a line; empty if this version has other fields. */
  static Optional<State> stateOf(Map<String, Object> line) {
    try {
      return Optional.ofNullable(line.get(Lines.STATE))
          .map(fields -> TreeReader.read(fields, State.class));
    } catch (RuntimeException e) {
      return Optional.empty();
    }
  }
}
