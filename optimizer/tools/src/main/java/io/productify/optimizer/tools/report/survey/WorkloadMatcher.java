package io.productify.optimizer.tools.report.survey;

import io.productify.control.NearestName;
import io.productify.optimizer.load.fleet.LoadNames;
import io.productify.optimizer.load.fleet.Workload;
import io.productify.optimizer.load.source.FoundLoad;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the workload of a load: by the owner of the pods that count it, or else by the first rule
 * on names that any workload meets.
 */
final class WorkloadMatcher {

  private static final Pattern COUNT = Pattern.compile("[1-9]\\d{0,3}");

  private static final String WITH_NAMESPACE = "by its namespace and name";

  private final Map<String, List<Workload>> byId;
  private final Map<String, String> typed;
  private final Map<String, String> owners;
  private final List<Rule> rules;

  private record Rule(String how, Map<String, List<Workload>> byName) {}

  /**
   * @param typed the id of a workload, or a count, by the id of a load
   * @param owners the id of a workload by its pod
   */
  WorkloadMatcher(List<Workload> workloads, Map<String, String> typed, Map<String, String> owners) {
    this.owners = owners;
    this.byId =
        workloads.stream()
            .collect(Collectors.groupingBy(Workload::id, LinkedHashMap::new, Collectors.toList()));
    this.typed = typed;
    this.rules =
        List.of(
            rule("by its name", Workload::name),
            rule(WITH_NAMESPACE, each -> each.namespace() + "-" + each.name()),
            rule("by its job and group", each -> each.name() + "-" + each.group()),
            rule("by the name of its group", Workload::group),
            rule(
                "by its name in the stack",
                each ->
                    each.kind() == Workload.Kind.SWARM
                        ? each.name().substring(each.name().indexOf('_') + 1)
                        : ""));
  }

  private Rule rule(String how, Function<Workload, String> name) {
    return new Rule(
        how,
        byId.values().stream()
            .flatMap(List::stream)
            .collect(Collectors.groupingBy(name.andThen(LoadNames::normalized))));
  }

  /**
   * Returns the match of each load.
   *
   * @throws IllegalArgumentException if an option names a load or a workload that does not exist
   */
  List<Match> match(List<FoundLoad> loads) {
    List<String> ids = loads.stream().map(FoundLoad::id).toList();
    typed.keySet().forEach(id -> requireAmong("load", id, ids));
    return loads.stream()
        .map(load ->
            Optional.ofNullable(typed.get(load.id()))
                .map(target -> byOption(load, target))
                .or(() -> byOwners(load))
                .orElseGet(() -> byName(load)))
        .toList();
  }

  private static void requireAmong(String what, String id, List<String> ids) {
    if (!ids.contains(id)) {
      throw new IllegalArgumentException(
          "--match names the %s %s, which Prometheus does not have%s"
              .formatted(what, id, NearestName.hint(id, ids)));
    }
  }

  private Match byOption(FoundLoad load, String target) {
    if (target.equals(Match.OWN_SERIES)) {
      return new Match(load, List.of(), "by the load's own series", true, OptionalInt.empty());
    }
    if (COUNT.matcher(target).matches()) {
      OptionalInt count = OptionalInt.of(Integer.parseInt(target));
      return new Match(load, List.of(), "a constant count, by --match", true, count);
    }
    requireAmong("workload", target, List.copyOf(byId.keySet()));
    return new Match(
        load, byId.getOrDefault(target, List.of()), "by --match", true, OptionalInt.empty());
  }

  private Optional<Match> byOwners(FoundLoad load) {
    Stream<String> ids = load.pods().stream().map(pod -> owners.getOrDefault(pod, ""));
    return Optional.of(
            ids.distinct()
                .sorted()
                .flatMap(id -> byId.getOrDefault(id, List.of()).stream())
                .toList())
        .filter(found -> !found.isEmpty())
        .map(found ->
            new Match(load, found, "by the owner of its pods", false, OptionalInt.empty()));
  }

  private Match byName(FoundLoad load) {
    List<String> names = LoadNames.of(load);
    return names.stream()
        .flatMap(name -> byName(load, name, names.get(0).substring(name.length())).stream())
        .findFirst()
        .orElseGet(() ->
            new Match(load, List.of(), "by the load's own series", false, OptionalInt.empty()));
  }

  /**
   * @param dropped the end of the load's name that is left out
   */
  private Optional<Match> byName(FoundLoad load, String name, String dropped) {
    for (Rule rule : rules) {
      List<Workload> found =
          rule.byName().getOrDefault(name, List.of()).stream()
              .filter(each -> each.kind() != Workload.Kind.JOB && mayServe(each, load))
              .toList();
      if (!found.isEmpty()
          && (rule.how().equals(WITH_NAMESPACE) || !load.load().name().contains("@kubernetes"))) {
        String how = rule.how() + (dropped.isEmpty() ? "" : ", without " + dropped);
        return Optional.of(new Match(load, found, how, false, OptionalInt.empty()));
      }
    }
    return Optional.empty();
  }

  /**
   * A namespace, also that of a route, and the provider in a name of Traefik rule out the workloads
   * of others.
   */
  static boolean mayServe(Workload workload, FoundLoad load) {
    boolean ofProvider =
        switch (load.load().name().substring(LoadNames.withoutProvider(load).length())) {
          case "@nomad" -> workload.kind() == Workload.Kind.NOMAD;
          case "@swarm", "@docker" -> workload.kind() == Workload.Kind.SWARM;
          case "@kubernetes", "@kubernetescrd", "@kubernetesgateway", "@kubernetesingressnginx" ->
              isInTheNamespaceOf(load, workload);
          default ->
              !(load.load().source().equals("envoy-gateway")
                      || load.load().name().matches("(http|grpc)route[./].*"))
                  || isInTheNamespaceOf(load, workload);
        };
    return ofProvider
        && (load.namespace().isEmpty()
            || workload.namespace().isEmpty()
            || load.namespace().equals(workload.namespace()));
  }

  private static boolean isInTheNamespaceOf(FoundLoad route, Workload workload) {
    return workload.isOfKubernetes()
        && LoadNames.of(route).get(0).startsWith(workload.namespace() + "-");
  }
}
