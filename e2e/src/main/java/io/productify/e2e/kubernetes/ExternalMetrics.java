package io.productify.e2e.kubernetes;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.productify.client.Json;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** The external metrics API of a cluster, from which real HPAs read the load of their workloads. */
public final class ExternalMetrics {

  private static final String API = "external.metrics.k8s.io/v1beta1";
  private static final String PASSWORD = "only-here";

  private ExternalMetrics() {}

  /**
   * Registers a server that ends with the scene.
   *
   * @param metric returns the value of a metric by its name
   */
  public static void serve(ControlPlane plane, ToDoubleFunction<String> metric)
      throws IOException, GeneralSecurityException {
    HttpsServer server =
        HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(selfSigned(plane.scene)));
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

  private static SSLContext selfSigned(Scene scene) throws IOException, GeneralSecurityException {
    Path file = scene.path("metrics.p12");
    String keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
    scene
        .start(
            "keytool",
            List.of(
                keytool,
                "-genkeypair",
                "-keyalg",
                "EC",
                "-dname",
                "CN=metrics",
                "-storepass",
                PASSWORD,
                "-keystore",
                file.toString()),
            Map.of())
        .awaitExit();
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray()), PASSWORD.toCharArray());
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), null, null);
    return context;
  }

  private static void answer(HttpExchange exchange, ToDoubleFunction<String> metric)
      throws IOException {
    String path = exchange.getRequestURI().getPath();
    String name = path.substring(path.lastIndexOf('/') + 1);
    Map<String, Object> object =
        path.endsWith(API)
            ? Map.of(
                "kind",
                "APIResourceList",
                "apiVersion",
                "v1",
                "groupVersion",
                API,
                "resources",
                List.of())
            : Map.of(
                "kind",
                "ExternalMetricValueList",
                "apiVersion",
                API,
                "items",
                List.of(
                    Map.of(
                        "metricName",
                        name,
                        "value",
                        Math.round(1000 * metric.applyAsDouble(name)) + "m")));
    try (exchange) {
      byte[] body = Json.of(object).toString().getBytes(StandardCharsets.UTF_8);
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    }
  }
}
