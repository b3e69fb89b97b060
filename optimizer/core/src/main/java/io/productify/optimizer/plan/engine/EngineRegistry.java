package io.productify.optimizer.plan.engine;

import io.productify.optimizer.load.ScalingTarget;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** All engines by name, and their roles. */
public final class EngineRegistry {

  private final TreeMap<String, Engine> engines = new TreeMap<>();
  private final Roles roles;

  /**
   * The roles of the engines, by name.
   *
   * @param preferred engine for requests that neither name an engine nor belong to the canary
   * @param canary engine for a share of the applications
   * @param shadows engines that also plan each request, only for comparison
   */
  public record Roles(String preferred, Optional<Canary> canary, Set<String> shadows) {

    public Roles {
      shadows = Set.copyOf(shadows);
    }

    /** Returns roles in which one engine answers every request. */
    public static Roles only(String preferred) {
      return new Roles(preferred, Optional.empty(), Set.of());
    }
  }

  /**
   * The engine that answers a request, and the reason for this choice.
   *
   * @param engine name of the engine
   * @param origin reason for the choice
   */
  public record EngineRoute(String engine, Origin origin) {

    /** Reasons for the choice of an engine, in order of priority. */
    public enum Origin {
      /** The request names the engine. */
      REQUEST,
      /** The canary includes the application. */
      CANARY,
      /** The configuration of the service names the engine, or it is the default. */
      CONFIGURATION;

      /** Returns the name in lower case. */
      public String label() {
        return name().toLowerCase(Locale.ROOT);
      }
    }
  }

  /**
   * @param engines all engines
   * @throws UnknownEngineException if a role names an engine that does not exist
   */
  public EngineRegistry(List<Engine> engines, Roles roles) {
    engines.forEach(engine -> this.engines.put(engine.name(), engine));
    this.roles = roles;
    named(roles.preferred());
    roles.canary().map(Canary::engine).ifPresent(this::named);
    roles.shadows().forEach(this::named);
  }

  /**
   * Returns the engine that answers a request.
   *
   * @param requested the name in the request, if any
   * @param target the application to plan for
   * @throws UnknownEngineException if there is no such engine
   */
  public EngineRoute route(Optional<String> requested, ScalingTarget target) {
    if (requested.isPresent()) {
      return new EngineRoute(named(requested.get()).name(), EngineRoute.Origin.REQUEST);
    }
    return roles
        .canary()
        .filter(canary -> canary.takes(target))
        .map(canary -> new EngineRoute(canary.engine(), EngineRoute.Origin.CANARY))
        .orElseGet(() -> new EngineRoute(roles.preferred(), EngineRoute.Origin.CONFIGURATION));
  }

  /** Returns the names of all engines, in alphabetical order. */
  public List<String> names() {
    return List.copyOf(engines.keySet());
  }

  /** Returns the roles of the engines. */
  public Roles roles() {
    return roles;
  }

  /**
   * Returns the engine with a name.
   *
   * @throws UnknownEngineException if there is none
   */
  public Engine named(String name) {
    Engine engine = engines.get(name);
    if (engine == null) {
      throw new UnknownEngineException(name, names());
    }
    return engine;
  }
}
