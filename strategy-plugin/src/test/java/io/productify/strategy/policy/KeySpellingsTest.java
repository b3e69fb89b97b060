package io.productify.strategy.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The two spellings of a key or a time mean the same, and a mistyped key is named. */
class KeySpellingsTest {

  private static StrategyConfig check(Map<String, String> keys) throws InvalidConfigException {
    Map<String, String> all = new HashMap<>(keys);
    all.putAll(
        Map.of("load", "http:shop", "optimizer_url", "http://127.0.0.1", "optimizer_token", "t"));
    return new StrategyConfigParser(AgentConfig.NONE).parse(all);
  }

  @Test
  void bothSpellingsMeanTheSame() throws InvalidConfigException {
    StrategyConfig now =
        check(Map.of("app", "shop", "plan_interval", "1m", "sla_hard", "500", "enabled", "false"));
    StrategyConfig then =
        check(
            Map.of(
                "metric_app_name", "shop",
                "cache_size", "60",
                "override_sla_hard", "500",
                "override_enabled", "false"));
    assertThat(now.application()).isEqualTo(then.application());
    assertThat(now.planning()).isEqualTo(then.planning());
    assertThatThrownBy(() -> check(Map.of("plan_interval", "1m", "cache_size", "30")))
        .hasMessageContaining("must not be set together with cache_size");
  }

  @Test
  void zeroNeedsNoUnit() throws InvalidConfigException {
    assertThat(check(Map.of("startup_grace", "0")).follower())
        .isEqualTo(check(Map.of("startup_grace", "0s")).follower());
    assertThat(GoValue.duration("5 min")).contains(Duration.ofMinutes(5));
  }

  @Test
  void aMistypedKeyAndSecondsThatCountAsStepsAreNamed() throws InvalidConfigException {
    assertThat(check(Map.of("service_levle", "99", "startup_delay", "90")).warnings())
        .containsExactly(
            "service_levle is not a known key (did you mean service_level?)",
            "startup_delay = 90 counts steps, by default of 15 s each; for seconds write \"90s\"");
  }
}
