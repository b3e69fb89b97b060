package io.productify.optimizer.adapters.json;

import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import io.productify.optimizer.plan.request.Command;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The answer of {@code /commands}. */
@JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
public record CommandsResponse(
    @Schema(description = "The command of this request; null for a GET.")
        @Nullable CommandBody given,
    @Schema(description = "The commands in force for the same applications, the oldest first.")
        List<CommandBody> inForce,
    @Schema(description = "False if no decision log is kept, so that a restart ends all commands.")
        boolean stored,
    @Schema(description = "Whether the token of this request may give no commands.")
        boolean readOnly) {

  /** One command. */
  @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
  public record CommandBody(
      @Schema(enumeration = {"pause", "resume", "observe", "observe-off", "forget"}) String command,
      @Schema(description = "Null for all applications.") @Nullable String group,
      @Schema(description = "The key of the application; null for a group, and for all.")
          @Nullable String app,
      @Schema(enumeration = {"down", "up", "both"}) String direction,
      String givenAt,
      @Schema(description = "Null if it lasts until another command ends it.")
          @Nullable String until,
      String comment,
      @Schema(description = "The command in one sentence, without the comment.") String text) {

    public static CommandBody of(Command command) {
      return new CommandBody(
          Command.label(command.kind()),
          command.scope().group().orElse(null),
          command.scope().app().orElse(null),
          Command.label(command.direction()),
          command.givenAt().toString(),
          command.until().equals(Instant.MAX) ? null : command.until().toString(),
          command.comment(),
          command.text());
    }
  }
}
