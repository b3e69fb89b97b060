package io.productify.e2e.sources;

import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.FreePorts;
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
        middlewares:
          retry: {retry: {attempts: 3}}
        services:
          %1$s: {loadBalancer: {servers: [{url: 'http://127.0.0.1:%d'}, {url: 'http://127.0.0.1:%d'}]}}
      """;

  private static final String HAPROXY =
      """
      global
        maxconn 100
      defaults
        mode http
        timeout connect 30s
        timeout client 30s
        timeout server 15s
        option abortonclose
      frontend web
        bind 127.0.0.1:%d
        default_backend shop
      frontend metrics
        bind 127.0.0.1:%d
        http-request use-service prometheus-exporter
      backend shop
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
        reverse_proxy 127.0.0.1:%3$d {
          transport http {
            response_header_timeout 15s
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
    String routes = TRAEFIK_ROUTES.formatted(program, server, FreePorts.next());
    return proxy.start(
        scene,
        program,
        List.of(
            part(scene, program),
            "--global.checkNewVersion=false",
            "--global.sendAnonymousUsage=false",
            "--entryPoints.web.address=127.0.0.1:" + proxy.port,
            "--entryPoints.traefik.address=127.0.0.1:" + proxy.metricsPort,
            "--serversTransport.forwardingTimeouts.responseHeaderTimeout=15s",
            "--metrics.prometheus.addRoutersLabels=true",
            "--providers.file.filename=" + scene.write(program + "-routes.yml", routes)));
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
    return scene.parts().traefik().resolveSibling(program).toString();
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
