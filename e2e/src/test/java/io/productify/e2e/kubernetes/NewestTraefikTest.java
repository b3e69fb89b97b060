package io.productify.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.client.Json;
import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.PrometheusServer;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.process.FreePorts;
import io.productify.e2e.process.Unchecked;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The newest Traefik, without router labels, names the routes of a real API server. */
@Tag("kubernetes")
@Tag("nightly")
class NewestTraefikTest {

  private static final String TOKEN = "traefik";

  /** Each kind of route leads to the Service of its own name. */
  private static final List<String> KINDS = List.of("Ingress", "HTTPRoute", "IngressRoute");

  /** An endpoint may have a loopback address only as a name. */
  private static final String SERVICE =
      """
      apiVersion: v1
      kind: Service
      metadata: {name: to-%1$s}
      spec: {ports: [{name: web, port: 8000}]}
      ---
      apiVersion: discovery.k8s.io/v1
      kind: EndpointSlice
      metadata: {name: to-%1$s, labels: {kubernetes.io/service-name: to-%1$s}}
      addressType: FQDN
      ports: [{name: web, port: %2$d}]
      endpoints: [{addresses: [127.0.0.1], conditions: {ready: true, serving: true}}]
      """;

  private static final String ROUTES =
      """
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: front}
      spec:
        rules: [{http: {paths: [{path: /ingress, pathType: Exact, backend: {service: {name: to-ingress, port: {number: 8000}}}}]}}]
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: GatewayClass
      metadata: {name: traefik}
      spec: {controllerName: traefik.io/gateway-controller}
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: edge}
      spec: {gatewayClassName: traefik, listeners: [{name: web, protocol: HTTP, port: %d}]}
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: front}
      spec:
        parentRefs: [{name: edge}]
        rules: [{matches: [{path: {value: /httproute}}], backendRefs: [{name: to-httproute, port: 8000}]}]
      ---
      apiVersion: traefik.io/v1alpha1
      kind: IngressRoute
      metadata: {name: front}
      spec:
        routes: [{kind: Rule, match: 'Path(`/ingressroute`)', services: [{name: to-ingressroute, port: 8000}]}]
      """;

  private static final String WORKLOAD =
      """
      {"name": "shop", "links": {
        "services": [{"name": "to-%s", "ports": ["8000", "web"]}],
        "routes": [{"kind": "%s", "namespace": "default", "name": "front", "rules": [0], "whole": true}]}}
      """;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theLoadBehindEachKindOfRouteIsFound(boolean safeNaming) throws Exception {
    try (Scene scene = new Scene(Parts.fromSystemProperties(), "newest-traefik-" + safeNaming)) {
      int web = FreePorts.next();
      int metrics = FreePorts.next();
      ControlPlane plane = new ControlPlane(scene);
      addRoutes(plane, web, metrics);
      startTraefik(plane, web, metrics, safeNaming);
      PrometheusServer prometheus = PrometheusServer.start(scene, "prometheus", metrics);
      Await.until(
          "requests on each route",
          () -> {
            KINDS.forEach(
                kind -> Http.answers("http://127.0.0.1:%d/%s".formatted(web, lower(kind))));
            return hasRates(prometheus);
          });
      OptimizerService optimizer = OptimizerService.reading(scene, TOKEN, prometheus, Map.of());

      List<String> loads = new ArrayList<>();
      for (String kind : KINDS) {
        String workload = WORKLOAD.formatted(lower(kind), kind);
        loads.add(
            Json.parse(Http.postJson(optimizer.address() + "/loads/match", TOKEN, workload).body())
                .text("load"));
      }

      assertThat(loads.get(0)).isEqualTo("traefik:default-to-ingress-8000@kubernetes");
      assertThat(loads.get(1))
          .matches("traefik:httproute-.*-svc-default-to-httproute-0@kubernetesgateway");
      assertThat(loads.get(2))
          .matches(
              safeNaming
                  ? "traefik:default_front_0_lb@kubernetescrd"
                  : "traefik:default-front-\\p{XDigit}+@kubernetescrd");
    }
  }

  private static String lower(String kind) {
    return kind.toLowerCase(Locale.ROOT);
  }

  private static void addRoutes(ControlPlane plane, int web, int backend) {
    Parts parts = plane.scene.parts();
    for (String definitions :
        List.of("gateway-crds", "newest-traefik/kubernetes-crd-definition-v1.yml")) {
      plane.run("kubectl", "apply --server-side -f " + parts.installed(definitions)).orThrow();
    }
    plane.run("kubectl", "wait --for=condition=Established --timeout=5m crd --all").orThrow();
    KINDS.forEach(kind -> plane.apply(SERVICE.formatted(lower(kind), backend)).orThrow());
    plane.apply(ROUTES.formatted(web)).orThrow();
  }

  /** Its own port for metrics is also the backend, which answers these paths with 404. */
  private static void startTraefik(ControlPlane plane, int web, int metrics, boolean safeNaming) {
    plane.scene.start(
        "traefik",
        List.of(
            plane.scene.parts().installed("newest-traefik/traefik").toString(),
            "--global.checkNewVersion=false",
            "--global.sendAnonymousUsage=false",
            "--entryPoints.web.address=127.0.0.1:" + web,
            "--entryPoints.web.asDefault=true",
            "--entryPoints.traefik.address=127.0.0.1:" + metrics,
            "--metrics.prometheus=true",
            "--providers.kubernetesIngress=true",
            "--providers.kubernetesGateway=true",
            "--providers.kubernetesCRD.safeNaming=" + safeNaming),
        Map.of("KUBECONFIG", plane.kubeconfig.toString()));
  }

  private static boolean hasRates(PrometheusServer prometheus) {
    String query =
        "count(sum by (service) (rate(traefik_service_requests_total[1m] offset 30s)) > 0) == 3";
    return Unchecked.io(() ->
            Http.get(
                prometheus.address()
                    + "/api/v1/query?query="
                    + URLEncoder.encode(query, StandardCharsets.UTF_8)))
        .contains("\"value\"");
  }
}
