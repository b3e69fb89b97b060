package io.productify.optimizer.api.plan;

import static io.productify.optimizer.api.input.RequestReader.text;

import io.productify.optimizer.api.guard.Violation;
import io.productify.optimizer.api.input.RequestReader;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.PluginSamples;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.source.LoadSources;
import io.productify.optimizer.pipeline.Committer;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.DecisionStamp;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.view.Excerpt;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Shows a refused policy with its application: in the console, in {@code /serving} and in the
 * decision log.
 */
@Singleton
record Refusals(
    Committer committer,
    Supplier<DecisionStamp> stamps,
    RequestReader reader,
    LoadSources sources) {

  private static final int LONGEST_REASON = 1000;
  private static final int MOST_REPLICAS = 100_000;

  /** Adds a request with wrong fields, if it tells its application and its count. */
  void add(OptimizeRequest request, List<Violation> violations) {
    OptimizeRequest.Check check = request.check();
    Long running = request.currentReplicas();
    if (check != null && running != null && running >= 0 && running <= MOST_REPLICAS) {
      add(
          check,
          running.intValue(),
          violations.stream()
              .map(wrong ->
                  wrong.field().replaceFirst("^(overrides|check)\\.", "")
                      + " "
                      + wrong.message().split(", known are", 2)[0])
              .collect(Collectors.joining("; ")));
    }
  }

  /**
   * Adds a refusal, unless the names in the check are themselves invalid.
   *
   * @param mistake what is wrong with the policy, and its remedy
   */
  void add(OptimizeRequest.Check check, int running, String mistake) {
    if (!reader.violations(check).isEmpty()) {
      return;
    }
    new IdentityReader(check, new ArrayList<>())
        .read(sources)
        .or(() -> withoutLoad(check))
        .map(identity ->
            DecisionSummary.ofEvent(
                stamps.get(),
                ScalingTarget.of(text(check.group()), identity, text(check.task())),
                new PlanRequest.Check(
                    text(check.name()), text(check.source()), new PluginSamples("", List.of())),
                new PlanRequest.Counts(running, 0, Limits.NONE),
                "the policy is refused: " + Excerpt.of(mistake, LONGEST_REASON)))
        .ifPresent(row -> committer.listener().failed(row.refused(committer.mode())));
  }

  /** Names an application whose load cannot be parsed. */
  private static Optional<Identity> withoutLoad(OptimizeRequest.Check check) {
    return Stream.of(text(check.job()), text(check.load()))
        .filter(name -> !name.isBlank())
        .findFirst()
        .map(name ->
            new Identity(
                name.replaceAll("[^A-Za-z0-9_.:@-]", "_"),
                text(check.namespace()),
                text(check.job()),
                Optional.empty(),
                List.of()));
  }
}
