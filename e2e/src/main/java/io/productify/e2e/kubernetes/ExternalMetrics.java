package io.productify.e2e.kubernetes;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.productify.client.Tls;
import io.productify.client.TlsFiles;
import io.productify.e2e.process.Await;
import io.productify.e2e.process.LocalServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/** The external metrics API of a cluster, from which real HPAs read the load of their workloads. */
public final class ExternalMetrics {

  private static final String API = "external.metrics.k8s.io/v1beta1";
  private static final String DISCOVERY =
      """
      {"kind": "APIResourceList", "apiVersion": "v1", "groupVersion": "%s", "resources": []}
      """;
  private static final String VALUE =
      """
      {"kind": "ExternalMetricValueList", "apiVersion": "%s", "items": [{"metricName": "%s", "value": "%sm"}]}
      """;

  private ExternalMetrics() {}

  /**
   * Registers a server that ends with the scene.
   *
   * @param metric returns the value of a metric by its name
   */
  public static void serve(ControlPlane plane, ToDoubleFunction<String> metric) throws IOException {
    HttpsServer server =
        HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    // Nothing checks the certificate, so that of the API server will do.
    Tls.Client own =
        new Tls.Client(
            plane.scene.path("tls/apiserver.crt"), plane.scene.path("tls/apiserver.key"));
    server.setHttpsConfigurator(
        new HttpsConfigurator(
            TlsFiles.context(new Tls(Optional.empty(), Optional.of(own))).orElseThrow()));
    server.createContext("/apis/" + API, exchange -> answer(exchange, metric));
    server.start();
    plane.scene.own(() -> server.stop(0));
    plane
        .apply(
            """
            apiVersion: v1
            kind: Service
            metadata: {name: metrics}
            spec: {type: ExternalName, externalName: 127.0.0.1}
            ---
            apiVersion: apiregistration.k8s.io/v1
            kind: APIService
            metadata: {name: v1beta1.external.metrics.k8s.io}
            spec: {group: external.metrics.k8s.io, version: v1beta1, groupPriorityMinimum: 100, versionPriority: 100,
              insecureSkipTLSVerify: true, service: {namespace: default, name: metrics, port: %s}}
            """
                .formatted(server.getAddress().getPort()))
        .orThrow();
    Await.until("the external metrics", () -> plane.api.has("/apis/" + API));
  }

  private static void answer(HttpExchange exchange, ToDoubleFunction<String> metric)
      throws IOException {
    String path = exchange.getRequestURI().getPath();
    String name = path.substring(path.lastIndexOf('/') + 1);
    String body =
        path.endsWith(API)
            ? DISCOVERY.formatted(API)
            : VALUE.formatted(API, name, Math.round(1000 * metric.applyAsDouble(name)));
    LocalServer.answer(exchange, 200, LocalServer.JSON, body);
  }
}
