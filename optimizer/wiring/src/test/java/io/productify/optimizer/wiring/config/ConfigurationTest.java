package io.productify.optimizer.wiring.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigurationTest {

  @TempDir private Path directory;

  private static SmallRyeConfig config(ConfigSource... sources) {
    return new SmallRyeConfigBuilder()
        .addDefaultInterceptors()
        .withCustomizers(new Configuration())
        .withSources(sources)
        .withMapping(OptimizerConfig.class)
        .build();
  }

  private static ConfigSource environment(Map<String, String> variables) {
    return new EnvConfigSource(variables, 300);
  }

  private static OptimizerConfig read(Map<String, String> variables) {
    return config(environment(variables)).getConfigMapping(OptimizerConfig.class);
  }

  @ParameterizedTest
  @CsvSource({
    "OPTIMIZER_MOD, OPTIMIZER_MODE",
    "OPTIMISER_MODE, OPTIMIZER_MODE",
    "OPTIMIZER_SERVICELEVEL, OPTIMIZER_SERVICE_LEVEL",
    "OPTIMIZER_PLAN_SERVICE_LEVEL, OPTIMIZER_SERVICE_LEVEL",
    "OPTIMIZER_PLAN_STARTUP_DEALY, OPTIMIZER_PLAN_STARTUP_DELAY",
    "OPTIMIZER_TIME_ZONE, OPTIMIZER_TIMEZONE",
    "OPTIMIZER_TLS_KEY, OPTIMIZER_TLS_KEY_FILE",
    "OPTIMIZER_SERIES_TOTAL_REQUEST, OPTIMIZER_SERIES_TOTAL_REQUESTS",
    "OPTIMIZER_PORT, QUARKUS_HTTP_PORT",
    "optimizer.service_level, optimizer.service-level",
    "OPTIMIZER_MODE, optimizer.mode"
  })
  void anUnknownNameGetsAWarningWithTheNearestOne(String typed, String nearest) {
    Map<String, String> setting = Map.of(typed, "hush");
    ConfigSource source =
        nearest.contains(".")
            ? new PropertiesConfigSource(setting, "file", 260)
            : environment(setting);
    assertThat(Configuration.warnings(config(source)))
        .containsExactly(
            "%s is unknown and has no effect (did you mean %s?)".formatted(typed, nearest));
  }

  @Test
  void noKeyGetsAWarningInAFileOrInTheEnvironment() {
    Map<String, String> keys =
        ConfigKeys.all().stream()
            .collect(Collectors.toMap(key -> key.replace("<name>", "shop"), key -> "1"));
    Map<String, String> variables =
        keys.keySet().stream().collect(Collectors.toMap(ConfigKeys::variable, key -> "1"));
    variables.putAll(Map.of("OPTIMIZER_JAVA_OPTS", "-Xmx1g", "OPTIMIZE", "2", "PATH", "/bin"));
    assertThat(
            UnknownKeys.of(
                config(new PropertiesConfigSource(keys, "file", 260), environment(variables))))
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"pa$$word", "a\\$b$", "a${b", "a${b}c", "$HOME"})
  void aSecretIsTakenAsTyped(String secret) {
    OptimizerConfig config =
        read(
            Map.of(
                "OPTIMIZER_TOKEN", secret,
                "OPTIMIZER_DECISIONS_PASSWORD", secret,
                "OPTIMIZER_PROMETHEUS_PASSWORD", "${FROM_VAULT}",
                "FROM_VAULT", secret,
                "NOMAD_TOKEN", secret));
    assertThat(config.token()).contains(secret);
    assertThat(config.decisions().password()).contains(secret);
    assertThat(config.prometheusPassword()).contains(secret);
    assertThat(config.nomad().token()).contains(secret);
  }

  @Test
  void aReferenceToNothingIsNoToken() {
    assertThat(read(Map.of("OPTIMIZER_TOKEN", "${FROM_VAULT}")).token()).isEmpty();
  }

  @Test
  void aTimeTakesADurationAndAFlagItsUsualWords() {
    OptimizerConfig config =
        read(
            Map.of(
                "OPTIMIZER_REQUEST_TIMEOUT_MS", "2.5s",
                "OPTIMIZER_TRAINING_WINDOW_MINUTES", "2h",
                "OPTIMIZER_DECISIONS_RETENTION_DAYS", "2w",
                "OPTIMIZER_DEFAULT_RESPONSE_TIME_SECONDS", "250ms",
                "OPTIMIZER_HOSTS_COOLDOWN_SECONDS", "90 ",
                "OPTIMIZER_SURGE_GUARD", "Off"));
    assertThat(config.requestTimeoutMs()).isEqualTo(2500);
    assertThat(config.trainingWindowMinutes()).isEqualTo(120);
    assertThat(config.decisions().retentionDays()).isEqualTo(14);
    assertThat(config.defaultResponseTimeSeconds()).isEqualTo(0.25);
    assertThat(config.hosts().cooldownSeconds()).isEqualTo(90);
    assertThat(config.surgeGuard()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "OPTIMIZER_SURGE_GUARD, ture, 'optimizer.surge-guard must be true or false, was ture'",
    "OPTIMIZER_HISTORY_DAYS, 36h, optimizer.history-days must be a whole number of days"
  })
  void aWrongValueIsRefusedWithItsKey(String variable, String value, String message) {
    assertThatThrownBy(() -> read(Map.of(variable, value))).hasMessageContaining(message);
  }

  private void write(String name, String text, String charset) throws IOException {
    Files.createDirectories(directory.resolve("config"));
    Files.writeString(directory.resolve(name), text, Charset.forName(charset));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE"})
  void aByteOrderMarkLosesNoSetting(String charset) throws IOException {
    write("config/application.properties", "\uFEFFoptimizer.mode=observe\r\n", charset);
    write(".env", "\uFEFFOPTIMIZER_ENGINE=exact\r\n", charset);
    OptimizerConfig config =
        config(new ConfigFiles(directory).decoded().toArray(ConfigSource[]::new))
            .getConfigMapping(OptimizerConfig.class);
    assertThat(config.mode()).isEqualTo("observe");
    assertThat(config.engine()).isEqualTo("exact");
  }

  @Test
  void theEncodingOfAPasswordIsNotGuessed() throws IOException {
    write(".env", "\uFEFFOPTIMIZER_TOKEN=sch\u00f6n\n", "UTF-8");
    assertThat(new ConfigFiles(directory).decoded().get(0).getValue("OPTIMIZER_TOKEN"))
        .isEqualTo("sch\u00f6n");

    write(".env", "OPTIMIZER_TOKEN=sch\u00f6n\n", "windows-1252");
    assertThatThrownBy(new ConfigFiles(directory)::decoded)
        .hasMessage(".env: it is not UTF-8: save it in that encoding");
  }

  @Test
  void oldLineEndsLoseNoSetting() throws IOException {
    write(
        "config/application.properties", "optimizer.engine=exact\roptimizer.mode=observe", "UTF-8");
    assertThat(new ConfigFiles(directory).decoded().get(0).getValue("optimizer.mode"))
        .isEqualTo("observe");
  }

  @Test
  void aKeyThatIsThereTwiceIsNamed() throws IOException {
    write("config/application.properties", "optimizer.mode=observe\noptimizer.mode=serve", "UTF-8");
    write("config/application.yaml", "optimizer: {mode: observe}\noptimizer: {}", "UTF-8");
    assertThat(new ConfigFiles(directory).duplicates())
        .containsExactly(
            "config/application.properties has optimizer.mode twice; the last one counts",
            "config/application.yaml repeats a key in line 2; the last one counts");
  }
}
