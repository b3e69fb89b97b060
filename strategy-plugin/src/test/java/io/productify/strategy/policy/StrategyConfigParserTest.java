package io.productify.strategy.policy;

import static io.productify.strategy.testing.Checks.block;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.control.Stabilizer.Side;
import io.productify.control.Stabilizer.Stabilization;
import io.productify.strategy.Await;
import io.productify.strategy.policy.StrategyConfig.CheckIdentity.Application;
import io.productify.strategy.testing.Pipes;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StrategyConfigParserTest {

  private static final String URL = "http://127.0.0.1:8085";

  private final StrategyConfigParser parser = new StrategyConfigParser(AgentConfig.NONE);

  private StrategyConfig parse(String... keysAndValues) throws InvalidConfigException {
    return parser.parse(block(URL, keysAndValues));
  }

  @Test
  void readsEveryKey() throws Exception {
    StrategyConfig config =
        parse(
            "group", "web",
            "task", "server",
            "min", "2",
            "max", "40",
            "cache_size", "60",
            "engine", "exact",
            "run_deadline", "1.5s",
            "startup_grace", "3m",
            "scale_up_tolerance_percent", "5",
            "scale_down_tolerance_percent", "10",
            "scale_up_stabilization", "30s",
            "scale_down_stabilization", "15m");

    assertThat(config.application()).isEqualTo(new Application("shop", "web", "server"));
    assertThat(config.limits().min()).isEqualTo(2);
    assertThat(config.limits().max()).isEqualTo(40);
    assertThat(config.planning().cacheSeconds()).isEqualTo(60);
    assertThat(config.planning().engine()).contains("exact");
    assertThat(config.planning().runDeadline()).isEqualTo(Duration.ofMillis(1500));
    assertThat(config.orderTiming().startupGrace()).isEqualTo(Duration.ofMinutes(3));
    assertThat(config.follower().stabilization())
        .isEqualTo(
            new Stabilization(
                new Side(5, Duration.ofSeconds(30)), new Side(10, Duration.ofMinutes(15))));
    assertThat(config.optimizeUri()).isEqualTo(URI.create(URL + "/optimize"));
    assertThat(config.token(warning -> {})).contains("s3cret-token");
  }

  @Test
  void hasDefaultsForEverythingButTheApplication() throws Exception {
    StrategyConfig config = parser.parse(Map.of("optimizer_url", URL, "metric_app_name", "shop"));

    assertThat(config.application()).isEqualTo(new Application("shop", "", ""));
    assertThat(config.limits().min()).isZero();
    assertThat(config.limits().maxOrZero()).isZero();
    assertThat(config.planning().cacheSeconds()).isEqualTo(10);
    assertThat(config.planning().engine()).isEmpty();
    assertThat(config.planning().runDeadline()).isEqualTo(Duration.ofMillis(4500));
    assertThat(config.orderTiming().startupGrace()).isEqualTo(Duration.ofMinutes(2));
    assertThat(config.follower().stabilization()).isEqualTo(Stabilization.OFF);
    assertThat(config.warnings())
        .anyMatch(warning -> warning.startsWith("min and max are not set"))
        .anyMatch(warning -> warning.startsWith("no optimizer_token"))
        .hasSize(2);
  }

  @Test
  void aLoadIsEnoughAndGivesNoWarning() throws Exception {
    StrategyConfig config =
        parser.parse(
            Map.of(
                "optimizer_url", URL,
                "optimizer_token", "s3cret-token",
                "load", "traefik:shop@nomad",
                "service_level", "99.9",
                "requests_per_second_per_replica", "250"));

    assertThat(config.application().name()).isEqualTo("shop@nomad");
    assertThat(config.warnings()).isEmpty();
    assertThat(parse("metric_app_name", "", "load", "query", "job", "cart").application().name())
        .isEqualTo("cart");
  }

  @ParameterizedTest
  @CsvSource({"load,512", "load_matchers,1024", "namespace,256", "job,256"})
  void aKeyOfTheApplicationIsOneBoundedLineAndPartOfItsIdentity(String key, int longest)
      throws Exception {
    assertThat(parse(key, "x".repeat(longest)).application())
        .isNotEqualTo(parse(key, "y").application());
    for (String wrong : List.of("x".repeat(longest + 1), "a\nb")) {
      assertThatThrownBy(() -> parse(key, wrong))
          .hasMessageContaining(key + " = ")
          .hasMessageContaining("at most " + longest + " characters");
    }
  }

  @Test
  void namesEveryMistakeAtOnceAndNeverTheToken() {
    Map<String, String> block =
        block(
            "ftp://host",
            "optimizer_token",
            "very secret",
            "min",
            "-1",
            "max",
            "many",
            "cache_size",
            "3601",
            "run_deadline",
            "5",
            "group",
            "a b",
            "override_",
            "1",
            "engine",
            "m/p");
    block.remove("metric_app_name");

    assertThatThrownBy(() -> parser.parse(block))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageStartingWith("the check's strategy block has 10 mistakes: ")
        .hasMessageContaining("optimizer_url = \"ftp://host\" must be")
        .hasMessageContaining("optimizer_token must be 1 to 4096 visible ASCII characters")
        .hasMessageContaining("min = \"-1\" must be a whole number from 0 to 100000")
        .hasMessageContaining("max = \"many\" must be")
        .hasMessageContaining("cache_size = \"3601\" must be a whole number from 1 to 3600")
        .hasMessageContaining("run_deadline = \"5\" must be a duration with its unit")
        .hasMessageContaining("group = \"a b\" must be")
        .hasMessageContaining("engine = \"m/p\" must be")
        .hasMessageContaining("override_ = \"1\" must be named")
        .hasMessageContaining("metric_app_name is missing")
        .hasMessageNotContaining("very secret");
  }

  @ParameterizedTest
  @CsvSource({
    "min,0",
    "min,10",
    "max,0",
    "max,100000",
    "max,1e+05",
    "max,1.0",
    "cache_size,1",
    "cache_size,3600",
    "cache_size,3.6e+03",
    "run_deadline,100ms",
    "run_deadline,300s",
    "run_deadline,1m",
    "startup_grace,0s",
    "startup_grace,1h",
    "scale_up_tolerance_percent,0",
    "scale_down_tolerance_percent,100",
    "scale_up_stabilization,0s",
    "scale_down_stabilization,24h",
    "group,a.b:c-d_E9",
    "task,<nil>",
    "group,''"
  })
  void takesWhatIsJustInside(String key, String value) throws Exception {
    assertThat(parse(key, value)).isNotNull();
  }

  @ParameterizedTest
  @CsvSource({
    "min,-1",
    "min,11",
    "max,100001",
    "max,1e+06",
    "max,1.5",
    "max,1e999999999",
    "max,NaN",
    "max,0x10",
    "cache_size,0",
    "cache_size,3601",
    "run_deadline,99ms",
    "run_deadline,301s",
    "run_deadline,4.5",
    "run_deadline,s",
    "run_deadline,-1s",
    "startup_grace,1h1s",
    "startup_grace,120",
    "scale_up_tolerance_percent,-1",
    "scale_down_tolerance_percent,101",
    "scale_down_tolerance_percent,2.5",
    "scale_up_stabilization,24h1s",
    "scale_down_stabilization,-1s",
    "group,a/b",
    "task,a b",
    "metric_app_name,''",
    "metric_app_name,<nil>",
    "optimizer_url,localhost:8085",
    "optimizer_url,http://",
    "optimizer_url,http://h:99999"
  })
  void refusesWhatIsJustOutside(String key, String value) {
    assertThatThrownBy(() -> parse(key, value))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContaining(key);
  }

  @Test
  void passesOverridesOnWithTheirTypes() throws Exception {
    StrategyConfig config =
        parse(
            "override_sla_hard", "1e+06",
            "override_risk", "band",
            "override_two_stream", "false",
            "override_carry_cost", "<nil>");

    assertThat(config.planning().overrides())
        .isEqualTo(
            Map.of("sla_hard", new BigDecimal("1e+06"), "risk", "band", "two_stream", false));
  }

  @Test
  void readsTheServiceLevelAndTheCapacityAlsoWithoutThePrefix() throws Exception {
    StrategyConfig config =
        parse(
            "service_level", "99.9",
            "service_level_window_days", "14",
            "requests_per_second_per_replica", "100",
            "override_risk", "band");

    assertThat(config.planning().overrides())
        .isEqualTo(
            Map.of(
                "service_level", new BigDecimal("99.9"),
                "service_level_window_days", new BigDecimal("14"),
                "requests_per_second_per_replica", new BigDecimal("100"),
                "risk", "band"));
    assertThat(config.warnings()).isEmpty();
  }

  @Test
  void refusesAnOverrideThatIsSetUnderBothItsNames() {
    assertThatThrownBy(() -> parse("service_level", "99.9", "override_service_level", "99"))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContaining("service_level = \"99.9\" must not be set together with")
        .hasMessageContaining("override_service_level");
  }

  @Test
  void warnsOfUnknownKeys() throws Exception {
    assertThat(parser.parse(block(URL, "cachesize", "5")).warnings())
        .containsExactly("cachesize is not a known key (did you mean cache_size?)");
  }

  private static AgentConfig agent(Map<String, String> block) throws InvalidConfigException {
    return new AgentConfigParser(Map.of(), tls -> List.of()).parse(block);
  }

  @Test
  void fallsBackToTheAgentsOptimizer() throws Exception {
    AgentConfig agent =
        agent(
            Map.of(
                "optimizer_url", "https://optimizer.internal", "optimizer_token", "agent-token"));

    StrategyConfig config =
        new StrategyConfigParser(agent).parse(Map.of("metric_app_name", "shop"));

    assertThat(config.optimizeUri()).isEqualTo(URI.create("https://optimizer.internal/optimize"));
    assertThat(config.token(warning -> {})).contains("agent-token");
  }

  @Test
  void saysWhereAMissingOptimizerCanBeNamed() {
    assertThatThrownBy(() -> parser.parse(Map.of("metric_app_name", "shop")))
        .hasMessageContaining("optimizer_url is missing")
        .hasMessageContaining("OPTIMIZER_URL");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"http://10.0.0.5:8085", "http://optimizer.internal", "http://127.evil.com"})
  void refusesToSendATokenUnencryptedToAnotherMachine(String url) throws Exception {
    assertThatThrownBy(() -> parser.parse(block(url)))
        .hasMessageContaining("would send the token unencrypted")
        .hasMessageContaining("optimizer_allow_insecure");

    AgentConfig allowing = agent(Map.of("optimizer_allow_insecure", "true"));
    assertThat(new StrategyConfigParser(allowing).parse(block(url))).isNotNull();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"http://localhost:1", "http://127.0.0.1", "http://[::1]:8085", "https://10.0.0.5"})
  void sendsATokenOverLoopbackOrEncrypted(String url) throws Exception {
    assertThat(parser.parse(block(url))).isNotNull();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "https://other.internal",
        "https://own.internal:8443",
        "https://own.internal/other",
        "http://127.0.0.1"
      })
  void theAgentsTokenGoesOnlyToItsOwnAddress(String url) throws Exception {
    StrategyConfigParser withToken =
        new StrategyConfigParser(
            agent(
                Map.of(
                    "optimizer_url", "https://own.internal", "optimizer_token", "of-the-agent")));
    Map<String, String> own =
        Map.of("metric_app_name", "shop", "optimizer_url", "https://own.internal/");

    assertThat(withToken.parse(own).credential()).isPresent();
    assertThatThrownBy(
            () -> withToken.parse(Map.of("metric_app_name", "shop", "optimizer_url", url)))
        .hasMessageContaining("differs from the agent's");
    assertThat(
            withToken
                .parse(
                    Map.of("metric_app_name", "shop", "optimizer_url", url, "optimizer_token", "t"))
                .credential())
        .isPresent();
  }

  @Test
  void doesNotShowAnAddressThatHoldsAPassword() {
    assertThatThrownBy(() -> parser.parse(block("http://user:hunter2@127.0.0.1")))
        .hasMessageContaining("optimizer_url")
        .hasMessageNotContaining("hunter2");
  }

  @Test
  void readsTheTokenFromAFileAnewForEveryRequest(@TempDir Path directory) throws Exception {
    Path file = Files.writeString(directory.resolve("token"), "first\n");
    Map<String, String> block = block(URL, "optimizer_token_file", file.toString());
    block.remove("optimizer_token");

    StrategyConfig config = parser.parse(block);

    assertThat(config.token(warning -> {})).contains("first");
    Files.writeString(file, "second\n");
    assertThat(config.token(warning -> {})).contains("second");
  }

  @Test
  void keepsTheTokenOfAFileThatHasBecomeUselessAndWarnsOnceEachTime(@TempDir Path directory)
      throws Exception {
    Path file = Files.writeString(directory.resolve("token"), "first\n");
    StrategyConfig config = parser.parse(blockWithTokenIn(file));
    List<String> warnings = new ArrayList<>();

    for (String useless : List.of("", "two words", "t".repeat(4_097))) {
      Files.writeString(file, useless);
      assertThat(config.token(warnings::add)).contains("first");
    }
    Files.delete(file);
    assertThat(config.token(warnings::add)).contains("first");
    Pipes.create(file);
    assertThat(config.token(warnings::add)).contains("first");
    assertThat(warnings)
        .containsExactly(
            "the previous token stays in use: optimizer_token_file = \""
                + file
                + "\" must be the absolute path of a readable file of at most 4096 bytes that holds"
                + " the token alone");

    Files.delete(file);
    Files.writeString(file, "second");
    assertThat(config.token(warnings::add)).contains("second");
    Files.delete(file);
    assertThat(config.token(warnings::add)).contains("second");
    assertThat(warnings).hasSize(2).noneMatch(words -> words.contains("second"));
  }

  @Test
  void showsNoTokenWhereACredentialIsPrinted(@TempDir Path directory) throws Exception {
    Path file = Files.writeString(directory.resolve("token"), "hidden");

    assertThat(parser.parse(blockWithTokenIn(file)).toString()).doesNotContain("hidden");
    assertThat(parser.parse(block(URL)).toString()).doesNotContain("s3cret");
  }

  @Test
  void refusesATokenFileThatCannotBeRead() {
    Map<String, String> block = block(URL, "optimizer_token_file", "/nowhere/token");
    block.remove("optimizer_token");

    assertThatThrownBy(() -> parser.parse(block))
        .hasMessageContaining(
            "optimizer_token_file = \"/nowhere/token\" must be the absolute path");
  }

  @Test
  @Timeout(value = Await.LIMIT_SECONDS, threadMode = ThreadMode.SEPARATE_THREAD)
  void refusesATokenFileThatNeverEndsOrIsNoFile(@TempDir Path directory) throws Exception {
    Path pipe = Pipes.create(directory.resolve("pipe"));

    for (Path file : List.of(pipe, directory, Path.of("/dev/zero"))) {
      assertThatThrownBy(() -> parser.parse(blockWithTokenIn(file)))
          .isInstanceOf(InvalidConfigException.class)
          .hasMessageContaining(
              "optimizer_token_file = \"" + file + "\" must be the absolute path");
    }
  }

  @Test
  void takesATokenFileOf4096BytesAndNotOneMore(@TempDir Path directory) throws Exception {
    Path file = Files.writeString(directory.resolve("token"), "t" + " ".repeat(4_095));
    Map<String, String> block = blockWithTokenIn(file);

    StrategyConfig config = parser.parse(block);
    assertThat(config.token(warning -> {})).contains("t");

    Files.writeString(file, "t" + " ".repeat(4_096));
    assertThatThrownBy(() -> parser.parse(block))
        .hasMessageContaining("optimizer_token_file = ")
        .hasMessageContaining("at most 4096 bytes");
  }

  private static Map<String, String> blockWithTokenIn(Path file) {
    Map<String, String> block = block(URL, "optimizer_token_file", file.toString());
    block.remove("optimizer_token");
    return block;
  }

  @Test
  void refusesATokenAndATokenFileTogether() {
    assertThatThrownBy(() -> parse("optimizer_token_file", "/etc/hostname"))
        .hasMessageContaining("both set")
        .hasMessageNotContaining("s3cret-token");
  }

  @Test
  void neverShowsTheTokenAsText() throws Exception {
    assertThat(parse().toString()).doesNotContain("s3cret-token");
  }
}
