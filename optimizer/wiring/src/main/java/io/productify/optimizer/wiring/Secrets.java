package io.productify.optimizer.wiring;

import io.productify.optimizer.adapters.file.TextFile;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;

/**
 * Reads secrets from a configuration key, or from the file that the same key with {@code -file}
 * names. Files are read again when they change. No message contains a part of a secret.
 */
public final class Secrets {

  private static final String FILE = "-file";
  private static final String TOKEN = "optimizer.token";

  private static final Pattern VISIBLE = Pattern.compile("[\\x21-\\x7e]+");

  private Secrets() {}

  /**
   * The source of a secret.
   *
   * @param key its configuration key
   * @param value value of the key
   * @param file file to read instead
   */
  public record Source(String key, Optional<String> value, Optional<Path> file) {

    public Source {
      value = value.filter(text -> !text.isBlank());
      if (value.isPresent() && file.isPresent()) {
        throw new IllegalArgumentException(
            "%s and %s must not both be set".formatted(key, key + FILE));
      }
    }

    boolean isSet() {
      return value.isPresent() || file.isPresent();
    }

    /**
     * Returns a value made of the secret. It is made again when the file changes.
     *
     * @param use throws an {@link IllegalArgumentException} without a part of the secret
     * @param unset value if no secret is set
     */
    <T> Supplier<T> supply(Function<String, T> use, T unset) {
      if (file.isPresent()) {
        Path path = file.get();
        return new ReloadedFiles<>(List.of(path), () -> use.apply(onlyLine(key, path)));
      }
      T made = value.map(use).orElse(unset);
      return () -> made;
    }

    @Override
    public String toString() {
      return "Source[" + key + "]";
    }
  }

  /** Returns the tokens that the service accepts, the newest first. */
  public static Supplier<List<String>> tokens(OptimizerConfig config) {
    return tokens(new Source(TOKEN, config.token(), config.tokenFile()), config.tokenPrevious());
  }

  /** Returns the tokens that may only read. */
  public static Supplier<List<String>> readTokens(OptimizerConfig config) {
    return tokens(
        new Source("optimizer.read-token", config.readToken(), config.readTokenFile()),
        Optional.empty());
  }

  /** Returns the token for requests to a service with the same configuration. */
  public static Optional<String> token(Config config) {
    Source source =
        new Source(
            TOKEN,
            config.getOptionalValue(TOKEN, String.class),
            config.getOptionalValue(TOKEN + FILE, Path.class));
    return tokens(source, Optional.empty()).get().stream().findFirst();
  }

  private static Supplier<List<String>> tokens(Source source, Optional<String> previous) {
    Supplier<List<String>> current =
        source
            .file()
            .<Supplier<List<String>>>map(
                file -> new ReloadedFiles<>(List.of(file), () -> lines(source.key(), file)))
            .orElse(() -> source.value().stream().toList());
    return () -> Stream.concat(current.get().stream(), previous.stream()).toList();
  }

  public static Supplier<Optional<String>> nomadToken(OptimizerConfig.NomadKeys keys) {
    return new Source("optimizer.nomad.token", keys.token(), keys.tokenFile())
        .supply(Secrets::sendable, Optional.empty());
  }

  private static Optional<String> sendable(String token) {
    if (!VISIBLE.matcher(token).matches()) {
      throw new IllegalArgumentException("optimizer.nomad.token must be visible ASCII");
    }
    return Optional.of(token);
  }

  private static String onlyLine(String key, Path file) {
    List<String> lines = lines(key, file);
    if (lines.size() > 1) {
      throw new IllegalArgumentException("%s%s must hold one line: %s".formatted(key, FILE, file));
    }
    return lines.get(0);
  }

  /** Returns the stripped lines of a file without blank ones. */
  private static List<String> lines(String key, Path file) {
    List<String> lines;
    try {
      lines = TextFile.read(file).lines().map(String::strip).filter(l -> !l.isEmpty()).toList();
    } catch (CharacterCodingException e) {
      throw new IllegalArgumentException(key + FILE + ": " + TextFile.NOT_UNICODE);
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "%s%s cannot be read: %s (%s)".formatted(key, FILE, file, e.getClass().getSimpleName()));
    }
    if (lines.isEmpty()) {
      throw new IllegalArgumentException("%s%s is empty: %s".formatted(key, FILE, file));
    }
    return lines;
  }
}
