package io.productify.swarm.docker;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class EngineApiTest {

  @Test
  void aCallThatIsNeverAnsweredEndsAtItsLimit() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Docker docker =
          new EngineApi("tcp://127.0.0.1:" + silent.getLocalPort(), Duration.ofSeconds(1));

      assertThatThrownBy(docker::cluster)
          .isInstanceOf(DockerFailure.class)
          .hasMessageEndingWith("does not respond within 1 s");
    }
  }
}
