package io.productify.optimizer.view;

import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.plan.request.Command.Scope;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An application as a person types it: its key, its name, its name up to the {@code @}, its job or
 * its load.
 *
 * @param group empty for any group
 */
public record ApplicationName(Optional<String> group, String app) {
  private static final int MOST_LISTED = 10;

  /** Also reads {@code GROUP/APP}, as lists print it. */
  public static ApplicationName of(Optional<String> group, String typed) {
    String[] parts = typed.split("/", 2);
    return parts.length == 2 && group.isEmpty()
        ? of(Optional.of(parts[0]), parts[1])
        : new ApplicationName(group.map(ApplicationName::groupOf), typed);
  }

  /** Returns a typed group, in which {@code -} stands for the empty one. */
  public static String groupOf(String typed) {
    return typed.equals("-") ? "" : typed;
  }

  /**
   * Returns the best matches. An application whose policy names no group matches with any group,
   * unless one of that group does.
   */
  public <T> List<T> among(Collection<T> known, Function<T, ScalingTarget> targetOf) {
    List<Predicate<ScalingTarget>> names =
        List.of(
            target -> target.app().equals(app),
            target -> target.name().equals(app),
            this::isOtherNameOf);
    return Stream.<Predicate<ScalingTarget>>of(
            target -> group.stream().allMatch(target.group()::equals),
            target -> target.group().isEmpty())
        .flatMap(inGroup -> names.stream().map(inGroup::and))
        .map(matches -> known.stream().filter(one -> matches.test(targetOf.apply(one))).toList())
        .filter(found -> !found.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  private boolean isOtherNameOf(ScalingTarget target) {
    return target.name().startsWith(app + "@")
        || (!app.isEmpty() && target.replicas().identity().job().equals(app))
        || target.identity().load().map(NamedLoad::text).equals(Optional.of(app));
  }

  /** Says why this name finds none or several of some applications, and lists the candidates. */
  public String mistake(List<ScalingTarget> known) {
    List<ScalingTarget> found = among(known, target -> target);
    String typed =
        Excerpt.of(app)
            + group
                .filter(name -> !name.isEmpty())
                .map(name -> " in the group " + Excerpt.of(name))
                .orElse("");
    return found.isEmpty()
        ? "no application is called %s; known are: %s"
            .formatted(typed, listed(known.stream().map(ApplicationName::inPath)))
        : "several applications are called %s, so choose one: %s"
            .formatted(typed, listed(found.stream().map(ApplicationName::inPath)));
  }

  private static String inPath(ScalingTarget target) {
    return Scope.of(target).text();
  }

  /** Returns the first of some names for a message. */
  public static String listed(Stream<String> names) {
    List<String> all = names.distinct().sorted().toList();
    String more =
        all.size() > MOST_LISTED ? " and %d more".formatted(all.size() - MOST_LISTED) : "";
    return all.isEmpty()
        ? "none"
        : all.stream().limit(MOST_LISTED).collect(Collectors.joining(", ", "", more));
  }
}
