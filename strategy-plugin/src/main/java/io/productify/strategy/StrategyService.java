package io.productify.strategy;

import com.google.gson.JsonObject;
import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
import io.grpc.stub.StreamObserver;
import io.productify.client.PlainText;
import io.productify.strategy.plan.Answer;
import io.productify.strategy.plan.Answer.Direction;
import io.productify.strategy.plan.Evaluation;
import io.productify.strategy.plan.Evaluation.Check;
import io.productify.strategy.plan.Evaluation.Sample;
import io.productify.strategy.policy.InvalidConfigException;
import io.productify.strategy.telemetry.AgentText;
import io.productify.strategy.wire.RunRequest;
import io.productify.strategy.wire.RunResponse;
import io.productify.strategy.wire.ScalingAction;
import io.productify.strategy.wire.ScalingDirection;
import io.productify.strategy.wire.ScalingPolicyCheck;
import io.productify.strategy.wire.StrategyPluginServiceGrpc;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * Answers the agent's {@code Run} calls. Only a mistake in the check's block is a gRPC error; any
 * other failure is answered with "no change".
 */
final class StrategyService extends StrategyPluginServiceGrpc.StrategyPluginServiceImplBase {

  private static final int MAX_NAME_LENGTH = 256;
  private static final int MAX_REASON_LENGTH = 3_000;
  private static final int MAX_META_LENGTH = 300;

  // A protobuf timestamp may have the years 0001 to 9999.
  private static final long FIRST_SECOND = -62_135_596_800L;
  private static final long LAST_SECOND = 253_402_300_799L;

  /** Full name of the {@code Run} method, which never blocks the thread that reads the call. */
  static final String RUN = StrategyPluginServiceGrpc.getRunMethod().getFullMethodName();

  private final PredictiveStrategy strategy;
  private final Executor calls;
  private final EvaluationLog log;

  StrategyService(PredictiveStrategy strategy, Executor calls, EvaluationLog log) {
    this.strategy = strategy;
    this.calls = calls;
    this.log = log;
  }

  @Override
  public void run(RunRequest request, StreamObserver<RunResponse> responseObserver) {
    Evaluation evaluation = evaluation(request);
    if (strategy.knows(evaluation)) {
      evaluate(evaluation, responseObserver);
    } else {
      // Parsing a new block may read a file, which can block.
      calls.execute(() -> evaluate(evaluation, responseObserver));
    }
  }

  private void evaluate(Evaluation evaluation, StreamObserver<RunResponse> responseObserver) {
    try {
      var _ =
          strategy
              .evaluate(evaluation)
              .thenApply(answer -> new Reply(answer, response(answer)))
              .exceptionally(fault -> unexpected(evaluation, fault))
              .thenAccept(reply -> send(evaluation, reply, responseObserver));
    } catch (InvalidConfigException e) {
      log.misconfigured();
      String words =
          "check \""
              + PlainText.shortened(evaluation.check().name(), MAX_NAME_LENGTH)
              + "\": "
              + e.words();
      BaseService.refuse(responseObserver, words);
    } catch (Throwable fault) {
      // The agent drops an evaluation that fails, so a bug is answered with "no change" as well.
      send(evaluation, unexpected(evaluation, fault), responseObserver);
    }
  }

  /** An answer and its message. */
  private record Reply(Answer answer, RunResponse response) {}

  private Reply unexpected(Evaluation evaluation, Throwable fault) {
    Answer hold = Answer.noChange(evaluation.current(), "the plugin failed (see its log)");
    log.fault(evaluation, hold, fault);
    return new Reply(hold, response(hold));
  }

  private void send(Evaluation evaluation, Reply reply, StreamObserver<RunResponse> observer) {
    observer.onNext(reply.response());
    observer.onCompleted();
    log.sent(evaluation, reply.answer());
  }

  static Evaluation evaluation(RunRequest request) {
    ScalingPolicyCheck check = request.getCheck();
    return new Evaluation(
        new Check(check.getName(), check.getSource(), check.getQuery()),
        check.getStrategy().getConfigMap(),
        request.getTimestampedMetricList().stream()
            .map(metric -> new Sample(instant(metric.getTimestamp()), metric.getValue()))
            .toList(),
        Math.clamp(request.getCount(), 0, Integer.MAX_VALUE));
  }

  private static Instant instant(Timestamp timestamp) {
    long second = Math.clamp(timestamp.getSeconds(), FIRST_SECOND, LAST_SECOND);
    return Instant.ofEpochSecond(second, Math.clamp(timestamp.getNanos(), 0, 999_999_999));
  }

  static RunResponse response(Answer answer) {
    ScalingAction action =
        ScalingAction.newBuilder()
            .setCount(answer.count())
            .setDirection(direction(answer.direction()))
            .setReason(AgentText.of(answer.reason(), MAX_REASON_LENGTH))
            .setMeta(Any.newBuilder().setValue(ByteString.copyFromUtf8(json(answer.meta()))))
            .build();
    return RunResponse.newBuilder().setAction(action).build();
  }

  private static ScalingDirection direction(Direction direction) {
    return switch (direction) {
      case DOWN -> ScalingDirection.SCALING_DIRECTION_DOWN;
      case NONE -> ScalingDirection.SCALING_DIRECTION_NONE;
      case UP -> ScalingDirection.SCALING_DIRECTION_UP;
    };
  }

  private static String json(Map<String, Object> meta) {
    JsonObject json = new JsonObject();
    meta.forEach((key, value) -> {
      switch (value) {
        case Number number -> json.addProperty(key, number);
        case Boolean truth -> json.addProperty(key, truth);
        default -> json.addProperty(key, AgentText.of(value.toString(), MAX_META_LENGTH));
      }
    });
    return json.toString();
  }
}
