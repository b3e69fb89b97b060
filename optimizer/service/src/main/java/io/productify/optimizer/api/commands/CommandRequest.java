package io.productify.optimizer.api.commands;

import io.productify.control.Durations;
import io.productify.optimizer.api.guard.Violation;
import io.productify.optimizer.api.input.RequestReader;
import io.productify.optimizer.plan.request.Command;
import io.productify.optimizer.plan.request.Command.Direction;
import io.productify.optimizer.plan.request.Command.Kind;
import io.productify.optimizer.view.Excerpt;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The body of {@code POST /commands}. */
// A field that must not be null can be null until it is checked.
@SuppressWarnings("MultipleNullnessAnnotations")
@Schema(additionalProperties = Schema.False.class)
public record CommandRequest(
    @Schema(enumeration = {"pause", "resume", "observe", "observe-off", "forget"})
        @NotNull(message = "is required")
        @Nullable String command,
    @Schema(
            description = "Key, name or job of one application. `web` finds `web@nomad`.",
            examples = "shop")
        @Size(max = 1000, message = "must be at most 1000 characters")
        @Nullable String app,
    @Schema(description = "The group of `app`, or else a whole group. Write `-` for the empty one.")
        @Size(max = 256, message = RequestReader.LENGTH_256)
        @Nullable String group,
    @Schema(description = "True pauses or resumes all applications.") @Nullable Boolean all,
    @Schema(
            description = "Of a pause or a resume; both by default.",
            enumeration = {"down", "up", "both"})
        @Nullable String direction,
    @Schema(
            description =
                "The end of a pause or of observe mode: an RFC 3339 time, or a duration from now.",
            examples = "2h")
        @Nullable String until,
    @Schema(description = "Who gives the command and why, for the decision log.")
        @Size(max = 500, message = "must be at most 500 characters")
        @Nullable String comment) {

  private static final Set<String> FIELDS =
      Set.of("command", "app", "group", "all", "direction", "until", "comment");

  /** A longer duration is a mistake. */
  private static final Duration LONGEST = Duration.ofDays(3650);

  /**
   * Returns all mistakes beside those that the annotations name. A misspelled field would widen a
   * pause, so it is one.
   */
  List<Violation> violations(Set<?> fields, Instant now) {
    List<Violation> found = new ArrayList<>();
    fields.stream()
        .map(String::valueOf)
        .filter(field -> !FIELDS.contains(field))
        .forEach(field -> found.add(new Violation(Excerpt.of(field), "is unknown")));
    if (command != null && kind().isEmpty()) {
      found.add(wrong("command", "must be pause, resume, observe, observe-off or forget", command));
    }
    if (direction != null && Command.labelled(Direction.class, direction).isEmpty()) {
      found.add(wrong("direction", "must be down, up or both", direction));
    }
    if (until != null && end(now).filter(now::isBefore).isEmpty()) {
      found.add(
          wrong(
              "until",
              end(now).isPresent()
                  ? "must be in the future"
                  : "must be a time with its offset, such as 2026-01-05T08:00:00Z, or a duration such as 2h",
              until));
    }
    kind().ifPresent(kind -> addUnfit(kind, found));
    return found;
  }

  private void addUnfit(Kind kind, List<Violation> found) {
    boolean aboutPauses = kind == Kind.PAUSE || kind == Kind.RESUME;
    boolean ofAll = Boolean.TRUE.equals(all);
    if (ofAll && (app != null || group != null)) {
      found.add(new Violation("all", "excludes an application and a group"));
    } else if (app == null && !(aboutPauses && (ofAll || group != null))) {
      found.add(
          new Violation(
              "app", aboutPauses ? "is required, or else a group or all" : "is required"));
    }
    if (direction != null && !aboutPauses) {
      found.add(new Violation("direction", "is only for pause and resume"));
    }
    if (until != null && kind != Kind.PAUSE && kind != Kind.OBSERVE) {
      found.add(new Violation("until", "is only for pause and observe"));
    }
  }

  private static Violation wrong(String field, String rule, String value) {
    return new Violation(field, rule + ", was " + Excerpt.of(value));
  }

  Optional<Kind> kind() {
    return Command.labelled(Kind.class, RequestReader.text(command));
  }

  private Optional<Instant> end(Instant now) {
    String text = RequestReader.text(until).strip();
    return Durations.parse(text)
        .filter(length -> length.compareTo(LONGEST) <= 0)
        .map(now::plus)
        .or(() -> RequestReader.optionalTime(text));
  }

  /** Returns the command of a request without mistakes. */
  Command toCommand(Command.Scope scope, Instant now) {
    return new Command(
        kind().orElseThrow(),
        scope,
        Command.labelled(Direction.class, RequestReader.text(direction)).orElse(Direction.BOTH),
        now,
        end(now).orElse(Instant.MAX),
        Excerpt.line(RequestReader.text(comment).strip()));
  }
}
