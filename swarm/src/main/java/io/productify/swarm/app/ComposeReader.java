package io.productify.swarm.app;

import io.productify.client.Json;
import io.productify.client.Log;
import io.productify.control.PolicyReader;
import io.productify.control.Workload;
import io.productify.swarm.docker.Cluster;
import io.productify.swarm.docker.Service;
import io.productify.swarm.execute.ServiceFollower;
import io.productify.swarm.labels.Labels;
import io.productify.swarm.optimizer.Optimizer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the labels of the services in a Compose file, as swarmctl will after a deploy. */
public final class ComposeReader implements PolicyReader {
  private static final String PREFIX = "swarmctl.";
  private static final Duration ANY_INTERVAL = Duration.ofSeconds(15);

  @Override
  public List<Policy> read(String document) {
    return Json.parse(document).at("services").fields().entrySet().stream()
        .flatMap(service -> policy(service.getKey(), service.getValue()).stream())
        .toList();
  }

  private static Optional<Policy> policy(String name, Json written) {
    String subject = "service " + name;
    Map<String, String> labels = labels(written.at("deploy/labels"));
    Map<String, String> ofContainer = labels(written.at("labels"));
    if (Stream.concat(labels.keySet().stream(), ofContainer.keySet().stream())
        .noneMatch(key -> key.startsWith(PREFIX))) {
      return Optional.empty();
    }
    List<String> unexpanded =
        labels.entrySet().stream()
            .filter(label -> label.getKey().startsWith(PREFIX))
            .filter(label -> label.getValue().replace("$$", "").contains("$"))
            .map(label ->
                label.getKey()
                    + " has a variable: check the output of docker stack config, or write $$ for a dollar sign")
            .toList();
    if (!unexpanded.isEmpty()) {
      return Optional.of(Policy.withoutRequest(subject, unexpanded));
    }
    labels.replaceAll((_, value) -> value.replace("$$", "$"));
    boolean replicated = written.text("deploy/mode").matches("(replicated)?");
    Json spec =
        Json.of(Map.of("Name", name, "Labels", labels))
            .with("TaskTemplate/ContainerSpec/Labels", ofContainer)
            .with(replicated ? "Mode/Replicated/Replicas" : "Mode/Global", 1);
    return Optional.of(policy(subject, new Service(name, 0, spec, spec, "", Instant.EPOCH)));
  }

  private static Policy policy(String subject, Service service) {
    Labels labels = new Labels(service);
    List<String> mistakes = new ArrayList<>(labels.mistake().stream().toList());
    if (!labels.enabled()) {
      return Policy.withoutRequest(subject, mistakes);
    }
    // The follower warns of its own labels when it reads them.
    Log log = new Log(line -> mistakes.add(line.substring(line.indexOf(PREFIX))));
    new ServiceFollower(log).suspension(service, Workload.running(1));
    Cluster empty = new Cluster(List.of(service), List.of(), List.of());
    Json body =
        new Optimizer.Question(service, empty, Map.of(), false, ANY_INTERVAL, true).body(labels);
    return new Policy(
        subject,
        mistakes,
        List.of(),
        Optional.of(body.toString()),
        field -> PREFIX + Optimizer.labelOf(field));
  }

  /** Compose takes a map, or a list of {@code KEY=VALUE}. */
  private static Map<String, String> labels(Json written) {
    Map<String, String> labels = written.texts();
    for (Json label : written.list()) {
      String[] parts = label.text().split("=", 2);
      labels.put(parts[0], parts.length > 1 ? parts[1] : "");
    }
    return labels;
  }
}
