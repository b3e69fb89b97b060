package io.productify.swarm.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.productify.client.Http;
import io.productify.client.Log;
import io.productify.swarm.pools.Machines;
import io.productify.swarm.watch.WatchLoop;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The hooks of a daemon that cannot reach Docker. */
class HooksTest {

  private static final Duration LIMIT = Duration.ofMinutes(5);

  @ParameterizedTest
  @CsvSource({
    "hush, /hooks/pre-terminate, {node_name:a}, secret",
    "hush, /scale-in-request?secret=wrong, {current:alarm}, secret",
    "'', /hooks/pre-terminate?secret=, {node_name:a}, secret",
    "hush, /hooks/pre-terminate?secret=hush, [[, node_name",
    "hush, /hooks/pre-terminate?secret=hush, {node_name:a}, Docker",
    "hush, /scale-in-request?secret=hush, {current:ok}, Aodh",
    "hush, /scale-in-request?secret=hush&pool=a%0Aforged, {current:alarm}, pools file"
  })
  void anythingUnclearIsANoWithItsReasonInOneLineOfTheLog(
      String secret, String path, String body, String reason) throws IOException {
    List<String> lines = new CopyOnWriteArrayList<>();
    Log log = new Log(lines::add);
    Settings settings = new Settings();
    settings.host = "unix:///nowhere";
    WatchLoop.Setup setup = settings.setup(LIMIT, log);
    HttpServer server =
        new Hooks(
                new WatchLoop(setup, log),
                new Machines(
                    Map.of(), setup.docker(), setup.optimizer(), settings.mover(setup, log), log),
                settings,
                secret)
            .listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), LIMIT);
    try {
      Http.Answer answer =
          Http.post(
              URI.create("http://127.0.0.1:" + server.getAddress().getPort() + path), body, LIMIT);

      assertThat(answer.status()).isEqualTo(200);
      assertThat(answer.body().toString()).contains("\"approved\":false", "reject", reason);
      assertThat(lines).singleElement().asString().contains(reason).doesNotContain("\n", "hush");
    } finally {
      server.stop(0);
    }
  }
}
