package io.productify.optimizer.api.guard;

import io.productify.optimizer.pipeline.ErrorCode;
import io.productify.optimizer.time.Scheduler;
import io.productify.timeout.FixedTimeout;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;

/**
 * Filter before every route. It gives each request an id, and refuses a request without a valid
 * token or with too large a body before it reads the body.
 *
 * <p>Its scope must not be {@code Singleton}: the framework creates the filters before the
 * configuration can be read, and only a proxy delays that.
 */
@ApplicationScoped
public class RequestGuard {

  /** The one protected route that does not answer with JSON, and the type of its answer. */
  public static final String RECORDING = "/recording";

  public static final String GZIP = "application/gzip";

  public static final String COMMANDS = "/commands";

  static final String REQUEST_ID = "X-Request-Id";

  /** The largest body, bytes. */
  public static final int BODY_LIMIT_BYTES = 10 * 1024 * 1024;

  /** The largest body with the token inside, bytes. It is read before its sender is known. */
  static final int UNKNOWN_SENDER_LIMIT_BYTES = 1024 * 1024;

  /** Memory for all bodies of unknown senders until their requests are answered, bytes. */
  public static final int UNKNOWN_SENDERS_BYTES = 4 * UNKNOWN_SENDER_LIMIT_BYTES;

  /** The same for senders with a valid token. Reading a body takes several times its size. */
  public static final int KNOWN_SENDERS_BYTES =
      (int)
          Math.min(
              Integer.MAX_VALUE, Math.max(BODY_LIMIT_BYTES, Runtime.getRuntime().maxMemory() / 12));

  /** Time until a request must have arrived completely. */
  public static final Duration ARRIVAL = FixedTimeout.ofSeconds(30);

  /** Time between the answer to an unread request and the end of its connection. */
  public static final Duration LINGER = FixedTimeout.ofSeconds(2);

  private static final int BEFORE_ALL_ROUTES = 1000;
  private static final String ADMITTED = RequestGuard.class.getName();
  private static final String READ_ONLY = ADMITTED + ".readOnly";
  private static final Set<HttpMethod> METHODS =
      Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.POST, HttpMethod.OPTIONS);
  // Routing ignores parameters of a path segment.
  private static final Pattern SEGMENT_PARAMETERS = Pattern.compile(";[^/]*");
  private static final Pattern USABLE_ID = Pattern.compile("[A-Za-z0-9_.-]{1,64}");
  private static final List<String> PROTECTED =
      List.of(
          "/optimize",
          "/models",
          "/serving",
          "/applications",
          "/decisions",
          "/events",
          "/hosts",
          "/loads",
          COMMANDS,
          RECORDING);
  private static final String BEARER = "Bearer ";
  private static final String JSON = "application/json";

  private final Tokens tokens;
  private final Outcomes outcomes;
  private final Scheduler scheduler;
  private final Semaphore unknownSenders = new Semaphore(UNKNOWN_SENDERS_BYTES);
  private final Semaphore knownSenders = new Semaphore(KNOWN_SENDERS_BYTES);

  RequestGuard(Tokens tokens, Outcomes outcomes, Scheduler scheduler) {
    this.tokens = tokens;
    this.outcomes = outcomes;
    this.scheduler = scheduler;
  }

  /**
   * The tokens that open the protected routes. Blank tokens are not valid; without a valid one,
   * every request is refused.
   *
   * @param valid supplies the tokens for each request, because they can be renewed
   * @param readOnly the same for those that can change nothing
   */
  public record Tokens(Supplier<List<String>> valid, Supplier<List<String>> readOnly) {

    boolean any() {
      return valid.get().stream().anyMatch(token -> !token.isBlank());
    }

    /** Tells whether a token is valid. The time it takes does not show where the token differs. */
    public boolean accept(String token) {
      return isAmong(valid.get(), token);
    }

    /** Tells whether a token may read, and no more. */
    boolean onlyReads(String token) {
      return isAmong(readOnly.get(), token) && !accept(token);
    }

    private static boolean isAmong(List<String> all, String token) {
      byte[] given = token.getBytes(StandardCharsets.UTF_8);
      boolean accepted = false;
      for (String text : all) {
        byte[] one = text.strip().getBytes(StandardCharsets.UTF_8);
        accepted |= one.length > 0 && MessageDigest.isEqual(one, given);
      }
      return accepted;
    }
  }

  void register(@Observes Filters filters) {
    filters.register(this::check, BEFORE_ALL_ROUTES);
  }

  private void check(RoutingContext routing) {
    HttpServerRequest request = routing.request();
    identify(request, routing.response());
    boolean readOnly = bearer(request).filter(tokens::onlyReads).isPresent();
    if (request.authority() == null) {
      refuse(routing, ApiException.malformedJson("the request names no host"));
    } else if (!isProtected(routing.normalizedPath())) {
      passOpen(routing);
    } else if (!readOnly && !mayPass(request)) {
      refuse(routing, ApiException.of(ErrorCode.UNAUTHORIZED));
    } else if (readOnly && !changesNothing(request)) {
      refuse(routing, ApiException.of(ErrorCode.FORBIDDEN));
    } else if (announcedBytes(request) > BODY_LIMIT_BYTES) {
      refuse(routing, ApiException.of(ErrorCode.PAYLOAD_TOO_LARGE));
    } else if (!hasRoom(routing)) {
      refuse(routing, ApiException.of(ErrorCode.OVERLOADED));
    } else {
      endSlowSenders(routing);
      routing.put(ADMITTED, true).put(READ_ONLY, readOnly);
      routing.response().putHeader(HttpHeaders.CACHE_CONTROL, "no-store");
      // Every answer but a recording is JSON, even if the caller asks for another type.
      boolean isRecording = routing.normalizedPath().startsWith(RECORDING);
      request.headers().set(HttpHeaders.ACCEPT, isRecording ? GZIP : JSON);
      routing.next();
    }
  }

  /**
   * Second check, directly before a resource: the router may read a path differently than {@link
   * #check} does, and must not reach a resource around it.
   */
  @ServerRequestFilter
  public void requireAdmission(RoutingContext routing) {
    if (!Boolean.TRUE.equals(routing.get(ADMITTED))) {
      throw ApiException.of(ErrorCode.UNAUTHORIZED);
    }
  }

  private void passOpen(RoutingContext routing) {
    if (METHODS.contains(routing.request().method())) {
      routing.next();
    } else {
      routing.response().putHeader(HttpHeaders.ALLOW, "GET, HEAD, POST, OPTIONS");
      refuse(routing, ApiException.of(ErrorCode.METHOD_NOT_ALLOWED));
    }
  }

  /**
   * Reserves memory for the body until the request is answered or its connection is closed. A body
   * of unknown length reserves the largest size.
   */
  private boolean hasRoom(RoutingContext routing) {
    HttpServerRequest request = routing.request();
    boolean known = request.headers().contains(HttpHeaders.AUTHORIZATION);
    boolean unknownLength = request.headers().contains(HttpHeaders.TRANSFER_ENCODING);
    int bytes = unknownLength ? BODY_LIMIT_BYTES : (int) announcedBytes(request);
    Semaphore room = known ? knownSenders : unknownSenders;
    if (!room.tryAcquire(bytes)) {
      return false;
    }
    routing.addEndHandler(ended -> room.release(bytes));
    return true;
  }

  /** Closes the connection of a request that has not arrived completely in time. */
  private void endSlowSenders(RoutingContext routing) {
    HttpServerRequest request = routing.request();
    // A request without a body has arrived. Nothing reads it, so it never counts as ended.
    if (announcedBytes(request) == 0
        && !request.headers().contains(HttpHeaders.TRANSFER_ENCODING)) {
      return;
    }
    Scheduler.Timer timer =
        scheduler.schedule(
            ARRIVAL,
            () -> {
              if (!request.isEnded()) {
                request.connection().close();
              }
            });
    routing.addEndHandler(ended -> timer.cancel());
  }

  private static void identify(HttpServerRequest request, HttpServerResponse response) {
    String id =
        Optional.ofNullable(request.getHeader(REQUEST_ID))
            .filter(given -> USABLE_ID.matcher(given).matches())
            .orElseGet(() -> UUID.randomUUID().toString());
    request.headers().set(REQUEST_ID, id);
    response.putHeader(REQUEST_ID, id);
  }

  private static boolean isProtected(String path) {
    String plain = SEGMENT_PARAMETERS.matcher(path).replaceAll("");
    return PROTECTED.stream().anyMatch(p -> plain.equals(p) || plain.startsWith(p + "/"));
  }

  private boolean mayPass(HttpServerRequest request) {
    String header = request.getHeader(HttpHeaders.AUTHORIZATION);
    if (header == null) {
      // PlanRequestReader checks the deprecated token in the body.
      return tokens.any() && mayCarryToken(request);
    }
    return bearer(request).filter(tokens::accept).isPresent();
  }

  private static Optional<String> bearer(HttpServerRequest request) {
    return Optional.ofNullable(request.getHeader(HttpHeaders.AUTHORIZATION))
        .filter(header -> header.regionMatches(true, 0, BEARER, 0, BEARER.length()))
        .map(header -> header.substring(BEARER.length()).strip());
  }

  /**
   * The console's previews are dry runs. No other spelling passes, because the route might read it
   * differently.
   */
  private static boolean changesNothing(HttpServerRequest request) {
    return request.method().equals(HttpMethod.POST)
        ? request.uri().matches("/optimize\\?dry_run=true(&.*)?")
        : METHODS.contains(request.method());
  }

  /** Tells whether an admitted request has the read-only token. */
  public static boolean isReadOnly(RoutingContext routing) {
    return Boolean.TRUE.equals(routing.get(READ_ONLY));
  }

  private static boolean mayCarryToken(HttpServerRequest request) {
    String type = request.getHeader(HttpHeaders.CONTENT_TYPE);
    return request.method().equals(HttpMethod.POST)
        && request.path().equals("/optimize")
        && type != null
        && type.regionMatches(true, 0, JSON, 0, JSON.length())
        && request.headers().contains(HttpHeaders.CONTENT_LENGTH)
        && announcedBytes(request) <= UNKNOWN_SENDER_LIMIT_BYTES;
  }

  private static long announcedBytes(HttpServerRequest request) {
    String length = request.getHeader(HttpHeaders.CONTENT_LENGTH);
    try {
      long bytes = length == null ? 0 : Long.parseLong(length.strip());
      return bytes < 0 ? Long.MAX_VALUE : bytes;
    } catch (NumberFormatException e) {
      return Long.MAX_VALUE;
    }
  }

  /** Counts the error, ends the request with it, and then closes the connection. */
  void refuse(RoutingContext routing, ApiException error) {
    outcomes.count(error.code().label());
    HttpServerResponse response = routing.response();
    response.setStatusCode(error.code().status()).putHeader(HttpHeaders.CONTENT_TYPE, JSON);
    error.headers().forEach(response::putHeader);
    // The rest of the body is not read, so the connection cannot be used again.
    response.putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE);
    response.end(error.json());
    if (!routing.request().isEnded()) {
      scheduler.schedule(LINGER, routing.request().connection()::close);
    }
  }
}
