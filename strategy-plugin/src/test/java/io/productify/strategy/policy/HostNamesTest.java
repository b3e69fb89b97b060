package io.productify.strategy.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.URI;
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

  @ParameterizedTest
  @CsvSource({"127.0.0.1, 127.0.0.1", "::1, [0:0:0:0:0:0:0:1]"})
  void theRequestGoesToItsAddress(String address, String host) throws Exception {
    URI url =
        HostNames.at(URI.create("http://a_b:8085/a_b"), "a_b", InetAddress.getByName(address));
    assertThat(url).hasHost(host).hasPort(8085).hasPath("/a_b");
  }
}
