package io.productify.optimizer.api.console;

import io.productify.optimizer.api.input.QueryParameters;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.load.source.Orchestrator;
import io.productify.optimizer.pipeline.Recorder;
import io.productify.optimizer.view.serving.Condition;
import io.productify.optimizer.view.serving.LastWeek;
import io.productify.optimizer.view.serving.ServingState;
import io.productify.optimizer.view.serving.ServingStates;
import io.productify.optimizer.view.serving.Status;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.UriInfo;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.ParameterIn;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/**
 * {@code GET /applications}: the data of the console. Runs on worker threads, beside the planning.
 */
@Path("/applications")
public final class ApplicationsResource {

  private static final String STATUS = "^(trouble|short|holding|growing|shrinking|steady|off)$";
  private static final String AFTER = "^[0-9]{3}/[A-Za-z0-9_.:@-]*/[A-Za-z0-9_.:@~-]*$";
  private static final List<Status> WORST_FIRST = List.of(Status.values());
  private static final List<Condition> TROUBLES = List.of(Condition.values());
  private static final Duration LISTED_PAST = Duration.ofHours(2);

  private final ServingStates book;
  private final Clock clock;
  private final Evidence evidence;
  private final Recorder recorder;

  ApplicationsResource(ServingStates book, Clock clock, Evidence evidence, Recorder recorder) {
    this.recorder = recorder;
    this.evidence = evidence;
    this.book = book;
    this.clock = clock;
  }

  @GET
  @Operation(
      operationId = "overview",
      summary = "Lists the applications, worst first, with sums over all of them.")
  @Parameter(
      name = "q",
      in = ParameterIn.QUERY,
      description = "Words that group or name must contain.",
      schema = @Schema(type = SchemaType.STRING))
  @Parameter(
      name = "status",
      in = ParameterIn.QUERY,
      description = "A status, or `trouble` for short and holding.",
      schema = @Schema(type = SchemaType.STRING, pattern = STATUS))
  @Parameter(
      name = "limit",
      in = ParameterIn.QUERY,
      description = "Largest number of applications on a page.",
      schema =
          @Schema(type = SchemaType.INTEGER, minimum = "1", maximum = "1000", defaultValue = "100"))
  @Parameter(
      name = "after",
      in = ParameterIn.QUERY,
      description = "Value of `next` from the previous page.",
      schema = @Schema(type = SchemaType.STRING, pattern = AFTER))
  @APIResponse(
      responseCode = "200",
      description = "The applications of this page, each with its last two hours.")
  public ApplicationsResponse all(@Context UriInfo asked) {
    return page(asked.getQueryParameters());
  }

  ApplicationsResponse page(MultivaluedMap<String, String> parameters) {
    QueryParameters given = new QueryParameters(parameters);
    int limit = given.limit();
    String status = given.matching("status", "must match " + STATUS, STATUS).orElse("");
    String after = given.matching("after", "must match " + AFTER, AFTER).orElse("");
    given.requireValid();
    Instant now = clock.instant();
    List<ServingState> all = book.states();
    TreeMap<String, ServingState> matching = new TreeMap<>();
    all.stream()
        .filter(named(given.text("q").orElse("")))
        .filter(state -> hasStatus(state, status, now))
        .forEach(state -> matching.put(place(state, now), state));
    List<ServingState> rest = List.copyOf(matching.tailMap(after, false).values());
    return new ApplicationsResponse(
        now.toString(),
        ApplicationsResponse.TotalsBody.of(all, now),
        matching.size(),
        rest.stream()
            .limit(limit)
            .map(state -> ApplicationSummary.of(state, now, LISTED_PAST))
            .toList(),
        rest.size() > limit ? place(rest.get(limit - 1), now) : null);
  }

  private static Predicate<ServingState> named(String query) {
    List<String> words = List.of(query.toLowerCase(Locale.ROOT).split(" ", -1));
    return state ->
        words.stream()
            .allMatch(
                (name(state)
                            + " "
                            + state.target().identity().load().map(NamedLoad::text).orElse(""))
                        .toLowerCase(Locale.ROOT)
                    ::contains);
  }

  private static String name(ServingState state) {
    return state.target().group() + "/" + state.target().app();
  }

  private static boolean hasStatus(ServingState state, String status, Instant now) {
    return status.equals("trouble")
        ? state.condition(now).isPresent()
        : status.isEmpty() || state.status(now).label().equals(status);
  }

  /** Returns a text that sorts trouble first, then broken promises, then by status and name. */
  private static String place(ServingState state, Instant now) {
    int status = WORST_FIRST.indexOf(state.status(now));
    return state.condition(now).map(TROUBLES::indexOf).orElse(TROUBLES.size())
        + (state.breaksItsPromise() ? "0" : "1")
        + status
        + "/"
        + name(state);
  }

  @GET
  @Path("/{group}/{app}")
  @Operation(
      operationId = "story",
      summary = "Shows the last 24 hours and the plan of one application.")
  @APIResponse(
      responseCode = "404",
      description = "The application was never served, or not for a long time.")
  @APIResponse(
      responseCode = "200",
      description = "The application, compared with a reactive rule and a fixed count.")
  public ApplicationBody one(
      @Parameter(description = "Task group. An empty one is written as `-`.", example = "web")
          @PathParam("group")
          String group,
      @Parameter(
              description = "Key of the application, or its name if no other of the group has it.",
              example = "shop")
          @PathParam("app")
          String app) {
    return book.find(group, app)
        .map(state ->
            ApplicationBody.of(
                state, clock.instant(), evidence.simulated(), recorder.records(state.target())))
        .orElseThrow(NotFoundException::new);
  }

  @GET
  @Path("/{group}/{app}/week")
  @Operation(
      operationId = "week",
      summary = "Reads the last week of one application from Prometheus.")
  @APIResponse(
      responseCode = "404",
      description = "The application was never served, or not for a long time.")
  @APIResponse(responseCode = "503", description = "Prometheus cannot be read.")
  @APIResponse(
      responseCode = "200",
      description = "Load, replicas and failed requests of each hour.")
  public WeekBody week(
      @Parameter(description = "Task group. An empty one is written as `-`.", example = "web")
          @PathParam("group")
          String group,
      @Parameter(description = "Key or name of the application.", example = "shop")
          @PathParam("app")
          String app) {
    ServingState state = book.find(group, app).orElseThrow(NotFoundException::new);
    Orchestrator orchestrator = Orchestrator.ofSource(state.newest().check().source());
    LastWeek week =
        evidence
            .store()
            .map(store -> LastWeek.read(store, state.target(), orchestrator, clock.instant()))
            .orElseGet(() -> LastWeek.unknown(clock.instant()));
    book.read(state.target(), week, clock.instant());
    return WeekBody.of(week);
  }
}
