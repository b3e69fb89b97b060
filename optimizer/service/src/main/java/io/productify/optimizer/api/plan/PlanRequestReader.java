package io.productify.optimizer.api.plan;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.productify.optimizer.api.guard.ApiException;
import io.productify.optimizer.api.guard.Outcomes;
import io.productify.optimizer.api.guard.RequestGuard;
import io.productify.optimizer.api.guard.Violation;
import io.productify.optimizer.api.input.RequestReader;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.source.LoadSources;
import io.productify.optimizer.load.source.Orchestrator;
import io.productify.optimizer.pipeline.ErrorCode;
import io.productify.optimizer.plan.engine.EngineRegistry;
import io.productify.optimizer.plan.engine.UnknownEngineException;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.PlanningSettings;
import io.smallrye.mutiny.Uni;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Turns the body of {@code POST /optimize} into a valid request for a plan. */
@Singleton
final class PlanRequestReader {

  /** Two large bodies at once at most, to limit memory. */
  private static final int THREADS = 2;

  private static final JsonFactory JSON = new JsonFactory();

  private final RequestGuard.Tokens tokens;
  private final RequestReader reader;
  private final Outcomes outcomes;
  private final LoadSources sources;
  private final LoadSettings loadSettings;

  private final Refusals refusals;
  private final Clock clock;
  private final EngineRegistry engines;
  private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);

  PlanRequestReader(
      RequestGuard.Tokens tokens,
      Outcomes outcomes,
      PlanningSettings settings,
      Refusals refusals,
      Clock clock) {
    this.sources = refusals.sources();
    this.loadSettings = new LoadSettings(sources, settings.configured());
    this.refusals = refusals;
    this.clock = clock;
    this.engines = settings.engines();
    this.tokens = tokens;
    this.reader = refusals.reader();
    this.outcomes = outcomes;
  }

  @PreDestroy
  void close() {
    threads.shutdownNow();
  }

  /**
   * Reads a planning request. It uses its own threads, because the body may be large, and fails
   * with an {@link ApiException} if the body is wrong. A body that waits for a thread until the
   * request is cancelled is not read.
   *
   * @param tokenInHeader whether {@link RequestGuard} has found a valid token
   * @param dryRun whether it must leave no trace, not even a refusal
   */
  Uni<PlanRequest> planRequest(byte[] body, boolean tokenInHeader, boolean dryRun) {
    return Uni.createFrom()
        .completionStage(
            () -> CompletableFuture.supplyAsync(() -> read(body, tokenInHeader, dryRun), threads))
        .chain(request -> Uni.createFrom().completionStage(named(request)));
  }

  /** Gives the request the name that its application has had so far. */
  private CompletionStage<PlanRequest> named(PlanRequest request) {
    ScalingTarget stated = request.target();
    String check = request.check().name().strip();
    if (Orchestrator.ofSource(request.check().source()) != Orchestrator.NOMAD) {
      return CompletableFuture.completedFuture(request);
    }
    CompletionStage<ScalingTarget> target =
        request.options().dryRun()
            ? CompletableFuture.completedFuture(refusals.names().find(stated, check))
            : refusals.names().assign(stated, check, clock.instant());
    return target.thenApply(known ->
        new PlanRequest(
            known, request.check(), request.counts(), request.options(), request.reported()));
  }

  private PlanRequest read(byte[] body, boolean tokenInHeader, boolean dryRun) {
    boolean tooLarge = body.length > RequestGuard.BODY_LIMIT_BYTES;
    if (!tokenInHeader && (tooLarge || tokenIn(body).filter(tokens::accept).isEmpty())) {
      throw ApiException.of(ErrorCode.UNAUTHORIZED);
    }
    if (tooLarge) {
      throw ApiException.of(ErrorCode.PAYLOAD_TOO_LARGE);
    }
    OptimizeRequest request = RequestReader.parseAnySize(body, OptimizeRequest.class);
    try {
      return dryRun ? valid(request).asDryRun() : valid(request);
    } catch (ApiException refused) {
      if (!dryRun) {
        refusals.add(request, refused.violations());
      }
      throw refused;
    } catch (UnknownEngineException unknown) {
      if (!dryRun) {
        refusals.add(
            request,
            List.of(
                new Violation("engine", "must be one of " + String.join(", ", unknown.known()))));
      }
      throw unknown;
    }
  }

  private PlanRequest valid(OptimizeRequest request) {
    PlanRequest valid = request.toPlanRequest(reader.violations(request), sources);
    List<Violation> unfit = loadSettings.violations(valid);
    ApiException.requireNone(unfit);
    valid.options().engine().ifPresent(engines::named);
    int sent = request.metrics() == null ? 0 : request.metrics().size();
    outcomes.countDroppedSamples(sent - valid.check().samples().samples().size());
    return valid;
  }

  /**
   * Finds the deprecated token in the body and parses nothing else, because the sender is not
   * authenticated yet.
   */
  private static Optional<String> tokenIn(byte[] body) {
    try (JsonParser parser = JSON.createParser(body)) {
      if (parser.nextToken() != JsonToken.START_OBJECT) {
        return Optional.empty();
      }
      while (parser.nextToken() == JsonToken.FIELD_NAME) {
        boolean token = "token".equals(parser.currentName());
        if (parser.nextToken() == JsonToken.VALUE_STRING && token) {
          return Optional.of(parser.getText());
        }
        parser.skipChildren();
      }
      return Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
