package io.productify.strategy;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.stub.StreamObserver;
import io.productify.strategy.goplugin.RestartMemory;
import io.productify.strategy.policy.AgentConfigParser;
import io.productify.strategy.telemetry.AgentLog;
import io.productify.strategy.wire.PluginInfoResponse;
import io.productify.strategy.wire.SetConfigRequest;
import io.productify.strategy.wire.SetConfigResponse;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A reload must not break checks that work. */
class BaseServiceTest {

  private static final Map<String, String> GOOD =
      Map.of("optimizer_url", "https://good.internal", "optimizer_token", "s3cret");
  private static final Map<String, String> CHECK = Map.of("metric_app_name", "shop");
  private static final Map<String, String> CHECK_OF_ITS_OWN =
      Map.of(
          "metric_app_name", "shop",
          "optimizer_url", "https://own.internal",
          "optimizer_token", "own");

  private static final AgentLog LOG =
      new AgentLog(new PrintStream(OutputStream.nullOutputStream()), Instant::now);

  private final StrategySetup setup = setup(Map.of());
  private final Path directory;

  BaseServiceTest(@TempDir Path directory) {
    this.directory = directory;
  }

  private static StrategySetup setup(Map<String, String> environment) {
    try {
      return new StrategySetup(
          new AgentConfigParser(environment, tls -> List.of()), Runnable::run, LOG, List::of);
    } catch (Exception e) {
      throw new IllegalArgumentException(e);
    }
  }

  /** Returns the plugin's error, if there is one. */
  private Optional<String> configure(StrategySetup setup, Map<String, String> config)
      throws Exception {
    RestartMemory memory = new RestartMemory(Files.createTempFile(directory, "memory", ""));
    BaseService service =
        new BaseService(PluginInfoResponse.getDefaultInstance(), setup::configure, memory, LOG);
    List<String> complaints = new ArrayList<>();
    service.setConfig(
        SetConfigRequest.newBuilder().putAllConfig(config).build(),
        new StreamObserver<SetConfigResponse>() {
          @Override
          public void onNext(SetConfigResponse response) {}

          @Override
          public void onError(Throwable t) {
            complaints.add(String.valueOf(t.getMessage()));
          }

          @Override
          public void onCompleted() {}
        });
    return complaints.stream().findFirst();
  }

  private URI optimizerOf(Map<String, String> check) throws Exception {
    return setup.settings().get().of(check, warnings -> {}).optimizerUrl();
  }

  private static Map<String, String> with(Map<String, String> config, String key, String value) {
    Map<String, String> changed = new TreeMap<>(config);
    changed.put(key, value);
    return changed;
  }

  @ParameterizedTest
  @CsvSource({
    "optimizer_url, '', optimizer_url is missing",
    "optimizer_url, http://other.internal, http://other.internal",
    "optimizer_url, http://other.internal:0, must be an http",
    "optimizer_token, '', optimizer_token is missing"
  })
  void keepsTheOldConfigurationWhenTheNewOneWouldEndTheServiceOfItsChecks(
      String key, String value, String mistake) throws Exception {
    assertThat(configure(setup, GOOD)).isEmpty();
    assertThat(optimizerOf(CHECK)).hasHost("good.internal");

    // No check was evaluated since the first attempt.
    for (int reload = 0; reload < 2; reload++) {
      assertThat(configure(setup, with(GOOD, key, value)))
          .hasValueSatisfying(
              words -> assertThat(words).contains("INVALID_ARGUMENT", mistake).contains(key));
    }

    assertThat(optimizerOf(CHECK)).hasHost("good.internal");
  }

  @Test
  void namesEveryServiceThatWouldEnd() throws Exception {
    assertThat(configure(setup, GOOD)).isEmpty();

    assertThat(configure(setup, Map.of()))
        .hasValueSatisfying(words ->
            assertThat(words)
                .contains("2 mistakes", "optimizer_url is missing", "optimizer_token is"));
  }

  @Test
  void takesTheFirstConfigurationWhateverTheEnvironmentOffered() throws Exception {
    StrategySetup fresh =
        setup(Map.of("OPTIMIZER_URL", "https://good.internal", "OPTIMIZER_TOKEN", "s3cret"));

    assertThat(configure(fresh, Map.of("optimizer_url", "http://other.internal"))).isEmpty();
  }

  @Test
  void leavesOutTheOptimizerWhereEachCheckNamesItsOwn() throws Exception {
    assertThat(configure(setup, GOOD)).isEmpty();
    assertThat(optimizerOf(CHECK_OF_ITS_OWN)).hasHost("own.internal");

    assertThat(configure(setup, Map.of("log_level", "info"))).isEmpty();
    assertThat(configure(setup, Map.of("log_level", "warn"))).isEmpty();

    assertThat(optimizerOf(CHECK_OF_ITS_OWN)).hasHost("own.internal");
  }

  @Test
  void takesOnlyWhatEveryCheckCanBeServedWith() throws Exception {
    assertThat(configure(setup, GOOD)).isEmpty();
    assertThat(optimizerOf(CHECK_OF_ITS_OWN)).hasHost("own.internal");
    assertThat(optimizerOf(CHECK)).hasHost("good.internal");

    assertThat(configure(setup, Map.of())).isPresent();

    // The other check is gone, or sets its own.
    assertThat(optimizerOf(CHECK_OF_ITS_OWN)).hasHost("own.internal");
    assertThat(configure(setup, Map.of())).isEmpty();
  }

  @Test
  void keepsThePermissionThatACheckOfPlainHttpNeeds() throws Exception {
    Map<String, String> plain = with(CHECK_OF_ITS_OWN, "optimizer_url", "http://own.internal");
    assertThat(configure(setup, with(GOOD, "optimizer_allow_insecure", "true"))).isEmpty();
    assertThat(optimizerOf(plain)).hasHost("own.internal");

    assertThat(configure(setup, GOOD))
        .hasValueSatisfying(words -> assertThat(words).contains("optimizer_allow_insecure"));
  }
}
