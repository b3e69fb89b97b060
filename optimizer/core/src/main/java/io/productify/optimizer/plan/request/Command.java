package io.productify.optimizer.plan.request;

import io.productify.optimizer.load.ScalingTarget;
import java.time.Instant;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * The command of an operator.
 *
 * @param direction of a pause or a resume; the other kinds have both
 * @param until the end of a pause or of observe mode; {@link Instant#MAX} if it has none
 * @param comment its author's words; may be empty
 */
public record Command(
    Kind kind, Scope scope, Direction direction, Instant givenAt, Instant until, String comment) {

  /** The source of the check in its rows of the decision log. */
  public static final String SOURCE = "command";

  /** The commands. */
  public enum Kind {
    PAUSE,
    RESUME,
    OBSERVE,
    OBSERVE_OFF,
    FORGET
  }

  /** The changes of a count that a pause stops. */
  public enum Direction {
    DOWN,
    UP,
    BOTH;

    boolean includes(Direction other) {
      return this == BOTH || this == other;
    }

    private String text() {
      return this == BOTH ? "scaling" : "scale-" + label(this);
    }
  }

  /**
   * One application, a group or all.
   *
   * @param app the key of an application, which then has its group too
   * @param taskGroup that of the application on Nomad. Its policy need not state it as its group
   */
  public record Scope(Optional<String> group, Optional<String> app, Optional<String> taskGroup) {
    public static final Scope ALL = new Scope(Optional.empty(), Optional.empty());

    public Scope {
      if (app.isPresent() && group.isEmpty()) {
        throw new IllegalArgumentException("an application needs its group, was " + app.get());
      }
    }

    public Scope(Optional<String> group, Optional<String> app) {
      this(group, app, Optional.empty());
    }

    public static Scope of(ScalingTarget target) {
      return new Scope(
          Optional.of(target.group()),
          Optional.of(target.app()),
          target.placement().map(ScalingTarget.Placement::group));
    }

    public boolean includes(Scope other) {
      return app.isPresent()
          ? isSameAs(other)
          : group.isEmpty() || group.equals(other.group) || group.equals(other.taskGroup);
    }

    boolean isSameAs(Scope other) {
      return group.equals(other.group) && app.equals(other.app);
    }

    public boolean overlaps(Scope other) {
      return includes(other) || other.includes(this);
    }

    /** Returns an application as a route names it. */
    public String text() {
      String inPath = group.filter(name -> !name.isEmpty()).orElse("-");
      return app.map(key -> inPath + "/" + key)
          .orElse(group.isEmpty() ? "all applications" : "the group " + inPath);
    }
  }

  /** Returns a kind or a direction as it is typed. */
  public static String label(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns the kind or the direction with a label. */
  public static <E extends Enum<E>> Optional<E> labelled(Class<E> type, String label) {
    return Arrays.stream(type.getEnumConstants()).filter(one -> label(one).equals(label)).findAny();
  }

  /** Returns what is left of this command without a direction. */
  Optional<Command> without(Direction ended) {
    Direction other = ended == Direction.UP ? Direction.DOWN : Direction.UP;
    return ended.includes(direction)
        ? Optional.empty()
        : Optional.of(new Command(kind, scope, other, givenAt, until, comment));
  }

  /** Returns one sentence for an operator, without the comment. */
  public String text() {
    String action =
        switch (kind) {
          case PAUSE -> "Paused " + direction.text() + " of ";
          case RESUME -> "Resumed " + direction.text() + " of ";
          case OBSERVE -> "Turned observe mode on for ";
          case OBSERVE_OFF -> "Turned observe mode off for ";
          case FORGET -> "Forgot ";
        };
    return action + scope.text() + Pause.until(until);
  }
}
