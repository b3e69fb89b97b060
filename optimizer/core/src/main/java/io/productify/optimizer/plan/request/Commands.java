package io.productify.optimizer.plan.request;

import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.plan.request.Command.Direction;
import io.productify.optimizer.plan.request.Command.Kind;
import io.productify.optimizer.plan.request.Command.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The commands that still have an effect. A command replaces those of its own scope, and one that
 * ends something also those of narrower scopes. So a resume stays only as an exception from an
 * earlier, wider pause. Of several pauses the last end applies.
 *
 * @param all in the order in which they were given, whatever the clocks of the instances say
 */
public record Commands(List<Command> all) {
  public static final Commands NONE = new Commands(List.of());

  /** The limit of the forgotten applications, and that of all other commands. */
  public static final int MOST = 1000;

  /** Longer than an alert remembers an application. */
  private static final Duration FORGOTTEN_FOR = Duration.ofDays(1);

  public Commands {
    all = List.copyOf(all);
  }

  /**
   * Returns the commands after one more.
   *
   * @throws IllegalArgumentException if there would be too many
   */
  public Commands with(Command given) {
    List<Command> next = new ArrayList<>();
    for (Command earlier : all) {
      if (replaces(given, earlier)) {
        earlier.without(given.direction()).ifPresent(next::add);
      } else {
        next.add(earlier);
      }
    }
    next.add(given);
    List<Command> kept = new ArrayList<>(new Commands(next).at(given.givenAt()).all);
    List<Command> forgotten = kept.stream().filter(one -> one.kind() == Kind.FORGET).toList();
    if (kept.size() - forgotten.size() > MOST) {
      throw new IllegalArgumentException(
          "%d commands are in force, which is the limit: end some, or pause a whole group"
              .formatted(MOST));
    }
    if (forgotten.size() > MOST) {
      kept.remove(forgotten.getFirst());
    }
    return new Commands(kept);
  }

  private static boolean replaces(Command given, Command earlier) {
    return switch (given.kind()) {
      case RESUME -> isAboutPauses(earlier) && given.scope().includes(earlier.scope());
      case PAUSE -> earlier.kind() == Kind.PAUSE && given.scope().isSameAs(earlier.scope());
      case OBSERVE, OBSERVE_OFF ->
          earlier.kind() == Kind.OBSERVE && given.scope().isSameAs(earlier.scope());
      case FORGET -> earlier.kind() == Kind.FORGET && given.scope().isSameAs(earlier.scope());
    };
  }

  private static boolean isAboutPauses(Command command) {
    return command.kind() == Kind.PAUSE || command.kind() == Kind.RESUME;
  }

  /** Returns those that have an effect at a time. */
  public Commands at(Instant now) {
    List<Command> kept = new ArrayList<>();
    for (Command command : all) {
      boolean lasts =
          switch (command.kind()) {
            case PAUSE, OBSERVE -> now.isBefore(command.until());
            case RESUME -> kept.stream().anyMatch(earlier -> exempts(command, earlier));
            case OBSERVE_OFF -> false;
            case FORGET -> now.isBefore(command.givenAt().plus(FORGOTTEN_FOR));
          };
      if (lasts) {
        kept.add(command);
      }
    }
    return new Commands(kept);
  }

  private static boolean exempts(Command resume, Command earlier) {
    return earlier.kind() == Kind.PAUSE
        && earlier.scope().includes(resume.scope())
        && (earlier.direction() == Direction.BOTH
            || resume.direction().includes(earlier.direction()));
  }

  public Commands without(List<Command> ended) {
    return new Commands(all.stream().filter(one -> !ended.contains(one)).toList());
  }

  /** Returns those that concern any application of a scope. */
  public Commands about(Scope scope) {
    return new Commands(all.stream().filter(one -> one.scope().overlaps(scope)).toList());
  }

  public Stream<Command> ofKind(Kind kind) {
    return all.stream().filter(one -> one.kind() == kind);
  }

  /**
   * Returns a request as if its policy had the pauses and the observe mode of the commands. So the
   * stages and a recording need not know of commands.
   */
  public PlanRequest applyTo(PlanRequest asked, Instant now) {
    Commands own = about(Scope.of(asked.target())).at(now);
    Map<Parameter, Object> overrides = new HashMap<>(asked.options().overrides());
    own.pause(Direction.DOWN, Parameter.PAUSE_SCALE_DOWN, overrides);
    own.pause(Direction.UP, Parameter.PAUSE_SCALE_UP, overrides);
    PlanRequest paused = asked.withOverrides(overrides);
    return own.ofKind(Kind.OBSERVE).findAny().isPresent() ? paused.asObserved() : paused;
  }

  /** Returns the command that forbids an application to add replicas; observe mode comes first. */
  public Optional<Command> againstScaleUps(ScalingTarget target, Instant now) {
    Commands own = about(Scope.of(target)).at(now);
    return Stream.concat(own.ofKind(Kind.OBSERVE), own.pauses(Direction.UP)).findFirst();
  }

  private Stream<Command> pauses(Direction direction) {
    return all.reversed().stream()
        .filter(one -> isAboutPauses(one) && one.direction().includes(direction))
        .takeWhile(one -> one.kind() == Kind.PAUSE);
  }

  private void pause(Direction direction, Parameter setting, Map<Parameter, Object> overrides) {
    pauses(direction)
        .map(Command::until)
        .max(Comparator.naturalOrder())
        .filter(end -> end.isAfter(Pause.end(overrides.getOrDefault(setting, false))))
        .ifPresent(end -> overrides.put(setting, end.equals(Instant.MAX) ? true : end.toString()));
  }
}
