package io.productify.optimizer.wiring.config;

import io.productify.control.Durations;
import io.productify.optimizer.plan.engine.policy.SettingType;
import io.productify.optimizer.view.Excerpt;
import io.smallrye.config.ConfigSourceInterceptor;
import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.Expressions;
import java.math.BigDecimal;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads values as they were typed: a secret keeps its {@code $}, a time may be a duration, and a
 * misspelled flag is refused. The library would take it for false.
 */
final class TypedValues implements ConfigSourceInterceptor {

  private static final Pattern REFERENCE = Pattern.compile("\\$\\{([\\w.-]+)(?::([^}]*))?}");

  @Override
  public @Nullable ConfigValue getValue(ConfigSourceInterceptorContext context, String key) {
    if (!key.startsWith(ConfigKeys.PREFIX)) {
      return context.proceed(key);
    }
    boolean secret = ConfigKeys.isSecret(key);
    ConfigValue value = secret ? literal(context, key) : context.proceed(key);
    if (value == null || value.getValue() == null) {
      return value;
    }
    String text = value.getValue();
    return value.withValue(secret ? withReferences(context, text) : typed(key, text));
  }

  private static @Nullable ConfigValue literal(ConfigSourceInterceptorContext context, String key) {
    return Expressions.withoutExpansion(() -> context.proceed(key));
  }

  /**
   * Replaces {@code ${NAME}} and {@code ${NAME:default}}. A secret that is only the reference to an
   * unset name is unset: anybody could guess it.
   */
  private static String withReferences(ConfigSourceInterceptorContext context, String secret) {
    boolean onlyReferences = REFERENCE.matcher(secret).replaceAll("").isBlank();
    return REFERENCE
        .matcher(secret)
        .replaceAll(reference ->
            Matcher.quoteReplacement(
                Optional.ofNullable(literal(context, reference.group(1)))
                    .map(ConfigValue::getValue)
                    .or(() -> Optional.ofNullable(reference.group(2)))
                    .orElse(onlyReferences ? "" : reference.group())));
  }

  private static String typed(String key, String text) {
    if (ConfigKeys.isFlag(key)) {
      return SettingType.flag()
          .parse(text)
          .orElseThrow(() -> invalid(key, "true or false", text))
          .toString();
    }
    return ConfigKeys.unit(key).map(unit -> time(key, text, unit)).orElse(text);
  }

  private static String time(String key, String text, ChronoUnit unit) {
    boolean whole = ConfigKeys.isWhole(key);
    try {
      BigDecimal number = Durations.parse(text, unit).orElseGet(() -> new BigDecimal(text.strip()));
      return whole ? String.valueOf(number.intValueExact()) : number.toString();
    } catch (NumberFormatException | ArithmeticException e) {
      throw invalid(
          key,
          "a %snumber of %s, or such a duration as %s"
              .formatted(whole ? "whole " : "", Durations.name(unit), Durations.example(unit)),
          text);
    }
  }

  private static IllegalArgumentException invalid(String key, String legal, String text) {
    return new IllegalArgumentException(
        "%s must be %s, was %s"
            .formatted(key, legal, text.isEmpty() ? "empty" : Excerpt.line(text)));
  }
}
