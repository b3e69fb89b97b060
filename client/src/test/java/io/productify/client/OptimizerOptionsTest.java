package io.productify.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** No test here opens a connection. */
class OptimizerOptionsTest {

  private final List<String> lines = new ArrayList<>();

  private void client(String options) {
    CommandLine.populateCommand(new OptimizerOptions(), options.split(" ", -1))
        .client(new Log(lines::add));
  }

  @ParameterizedTest
  @CsvSource({
    "--optimizer=http://optimizer.test:8080, 1",
    "--optimizer=http://stack_optimizer:8080, 1",
    "--optimizer=http://optimizer.test:8080 --optimizer-allow-insecure, 0",
    "--optimizer=https://optimizer.test:8080, 0",
    "--optimizer=http://127.0.0.1:8080, 0"
  })
  void aTokenOverPlainHttpToAnotherMachineGetsAWarning(String options, int warnings) {
    client(options);

    assertThat(lines)
        .hasSize(warnings)
        .allMatch(line -> line.contains("--optimizer-allow-insecure"));
  }

  @ParameterizedTest
  @CsvSource({
    "--optimizer=https://a.test --optimizer-ca-file=/none, --optimizer-ca-file = \"/none\" must hold",
    "--optimizer=https://a.test --optimizer-client-cert=/none, must be set together",
    "--optimizer=http://a.test --optimizer-ca-file=/none, no effect over http",
    "--optimizer=https://stack_optimizer, without an underscore"
  })
  void aMistakeStopsTheStart(String options, String message) {
    assertThatThrownBy(() -> client(options))
        .isInstanceOf(Failure.class)
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource({"https://user:SECRET@a.test", "https://a.test/?token=SECRET", "user:SECRET@a.test"})
  void aRefusedAddressIsNotRepeated(String address) {
    assertThatThrownBy(() -> client("--optimizer=" + address))
        .hasMessageStartingWith("--optimizer must")
        .hasMessageNotContaining("SECRET");
  }

  @ParameterizedTest
  @CsvSource({"127.0.0.1, 127.0.0.1", "::1, [0:0:0:0:0:0:0:1]"})
  void aNameWithAnUnderscoreIsReplacedByItsAddress(String address, String host) throws Exception {
    URI url =
        HostNames.at(URI.create("http://a_b:8085/a_b"), "a_b", InetAddress.getByName(address));
    assertThat(url).hasHost(host).hasPort(8085).hasPath("/a_b");
  }

  @Test
  void aCallHasTheGivenTimeLimit() {
    OptimizerOptions patient =
        CommandLine.populateCommand(new OptimizerOptions(), "--optimizer-timeout=1m");
    OptimizerOptions none =
        CommandLine.populateCommand(new OptimizerOptions(), "--optimizer-timeout=0");

    assertThat(patient.timeouts().call()).hasMinutes(1);
    assertThatThrownBy(none::timeouts).hasMessage("--optimizer-timeout must be at least 1s, was 0");
  }
}
