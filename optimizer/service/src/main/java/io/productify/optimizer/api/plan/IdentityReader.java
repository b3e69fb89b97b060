package io.productify.optimizer.api.plan;

import io.productify.optimizer.api.guard.Violation;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.LoadSources;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.load.source.Orchestrator;
import io.productify.optimizer.view.Excerpt;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the identity of an application from the check of a request.
 *
 * @param violations those found so far; it adds its own
 */
record IdentityReader(OptimizeRequest.Check check, List<Violation> violations) {

  private static final String NAME = "check.metric_app_name";
  private static final String LOAD = "check.load";
  private static final String MATCHERS = "check.load_matchers";
  private static final int LONGEST_MESSAGE = 400;

  /** Returns the target as the check states it; it counts only if there is no violation. */
  Optional<ScalingTarget> read(LoadSources sources) {
    String given = text(check.load());
    Optional<NamedLoad> load =
        given.isEmpty() ? Optional.empty() : parsed(LOAD, () -> readable(given, sources));
    List<LabelMatcher> matchers =
        parsed(MATCHERS, () -> LabelMatcher.parseAll(text(check.loadMatchers()))).orElse(List.of());
    if (load.filter(NamedLoad::isQuery).isPresent() && !matchers.isEmpty()) {
      violations.add(new Violation(MATCHERS, "cannot narrow a query: write them into the query"));
    }
    String name = text(check.metricAppName());
    if (name.isEmpty() && given.isEmpty()) {
      violations.add(new Violation(NAME, "is required, unless check.load is given"));
    }
    boolean cpu = load.filter(NamedLoad::isCpu).isPresent();
    String job = cpu ? either(check.job(), check.nomadJob()) : text(check.job());
    String group =
        cpu ? Identity.inRoute(either(check.group(), check.nomadGroup())) : text(check.group());
    return Optional.of(name)
        .filter(own -> !own.isEmpty())
        .or(() -> load.map(named -> Identity.nameFor(named, job)))
        .map(known -> new Identity(known, text(check.namespace()), job, load, matchers))
        .map(identity -> target(group, identity));
  }

  /** Without a load, the task is named after the application, as it is without Nomad. */
  ScalingTarget target(String group, Identity identity) {
    ScalingTarget stated = ScalingTarget.of(group, identity, text(check.task()));
    return text(check.nomadJob()).isEmpty()
        ? stated
        : stated.at(
            new ScalingTarget.Placement(
                text(check.policyId()),
                text(check.nomadNamespace()),
                text(check.nomadJob()),
                text(check.nomadGroup()),
                identity.load().isPresent() ? text(check.task()) : stated.task()));
  }

  private static String either(@Nullable String stated, @Nullable String told) {
    return text(text(stated).isEmpty() ? told : stated);
  }

  private NamedLoad readable(String given, LoadSources sources) {
    NamedLoad load =
        NamedLoad.parse(given, text(check.query())).on(Orchestrator.ofSource(text(check.source())));
    sources.requireReadable(load);
    if (load.isCpu()
        && (either(check.group(), check.nomadGroup()).isEmpty()
            || (either(check.job(), check.nomadJob()).isEmpty()
                && load.orchestrator() != Orchestrator.SWARM))) {
      throw new IllegalArgumentException(
          "is cpu, and the check was not found in a job: set job and group, or give the check the source nomad-apm and the query avg_cpu");
    }
    return load;
  }

  /** Refuses a field that needs Nomad's allocations, if the check does not say which they are. */
  void requireReplicas(String field) {
    if (Stream.of(check.metricAppName(), check.job(), check.group(), check.task(), check.nomadJob())
        .allMatch(name -> text(name).isEmpty())) {
      violations.add(
          new Violation(field, "is learned from the number of allocations: set job and group too"));
    }
  }

  /** A field that is too long or has control characters is not read. */
  private <T> Optional<T> parsed(String field, Supplier<T> parser) {
    if (violations.stream().anyMatch(violation -> violation.field().equals(field))) {
      return Optional.empty();
    }
    try {
      return Optional.of(parser.get());
    } catch (IllegalArgumentException e) {
      violations.add(
          new Violation(field, Excerpt.of(String.valueOf(e.getMessage()), LONGEST_MESSAGE)));
      return Optional.empty();
    }
  }

  private static String text(@Nullable String given) {
    return given == null ? "" : given.strip();
  }
}
