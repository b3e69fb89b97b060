package io.productify.e2e.sources;

import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.process.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;

/**
 * A real proxy in front of one server.
 *
 * @param load as a policy names the requests that it counts
 */
record Proxy(String load, int port, int metricsPort) {

  private static final String TRAEFIK_ROUTES =
      """
      http:
        routers:
          web: {rule: 'PathPrefix(`/`)', entryPoints: [web], service: %s, middlewares: [retry]}
          loaded: {rule: 'Path(`/waits-%4$s`)', entryPoints: [traefik], service: ping@internal}
        serversTransports:
          waits-%4$s: {forwardingTimeouts: {responseHeaderTimeout: %4$s}}
        middlewares:
          retry: {retry: {attempts: 3}}
        services:
          %1$s: {loadBalancer: {serversTransport: waits-%4$s, servers: [{url: 'http://127.0.0.1:%d'}, {url: 'http://127.0.0.1:%d'}]}}
      """;

  private static final String HAPROXY =
      """
      global
        maxconn 100
      defaults
        mode http
        timeout connect 5m
        timeout client 5m
        timeout server 5m
        option abortonclose
      frontend web
        bind 127.0.0.1:%d
        default_backend shop
      frontend metrics
        bind 127.0.0.1:%d
        http-request use-service prometheus-exporter
      backend shop
        http-request set-timeout server 1s if { path /timeout }
        server one 127.0.0.1:%d
      """;

  private static final String CADDY =
      """
      {
        admin 127.0.0.1:%2$d
        auto_https off
        persist_config off
        metrics {
          per_host
          observe_catchall_hosts
        }
      }
      http://127.0.0.1:%1$d {
        bind 127.0.0.1
        reverse_proxy 127.0.0.1:%3$d
        reverse_proxy /timeout 127.0.0.1:%3$d {
          transport http {
            response_header_timeout 1s
          }
        }
      }
      """;

  private Proxy(String load) {
    this(load, FreePorts.next(), FreePorts.next());
  }

  /** Starts a Traefik whose service also has a dead server, so that it retries many requests. */
  static Proxy traefik(Scene scene, String program, int server) {
    Proxy proxy = new Proxy("traefik:%s@file".formatted(program));
    String routes = TRAEFIK_ROUTES.formatted(program, server, FreePorts.next(), "5m");
    return proxy.start(
        scene,
        program,
        List.of(
            part(scene, program),
            "--global.checkNewVersion=false",
            "--global.sendAnonymousUsage=false",
            "--entryPoints.web.address=127.0.0.1:" + proxy.port,
            "--entryPoints.traefik.address=127.0.0.1:" + proxy.metricsPort,
            "--ping.manualRouting=true",
            "--metrics.prometheus.addRoutersLabels=true",
            "--providers.file.filename=" + scene.write(proxy.routes(), routes)));
  }

  private String routes() {
    return port + "/routes.yml";
  }

  /**
   * Makes {@code /timeout} time out soon. Traefik has one limit for a whole service, so this is for
   * the last request.
   */
  void shortenTimeout(Scene scene) throws IOException {
    Path file = scene.path(routes());
    if (Files.exists(file)) {
      Files.move(
          scene.write("routes.new", Files.readString(file).replace("5m", "1s")),
          file,
          StandardCopyOption.ATOMIC_MOVE);
      Await.until(
          "the new limit", () -> Http.answers("http://127.0.0.1:" + metricsPort + "/waits-1s"));
    }
  }

  static Proxy haproxy(Scene scene, int server) {
    Proxy proxy = new Proxy("haproxy:shop");
    String file = proxy.configured(scene, "haproxy.cfg", HAPROXY, server);
    return proxy.start(scene, "haproxy", List.of("haproxy", "-db", "-f", file));
  }

  static Proxy caddy(Scene scene, int server) {
    int port = FreePorts.next();
    Proxy proxy = new Proxy("caddy:127.0.0.1:" + port, port, FreePorts.next());
    String file = proxy.configured(scene, "Caddyfile", CADDY, server);
    return proxy.start(scene, "caddy", List.of(part(scene, "caddy"), "run", "--config", file));
  }

  private String configured(Scene scene, String file, String text, int server) {
    return scene.write(file, text.formatted(port, metricsPort, server)).toString();
  }

  private static String part(Scene scene, String program) {
    return scene.parts().installed(program).toString();
  }

  private Proxy start(Scene scene, String name, List<String> command) {
    String home = scene.directory().toString();
    scene
        .start(name, command, Map.of("XDG_DATA_HOME", home, "XDG_CONFIG_HOME", home))
        .awaitReady("passed a request on", () -> Http.answers(address()));
    return this;
  }

  String address() {
    return "http://127.0.0.1:" + port + "/";
  }
}
