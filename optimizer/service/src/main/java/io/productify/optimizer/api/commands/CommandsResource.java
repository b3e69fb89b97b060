package io.productify.optimizer.api.commands;

import io.productify.optimizer.adapters.json.CommandsResponse;
import io.productify.optimizer.adapters.json.CommandsResponse.CommandBody;
import io.productify.optimizer.api.guard.ApiException;
import io.productify.optimizer.api.guard.RequestGuard;
import io.productify.optimizer.api.guard.Violation;
import io.productify.optimizer.api.input.QueryParameters;
import io.productify.optimizer.api.input.RequestReader;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.plan.request.Command;
import io.productify.optimizer.plan.request.Command.Kind;
import io.productify.optimizer.plan.request.Command.Scope;
import io.productify.optimizer.view.ApplicationName;
import io.productify.optimizer.view.Excerpt;
import io.smallrye.common.annotation.Blocking;
import io.vertx.ext.web.RoutingContext;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.UriInfo;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.ParameterIn;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBodySchema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.jspecify.annotations.Nullable;

/** {@code /commands}: gives a command, or lists those in force. */
@Path(RequestGuard.COMMANDS)
public final class CommandsResource {
  private final CommandBook book;
  private final RequestReader reader;
  private final Clock clock;

  CommandsResource(CommandBook book, RequestReader reader, Clock clock) {
    this.book = book;
    this.reader = reader;
    this.clock = clock;
  }

  @GET
  @Operation(operationId = "commands", summary = "Lists the commands in force.")
  @Parameter(
      name = "group",
      in = ParameterIn.QUERY,
      description = "Only those that concern this group.",
      schema = @Schema(type = SchemaType.STRING))
  @Parameter(
      name = "app",
      in = ParameterIn.QUERY,
      description =
          "Only those that concern the application with this key, in `group` or else in the empty group.",
      schema = @Schema(type = SchemaType.STRING))
  @APIResponse(
      responseCode = "200",
      description = "The commands, and whether this token may give any.")
  public CommandsResponse inForce(@Context UriInfo asked, @Context RoutingContext routing) {
    QueryParameters given = new QueryParameters(asked.getQueryParameters());
    Optional<String> group = given.text("group").or(() -> given.text("app").map(any -> ""));
    return response(
        null,
        book.placed(new Scope(group.map(ApplicationName::groupOf), given.text("app"))),
        RequestGuard.isReadOnly(routing));
  }

  @POST
  @Blocking
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "command",
      summary = "Pauses, resumes, observes or forgets applications.")
  @RequestBodySchema(CommandRequest.class)
  @APIResponse(
      responseCode = "200",
      description = "The command is stored, and acts with the next plan.")
  @APIResponse(
      responseCode = "404",
      description =
          "The name finds no application or group, or several applications. The message lists the candidates.")
  @APIResponse(responseCode = "422", description = "A field is wrong, and nothing has changed.")
  @APIResponse(responseCode = "503", description = "The command cannot be stored.")
  public CommandsResponse give(byte[] body) {
    Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    CommandRequest request = RequestReader.parse(body, CommandRequest.class);
    List<Violation> violations = reader.violations(request);
    violations.addAll(request.violations(RequestReader.parse(body, Map.class).keySet(), now));
    ApiException.requireNone(violations);
    List<DecisionSummary> known = book.applications();
    Command command = request.toCommand(scope(request, known), now);
    try {
      book.give(
          command,
          known.stream()
              .filter(row -> command.scope().includes(Scope.of(book.placed(row.target()))))
              .filter(row -> command.scope().app().isPresent() || isActive(row, now))
              .toList());
    } catch (IllegalArgumentException full) {
      throw ApiException.validationFailed(
          List.of(new Violation("command", String.valueOf(full.getMessage()))));
    }
    return response(CommandBody.of(command), command.scope(), false);
  }

  /** The row of a command would keep an application that is gone in the log. */
  private static boolean isActive(DecisionSummary newest, Instant now) {
    return !isForgotten(newest) && newest.stamp().now().isAfter(now.minus(1, ChronoUnit.DAYS));
  }

  private static boolean isForgotten(DecisionSummary newest) {
    return newest.check().source().equals(Command.SOURCE)
        && newest.check().name().equals(Command.label(Kind.FORGET));
  }

  /** A mistyped name must not look like a pause, so only what the optimizer knows is accepted. */
  private Scope scope(CommandRequest request, List<DecisionSummary> known) {
    Optional<String> group = Optional.ofNullable(request.group());
    List<ScalingTarget> targets = candidates(known);
    String app = request.app();
    if (app != null) {
      ApplicationName name = ApplicationName.of(group, app);
      List<ScalingTarget> found = name.among(targets, target -> target);
      if (found.size() != 1) {
        throw ApiException.notFound(name.mistake(targets));
      }
      return Scope.of(found.getFirst());
    }
    Scope scope = new Scope(group.map(ApplicationName::groupOf), Optional.empty());
    if (group.isPresent()
        && targets.stream().map(Scope::of).noneMatch(scope::includes)
        && book.inForce().all().stream().map(Command::scope).noneMatch(scope::equals)) {
      throw ApiException.notFound(
          "no application is in the group %s; known are: %s"
              .formatted(
                  Excerpt.of(group.get()),
                  ApplicationName.listed(
                      targets.stream()
                          .map(one -> one.replicas().group())
                          .map(name -> name.isEmpty() ? "-" : name))));
    }
    return scope;
  }

  /** The command for an application can be ended after that has left the log, or was forgotten. */
  private List<ScalingTarget> candidates(List<DecisionSummary> known) {
    Map<String, ScalingTarget> targets = new LinkedHashMap<>();
    book.inForce().all().stream()
        .filter(one -> one.kind() != Kind.FORGET && one.scope().app().isPresent())
        .map(Command::scope)
        .forEach(scope ->
            targets.put(
                scope.text(),
                new ScalingTarget(scope.group().orElseThrow(), scope.app().orElseThrow(), "")));
    known.stream()
        .filter(row -> !row.target().app().isEmpty())
        .filter(row -> !isForgotten(row) || targets.containsKey(Scope.of(row.target()).text()))
        .forEach(row -> targets.put(Scope.of(row.target()).text(), row.target()));
    return targets.values().stream().map(book::placed).toList();
  }

  private CommandsResponse response(@Nullable CommandBody given, Scope scope, boolean readOnly) {
    List<CommandBody> inForce =
        book.inForce().about(scope).at(clock.instant()).all().stream()
            .filter(one -> one.kind() != Kind.FORGET)
            .map(CommandBody::of)
            .toList();
    return new CommandsResponse(given, inForce, book.isStored(), readOnly);
  }
}
