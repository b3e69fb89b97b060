package io.productify.client;

import java.io.IOException;
import java.net.ConnectException;
import java.net.ProtocolException;
import java.net.UnknownHostException;
import java.net.http.HttpTimeoutException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/**
 * A call to the optimizer has failed. The message is in plain words, never those of the HTTP
 * client: on some of them Nomad's agent restarts all policies.
 */
public final class CallFailure extends Failure {

  private static final int MAX_CAUSES = 10;
  private static final int MAX_DETAIL_LENGTH = 700;
  private static final Pattern CODE = Pattern.compile("[a-z_ ]{1,40}");
  private static final Map<String, String> WORDS_BY_CODE =
      Map.of(
          "unknown_engine", "optimizer does not know the engine",
          "malformed_json", "optimizer did not understand the request",
          "validation_failed", "optimizer refused the request",
          "metrics_unavailable", "optimizer has no metrics",
          "invalid_capacity", "optimizer cannot size a replica",
          "overloaded", "optimizer is overloaded",
          "internal error", "optimizer failed");

  /** The optimizer works, and a second request would only ask Prometheus again. */
  private static final Set<String> LASTING = Set.of("metrics_unavailable", "invalid_capacity");

  /** The kinds of failure. */
  public enum Kind {
    UNREACHABLE,
    CLOSED,
    TIMED_OUT,
    TLS,
    SERVER_ERROR,
    /** The request has a mistake. */
    REFUSED,
    UNAUTHORIZED,
    UNUSABLE_ANSWER,
    /** The caller has too many requests under way. */
    BUSY,
    /** The caller has stopped waiting. */
    RUN_DEADLINE;

    /** Returns the kind's name in the metrics. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private final Kind kind;
  private final Json error;

  CallFailure(Kind kind, String words) {
    this(kind, words, Json.parse(""));
  }

  private CallFailure(Kind kind, String words, Json error) {
    super(words);
    this.kind = kind;
    this.error = error;
  }

  static CallFailure timedOut() {
    return new CallFailure(Kind.TIMED_OUT, "optimizer timed out");
  }

  /** Returns the failure for an answer with an error's status (docs/contract/errors.json). */
  public static CallFailure ofStatus(int status, Json body) {
    if (status == 401) {
      return new CallFailure(Kind.UNAUTHORIZED, "optimizer refused the token (401)");
    }
    Kind kind =
        switch (status) {
          case 400, 409, 422 -> Kind.REFUSED;
          case 403 -> Kind.UNAUTHORIZED;
          default -> status >= 500 ? Kind.SERVER_ERROR : Kind.UNUSABLE_ANSWER;
        };
    String code = body.string("error");
    if (!CODE.matcher(code).matches() || code.isBlank()) {
      return new CallFailure(kind, "optimizer responded with " + status);
    }
    String detail = PlainText.shortened(PlainText.oneLine(detail(code, body)), MAX_DETAIL_LENGTH);
    String said = code + (detail.isEmpty() ? "" : ": " + detail);
    String words =
        WORDS_BY_CODE.containsKey(code)
            ? WORDS_BY_CODE.get(code) + " (" + status + " " + said + ")"
            : "optimizer responded with " + status + " (" + said + ")";
    return new CallFailure(kind, words, body);
  }

  private static String detail(String code, Json body) {
    Stream<String> details =
        code.equals("validation_failed")
            ? body.list("violations").stream()
                .map(one -> one.string("field") + " " + one.string("message"))
            : Stream.concat(
                Stream.of(body.string("message")).filter(text -> !text.isBlank()),
                body.list("series").stream().map(Json::text));
    return details.findFirst().orElse("");
  }

  /** Returns the failure that an exception of a call stands for. */
  public static CallFailure of(Throwable fault) {
    return cause(fault, CallFailure.class).orElseGet(() -> withoutAnswer(fault));
  }

  private static CallFailure withoutAnswer(Throwable fault) {
    if (cause(fault, HttpTimeoutException.class).isPresent()) {
      return timedOut();
    }
    if (causes(fault).anyMatch(Http::isTooLarge)) {
      return new CallFailure(Kind.UNUSABLE_ANSWER, "optimizer's response is over 1 MB");
    }
    if (cause(fault, UnknownHostException.class).isPresent()) {
      return new CallFailure(Kind.UNREACHABLE, "optimizer unreachable (its name has no address)");
    }
    // The JDK throws one type for all TLS errors, which differ only in their message.
    Optional<String> tls =
        cause(fault, SSLException.class)
            .map(thrown -> String.valueOf(thrown.getMessage()))
            .filter(message -> !message.contains("Remote host terminated"));
    if (tls.isPresent()) {
      return new CallFailure(
          Kind.TLS,
          tls.get().contains("Received fatal alert")
              ? "optimizer did not accept the client's TLS certificate or protocol"
              : "optimizer's TLS certificate or protocol was not accepted");
    }
    return wasClosed(fault)
        ? new CallFailure(Kind.CLOSED, "optimizer closed the connection without a response")
        : new CallFailure(Kind.UNREACHABLE, "optimizer unreachable");
  }

  /**
   * Returns whether the connection was closed after it was open. The JDK throws different
   * exceptions for this, depending on whether the client was reading or writing.
   */
  private static boolean wasClosed(Throwable fault) {
    return cause(fault, IOException.class).isPresent()
        && cause(fault, ConnectException.class).isEmpty()
        && cause(fault, ProtocolException.class).isEmpty();
  }

  private static <T extends Throwable> Optional<T> cause(Throwable fault, Class<T> type) {
    return causes(fault).filter(type::isInstance).map(type::cast).findFirst();
  }

  private static Stream<Throwable> causes(Throwable fault) {
    return Stream.iterate(fault, cause -> cause != null, Throwable::getCause).limit(MAX_CAUSES);
  }

  public Kind kind() {
    return kind;
  }

  /** Tells whether nothing has answered. */
  public boolean isUnanswered() {
    return kind == Kind.UNREACHABLE
        || kind == Kind.CLOSED
        || kind == Kind.TIMED_OUT
        || kind == Kind.TLS;
  }

  /** Tells whether a second attempt may succeed. */
  boolean mayPass() {
    return (isUnanswered() && kind != Kind.TLS)
        || (kind == Kind.SERVER_ERROR && !LASTING.contains(error.text("error")));
  }

  /** Returns the same failure in other words. */
  CallFailure worded(String words) {
    return new CallFailure(kind, words, error);
  }

  /** Returns the body of the optimizer's answer; missing if there is none. */
  public Json error() {
    return error;
  }

  /** Returns the fields of the request that are wrong, each with the cause. */
  public Map<String, String> violations() {
    Map<String, String> wrong = new TreeMap<>();
    error.list("violations").forEach(one -> wrong.put(one.text("field"), one.text("message")));
    if (error.text("error").equals("unknown_engine")) {
      wrong.put("engine", "must be one of " + error.at("known"));
    }
    return wrong;
  }
}
