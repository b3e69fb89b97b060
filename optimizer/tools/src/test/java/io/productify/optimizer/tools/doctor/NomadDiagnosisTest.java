package io.productify.optimizer.tools.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.productify.optimizer.adapters.http.Connection;
import io.productify.optimizer.adapters.nomad.NomadAccess;
import io.productify.optimizer.adapters.nomad.NomadPolicies;
import io.productify.optimizer.adapters.prometheus.ScrapedSetup;
import io.productify.optimizer.tools.doctor.Finding.State;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The faults that a real Nomad does not produce; {@code SecuredNomadTest} has the rest. */
class NomadDiagnosisTest {

  /** By path and namespace. Any other request gets the status 500. */
  private final Map<String, String> answers =
      new ConcurrentHashMap<>(Map.of("/v1/namespaces?namespace=*", "[{'Name': 'prod'}]"));

  private final Map<String, String> errors = new ConcurrentHashMap<>();
  private final List<String> asked = new CopyOnWriteArrayList<>();

  /** Lists a policy for each job. Those whose name begins with "lost" cannot be read. */
  private void jobs(String... names) {
    String target = "'Target': {'Job': '%1$s', 'Group': 'web'}";
    answers.put(
        "/v1/scaling/policies?namespace=prod",
        Stream.of(names)
            .map(("{'ID': '%1$s', " + target + "}")::formatted)
            .collect(Collectors.joining(",", "[", "]")));
    Stream.of(names)
        .filter(name -> !name.startsWith("lost"))
        .forEach(name ->
            answers.put(
                "/v1/scaling/policy/" + name + "?namespace=prod",
                ("{'Enabled': true, 'Min': 2, 'Max': 20, "
                        + target
                        + ", 'Policy': {'check': [{'load': [{'strategy': [{'any': [{'load': 'http:%1$s', 'max': 9}]}]}]}]}}")
                    .formatted(name)));
  }

  private List<String> findings(String... scrapedNamespaces) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            String path = exchange.getRequestURI().toString();
            asked.add(path);
            exchange.sendResponseHeaders(answers.containsKey(path) ? 200 : 500, 0);
            exchange
                .getResponseBody()
                .write(
                    answers
                        .getOrDefault(path, "")
                        .replace('\'', '"')
                        .getBytes(StandardCharsets.UTF_8));
          }
        });
    server.start();
    NomadAccess access =
        new NomadAccess(
            "http://127.0.0.1:" + server.getAddress().getPort(),
            Optional::empty,
            Connection.trusting(Optional.empty()),
            false);
    try (NomadPolicies nomad = new NomadPolicies(access, Optional.empty())) {
      return new NomadDiagnosis(
              nomad,
              new ScrapedSetup(Set.of(scrapedNamespaces), false, Set.of(), errors),
              target -> new Finding(State.OK, "", "5 requests/s"))
          .findings(Optional.empty()).stream()
              .map(finding -> finding.subject() + " " + finding.text())
              .toList();
    } finally {
      server.stop(0);
    }
  }

  @Test
  void anUnreadablePolicyHidesNoOther() throws IOException {
    jobs("api", "lost1", "lost2", "shop", "lost3", "web");

    assertThat(findings())
        .contains(
            "namespace prod checks that name productify-scaler: 3",
            "namespace prod policies that are not checked: 3, such as that of lost1/web; status 500")
        .anyMatch(line -> line.startsWith("prod/api/web http:api: 5 requests/s"))
        .anyMatch(line -> line.startsWith("prod/web/web http:web: 5 requests/s"));
  }

  @Test
  void aRefusalIsTheOnlyFindingOfItsJobAndEachHasItsLimits() throws IOException {
    jobs("api", "shop");
    errors.put("prod/shop/web", "the policy of prod/shop/web is refused: a typo");

    assertThat(findings())
        .contains("prod/shop/web the policy of prod/shop/web is refused: a typo; 2 to 9 replicas")
        .anyMatch(
            line -> line.startsWith("prod/api/web http:api") && line.endsWith("; 2 to 9 replicas"));
  }

  @Test
  void anUnreadableNamespaceHidesNoOther() throws IOException {
    jobs("shop");

    assertThat(findings("edge"))
        .contains("namespace edge is not checked; status 500")
        .anyMatch(line -> line.startsWith("prod/shop/web http:shop: 5 requests/s"));
  }

  @Test
  void aNomadThatKeepsFailingIsNotAskedForEachPolicy() throws IOException {
    jobs("shop", "lost1", "lost2", "lost3", "lost4", "lost5");

    assertThat(findings())
        .anyMatch(line -> line.contains("not checked: 5,"))
        .anyMatch(line -> line.startsWith("prod/shop/web"));
    assertThat(asked).filteredOn(path -> path.contains("/lost")).hasSize(3);
  }
}
