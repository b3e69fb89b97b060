package io.productify.optimizer.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.source.NamedLoad;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApplicationNameTest {
  private static final List<ScalingTarget> KNOWN =
      List.of(
          target("", "web@nomad", "web@nomad~1", "front"),
          target("", "api@nomad", "api@nomad~2", ""),
          target("", "api@docker", "api@docker~3", ""),
          target("prod", "shop", "shop~4", ""),
          target("test", "shop", "shop~5", ""),
          target("prod", "shop@nomad", "shop@nomad~6", ""));

  private static ScalingTarget target(String group, String name, String key, String job) {
    return new ScalingTarget(
        group,
        key,
        "",
        new Identity(name, "", job, Optional.of(new NamedLoad("traefik", name)), List.of()));
  }

  private static ApplicationName name(String typed) {
    return ApplicationName.of(Optional.empty(), typed);
  }

  @ParameterizedTest
  @CsvSource({
    "web, web@nomad~1",
    "web@nomad, web@nomad~1",
    "web@nomad~1, web@nomad~1",
    "front, web@nomad~1",
    "traefik:web@nomad, web@nomad~1",
    "-/web, web@nomad~1",
    "web/web, web@nomad~1",
    "api, api@nomad~2 api@docker~3",
    "shop, shop~4 shop~5",
    "prod/shop, shop~4",
    "-/shop, ''",
    "we, ''",
    "'', ''"
  })
  void findsTheBestMatches(String typed, String keys) {
    assertThat(
            String.join(
                " ",
                name(typed).among(KNOWN, one -> one).stream().map(ScalingTarget::app).toList()))
        .isEqualTo(keys);
  }

  @Test
  void aMistakeListsTheCandidatesAsTheyCanBeTyped() {
    assertThat(name("api").mistake(KNOWN))
        .isEqualTo(
            "several applications are called api, so choose one: -/api@docker~3, -/api@nomad~2");
    assertThat(name("wbe").mistake(KNOWN.subList(0, 1)))
        .isEqualTo("no application is called wbe; known are: -/web@nomad~1");
  }
}
