package io.productify.strategy.policy;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostNamesTest {

  @ParameterizedTest
  @CsvSource({
    "http://productify_optimizer:8085/prefix, true",
    "http://productify_optimizer, true",
    "https://productify_optimizer, false",
    "http://user@productify_optimizer, false",
    "http://productify_optimizer:65536, false"
  })
  void aNameWithAnUnderscoreIsAHostWithoutTls(String url, boolean accepted) {
    assertThat(OptimizerKeys.parseUrl(url).isPresent()).isEqualTo(accepted);
  }
}
