package io.productify.optimizer.load.fleet;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The names under which proxies count the requests of some {@link Links}. */
record ProxyNames(String namespace, Links links) {
  private static final String HASH = "[0-9a-f]{20}";

  /**
   * The loads of one counter add up. Two counters may have the same requests, and the earlier has
   * the steadier names.
   */
  enum Counter {
    NGINX,
    TRAEFIK_SERVICE,
    TRAEFIK_ROUTER,
    ENVOY_ROUTE,
    ENVOY_RULE,
    KONG
  }

  /**
   * @param load matches the text of a load
   * @param object the Service or the route, for people
   */
  record Name(Counter counter, Predicate<String> load, String object) {}

  List<Name> all() {
    Set<String> ingresses =
        links.routes().stream()
            .filter(route -> route.kind().equals("Ingress"))
            .map(route -> normalized(route.name()))
            .collect(Collectors.toSet());
    return Stream.concat(
            links.services().stream().flatMap(service -> ofService(service, ingresses)),
            links.routes().stream().flatMap(this::ofRoute))
        .toList();
  }

  private Stream<Name> ofService(Links.Service service, Set<String> ingresses) {
    String object = "Service " + service.name();
    String port = anyOf(service.ports().stream());
    Pattern ofAnIngress =
        Pattern.compile(
            "traefik:%s-(.+)-%s-%s@kubernetesingressnginx"
                .formatted(
                    Pattern.quote(normalized(namespace)),
                    Pattern.quote(normalized(service.name())),
                    port));
    String own = Pattern.quote(normalized(namespace + "-" + service.name()));
    String dotted = Pattern.quote(namespace + "." + service.name() + ".");
    return Stream.of(
        name(Counter.NGINX, object, "nginx:" + Pattern.quote(service.name())),
        name(
            Counter.TRAEFIK_SERVICE,
            object,
            "traefik:%s-(%2$s@kubernetes(crd)?|(http-|grpc-)?%2$s@kubernetesgateway)"
                .formatted(own, port)),
        // From 3.6.25 and 3.7.6 on, each backend of a Gateway's route is a service of its own.
        name(
            Counter.TRAEFIK_SERVICE,
            object,
            "traefik:(http|grpc)route-.+-%s-svc-%s-\\d+@kubernetesgateway".formatted(HASH, own)),
        // With safeNaming, so is each of several backends of an IngressRoute.
        name(
            Counter.TRAEFIK_SERVICE,
            object,
            "traefik:.+_\\d+_%s_%s@kubernetescrd"
                .formatted(Pattern.quote(namespace + "_" + service.name()), port)),
        new Name(
            Counter.TRAEFIK_SERVICE,
            load -> {
              Matcher parts = ofAnIngress.matcher(load);
              return parts.matches() && ingresses.contains(parts.group(1));
            },
            object),
        name(
            Counter.KONG,
            object,
            "kong:(httproute\\.[^.]+\\.svc\\.)?%s(pnum-|pname-)?%s(\\.\\d+)?"
                .formatted(dotted, port)));
  }

  private Stream<Name> ofRoute(Links.Route route) {
    String object = route.kind() + " " + route.name();
    String rule = anyOf(route.rules().stream().map(String::valueOf));
    List<String> parts =
        List.of(route.kind().toLowerCase(Locale.ROOT), route.namespace(), route.name());
    return switch (route.kind()) {
      case "IngressRoute" -> ofIngressRoute(route, object, rule);
      case "HTTPRoute", "GRPCRoute" ->
          Stream.of(
                  name(
                      Counter.TRAEFIK_ROUTER,
                      object,
                      "traefik:%s-gw-.+-%s-%s-wrr@kubernetesgateway"
                          .formatted(
                              Pattern.quote(normalized(String.join("-", parts))), rule, HASH)),
                  name(
                      Counter.ENVOY_ROUTE,
                      object,
                      "envoy-gateway:" + Pattern.quote(route.namespace() + "/" + route.name())),
                  name(
                      Counter.ENVOY_RULE,
                      object,
                      "envoy:%s/rule/%s".formatted(Pattern.quote(String.join("/", parts)), rule)),
                  name(
                      Counter.KONG,
                      object,
                      "kong:%s\\.%s".formatted(Pattern.quote(String.join(".", parts)), rule)))
              .filter(one -> route.whole() || one.counter != Counter.ENVOY_ROUTE);
      default -> Stream.empty();
    };
  }

  /** With safeNaming a rule has its index in place of a hash, and lb if it has one backend. */
  private static Stream<Name> ofIngressRoute(Links.Route route, String object, String rule) {
    String hashed =
        "traefik:%s-%s@kubernetescrd"
            .formatted(Pattern.quote(normalized(route.namespace() + "-" + route.name())), HASH);
    String safe = "traefik:" + Pattern.quote(route.namespace() + "_" + route.name()) + "_" + rule;
    return Stream.concat(
        Stream.of(name(Counter.TRAEFIK_ROUTER, object, hashed)).filter(any -> route.whole()),
        Stream.of(
            name(Counter.TRAEFIK_SERVICE, object, safe + "_lb@kubernetescrd"),
            name(Counter.TRAEFIK_ROUTER, object, safe + "_(lb|wrr)@kubernetescrd")));
  }

  private static Name name(Counter counter, String object, String regex) {
    return new Name(counter, Pattern.compile(regex).asMatchPredicate(), object);
  }

  private static String anyOf(Stream<String> texts) {
    return texts.map(Pattern::quote).collect(Collectors.joining("|", "(", ")"));
  }

  /** Traefik makes one hyphen of all that is no letter or digit. */
  private static String normalized(String name) {
    return name.replaceAll("[^\\p{Alnum}]+", "-");
  }
}
