package io.productify.optimizer.load.fleet;

import io.productify.optimizer.load.source.FoundLoad;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the name of a service from that of its load. */
public final class LoadNames {

  /** A part that proxies append to a name: a port, or the hash of a route. */
  private static final Pattern SUFFIX =
      Pattern.compile("-(\\d+|[0-9a-f]{20}|https?|grpc|web|svc|service)$");

  private static final Pattern SEPARATOR = Pattern.compile("[_./]");

  /**
   * The name of a Gateway's route has its kind before the namespace, and in Traefik its Gateway at
   * the end.
   */
  private static final Pattern ROUTE = Pattern.compile("^(?:http|grpc)route-(.+?)(?:-gw-.+-wrr)?$");

  /** Traefik's name for one backend of such a route ends with its Service and its index. */
  private static final Pattern BACKEND =
      Pattern.compile("^(?:http|grpc)route-.+-[0-9a-f]{20}-svc-(.+)-\\d+@kubernetesgateway$");

  /** Traefik's safeNaming: one of several backends of a rule, or the rule of an IngressRoute. */
  private static final Pattern SAFE_NAME =
      Pattern.compile(
          "^(?:.+_\\d+_([^_]+_[^_]+)_[^_]+|([^_]+_[^_]+)_\\d+_(?:lb|wrr))@kubernetescrd$");

  /** The name of either kind of backend begins as that of its router does. */
  private static final Pattern OF_A_ROUTER =
      Pattern.compile("^(traefik:)(?:(.+-[0-9a-f]{20}-)svc-.+|(.+_\\d+_)wrr_.+)(@kubernetes\\w+)$");

  private LoadNames() {}

  /** Returns the normalized names that the service of a load may have, the longest first. */
  public static List<String> of(FoundLoad load) {
    String whole = normalized(withoutRoute(load));
    List<String> names = new ArrayList<>(List.of(whole));
    Matcher suffix = SUFFIX.matcher(whole);
    while (!load.load().isOfAMesh() && suffix.find() && suffix.start() > 0) {
      String shorter = whole.substring(0, suffix.start());
      names.add(shorter);
      suffix.reset(shorter);
    }
    return names;
  }

  private static String withoutRoute(FoundLoad load) {
    Matcher backend = BACKEND.matcher(load.load().name());
    if (backend.matches()) {
      return backend.group(1);
    }
    Matcher safe = SAFE_NAME.matcher(load.load().name());
    return safe.matches()
        ? safe.replaceFirst("$1$2")
        : ROUTE.matcher(normalized(withoutProvider(load))).replaceFirst("$1");
  }

  /** Tells whether a load is a backend of Traefik whose requests one of some routers counts too. */
  public static boolean isBehindARouter(FoundLoad load, List<FoundLoad> others) {
    String text = load.load().text();
    String router = OF_A_ROUTER.matcher(text).replaceFirst("$1$2$3wrr$4");
    return !router.equals(text)
        && others.stream().anyMatch(one -> one.load().text().equals(router));
  }

  public static String normalized(String name) {
    return SEPARATOR.matcher(name.toLowerCase(Locale.ROOT)).replaceAll("-");
  }

  public static String withoutProvider(FoundLoad load) {
    return load.load().name().replaceFirst("(?<=.)@.*", "");
  }
}
