package io.productify.optimizer.api.plan;

import static io.productify.optimizer.api.input.RequestReader.text;

import io.productify.optimizer.api.commands.CommandBook;
import io.productify.optimizer.api.guard.Violation;
import io.productify.optimizer.api.input.RequestReader;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.PluginSamples;
import io.productify.optimizer.load.source.LoadSources;
import io.productify.optimizer.pipeline.Committer;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.Command;
import io.productify.optimizer.plan.request.DecisionStamp;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.state.ApplicationNames;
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
    LoadSources sources,
    CommandBook commands) {

  private static final int LONGEST_REASON = 1000;
  private static final int MOST_REPLICAS = 100_000;

  /**
   * Adds a request with wrong fields, if it tells its application and its count.
   *
   * @throws RefusedUnderACommand if that application must not scale up
   */
  void add(OptimizeRequest request, List<Violation> violations) {
    OptimizeRequest.Check check = request.check();
    Long running = request.currentReplicas();
    if (check != null && running != null && running >= 0 && running <= MOST_REPLICAS) {
      add(
          check,
          running.intValue(),
          violations.stream()
              .map(wrong ->
                  wrong.field().replaceFirst("^(overrides|check)\\.|^mistake$", "")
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
  private void add(OptimizeRequest.Check check, int running, String mistake) {
    if (!reader.violations(check).isEmpty()) {
      return;
    }
    IdentityReader identities = new IdentityReader(check, new ArrayList<>());
    identities
        .read(sources)
        .or(() ->
            withoutLoad(check).map(identity -> identities.target(text(check.group()), identity)))
        .map(stated -> names().findRefused(stated, text(check.name())))
        .map(target ->
            DecisionSummary.ofEvent(
                stamps.get(),
                target,
                new PlanRequest.Check(
                    text(check.name()), text(check.source()), new PluginSamples("", List.of())),
                new PlanRequest.Counts(running, 0, Limits.NONE),
                "the policy%s is refused: %s"
                    .formatted(
                        target
                            .placement()
                            .map(place -> " of " + Excerpt.of(place.text()))
                            .orElse(""),
                        Excerpt.of(mistake.strip(), LONGEST_REASON))))
        .ifPresent(this::add);
  }

  private void add(DecisionSummary row) {
    committer.listener().failed(row.refused(committer.mode()));
    Optional<Command> command = commands.inForce().againstScaleUps(row.target(), row.stamp().now());
    if (command.isPresent()) {
      throw new RefusedUnderACommand(row, command.get());
    }
  }

  ApplicationNames names() {
    return committer.states().names();
  }

  /** Names an application whose load cannot be parsed. */
  private static Optional<Identity> withoutLoad(OptimizeRequest.Check check) {
    return Stream.of(text(check.job()), text(check.nomadJob()), text(check.load()))
        .filter(name -> !name.isBlank())
        .findFirst()
        .map(name ->
            new Identity(
                Identity.inRoute(name),
                text(check.namespace()),
                text(check.job()),
                Optional.empty(),
                List.of()));
  }
}
