package io.productify.optimizer.api.input;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.deser.std.StdScalarDeserializer;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.type.LogicalType;
import io.productify.optimizer.api.guard.ApiException;
import io.productify.optimizer.api.guard.Violation;
import jakarta.inject.Singleton;
import jakarta.validation.ConstraintViolation;
import jakarta.validation.Validator;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Turns the bytes of a body into a validated request. */
@Singleton
public final class RequestReader {

  /** The message of a field with {@code @Size(max = 256)}. */
  public static final String LENGTH_256 = "must be at most 256 characters";

  static final String TIME_RULE = "must be an RFC 3339 time such as 2026-01-01T12:00:00Z";

  /** An empty object takes three bytes in a body, and far more in memory. */
  private static final int MOST_TOKENS = 1_000_000;

  /** The largest body of any other request than one for a plan. */
  private static final int SMALL_BODY_BYTES = 2 * 1024 * 1024;

  private static final int MOST_VIOLATIONS = 100;

  /** Parses strictly: a string is no number, and 3.5 is no count. Unknown fields are ignored. */
  private static final JsonMapper MAPPER =
      JsonMapper.builder(
              JsonFactory.builder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder().maxTokenCount(MOST_TOKENS).build())
                  .build())
          .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
          .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
          .withCoercionConfig(
              LogicalType.Textual,
              config ->
                  config
                      .setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                      .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                      .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail))
          .addModule(new SimpleModule().addDeserializer(Long.class, new WholeNumber()))
          .build();

  private static final Pattern WITH_OFFSET =
      Pattern.compile("(.+)([+-])([01][0-9]|2[0-3]):([0-5][0-9])");

  private final Validator validator;

  public RequestReader(Validator validator) {
    this.validator = validator;
  }

  /** Reads {@code 5} and {@code 5.0}, which are the same number in JSON, but not {@code 5.5}. */
  private static final class WholeNumber extends StdScalarDeserializer<Long> {

    private static final long serialVersionUID = 1;
    private static final double LARGEST = 1L << 53;

    WholeNumber() {
      super(Long.class);
    }

    @Override
    public Long deserialize(JsonParser parser, DeserializationContext context) throws IOException {
      if (parser.hasToken(JsonToken.VALUE_NUMBER_INT)) {
        return parser.getLongValue();
      }
      if (parser.hasToken(JsonToken.VALUE_NUMBER_FLOAT)) {
        double number = parser.getDoubleValue();
        if (number == Math.rint(number) && Math.abs(number) <= LARGEST) {
          return (long) number;
        }
      }
      return (Long) context.handleUnexpectedToken(Long.class, parser);
    }
  }

  /** Returns the violations of the annotations of a body, ordered by field. */
  public List<Violation> violations(Object request) {
    return validator.validate(request).stream()
        .map(RequestReader::violation)
        .sorted(Comparator.comparing(Violation::field))
        .limit(MOST_VIOLATIONS)
        .collect(Collectors.toCollection(ArrayList::new));
  }

  private static Violation violation(ConstraintViolation<?> violation) {
    String path = violation.getPropertyPath().toString();
    String field = path.replaceAll("([a-z])([A-Z])", "$1_$2").toLowerCase(Locale.ROOT);
    return new Violation(field, violation.getMessage());
  }

  /**
   * Parses a body, and checks its annotations.
   *
   * @throws ApiException if it is too large, has another shape, or violates one
   */
  public <T> T valid(byte[] body, Class<T> type) {
    T request = parse(body, type);
    List<Violation> violations = violations(request);
    ApiException.requireNone(violations);
    return request;
  }

  /**
   * Parses a body.
   *
   * @throws ApiException if it is not JSON of the right shape; the message says where
   */
  public static <T> T parse(byte[] body, Class<T> type) {
    if (body.length > SMALL_BODY_BYTES) {
      throw ApiException.validationFailed(
          List.of(new Violation("body", "must be at most %d bytes".formatted(SMALL_BODY_BYTES))));
    }
    return parseAnySize(body, type);
  }

  /** Parses a body whose size the caller has checked. */
  public static <T> T parseAnySize(byte[] body, Class<T> type) {
    try {
      T request = MAPPER.readValue(body, type);
      if (request == null) {
        throw ApiException.malformedJson("expected a JSON object, found null");
      }
      return request;
    } catch (JsonMappingException e) {
      throw ApiException.malformedJson(
          e.getCause() instanceof StreamConstraintsException
              ? "the body has too many values, or they are too long or too deeply nested"
              : at(e.getLocation()) + wrongType(e));
    } catch (JacksonException e) {
      throw ApiException.malformedJson(at(e.getLocation()) + "not valid JSON");
    } catch (IOException e) {
      throw ApiException.malformedJson("the body cannot be read");
    }
  }

  /**
   * Parses an RFC 3339 time. Its offset may be up to 23:59 hours; {@link OffsetDateTime} accepts
   * only 18 hours.
   *
   * @throws DateTimeException if the text is no such time
   */
  static Instant time(String text) {
    Matcher parts = WITH_OFFSET.matcher(text);
    if (!parts.matches()) {
      OffsetDateTime time = OffsetDateTime.parse(text);
      return inRange(time.toLocalDateTime()).toInstant(time.getOffset());
    }
    long seconds =
        3600L * Integer.parseInt(parts.group(3)) + 60L * Integer.parseInt(parts.group(4));
    return inRange(LocalDateTime.parse(parts.group(1)))
        .toInstant(ZoneOffset.UTC)
        .minusSeconds(parts.group(2).equals("+") ? seconds : -seconds);
  }

  /** Returns the time in a field, or else adds a violation. */
  public static Optional<Instant> time(String field, String text, List<Violation> violations) {
    Optional<Instant> time = optionalTime(text);
    if (time.isEmpty()) {
      violations.add(new Violation(field, TIME_RULE));
    }
    return time;
  }

  /** Returns an RFC 3339 time; empty for any other text. */
  public static Optional<Instant> optionalTime(String text) {
    try {
      return Optional.of(time(text));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  /** Returns the text of a field; a missing one is empty. */
  public static String text(@Nullable String given) {
    return Objects.requireNonNullElse(given, "");
  }

  private static LocalDateTime inRange(LocalDateTime time) {
    if (time.getYear() < 0 || time.getYear() > 9999) {
      throw new DateTimeException("a year has four digits");
    }
    return time;
  }

  private static String wrongType(JsonMappingException e) {
    String path =
        e.getPath().stream()
            .map(step ->
                step.getFieldName() == null ? "[" + step.getIndex() + "]" : step.getFieldName())
            .collect(Collectors.joining("."))
            .replace(".[", "[");
    return path.isEmpty() ? "expected a JSON object" : path + " has the wrong type";
  }

  private static String at(@Nullable JsonLocation location) {
    return location == null || location.getLineNr() < 1
        ? ""
        : "line %d, column %d: ".formatted(location.getLineNr(), location.getColumnNr());
  }
}
