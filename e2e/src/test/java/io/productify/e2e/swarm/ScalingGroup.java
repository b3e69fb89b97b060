package io.productify.e2e.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.productify.e2e.parts.Parts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;

/** The members of an AutoScalingGroup, oldest first, by the rules of Heat. Thread-safe. */
final class ScalingGroup {

  private final IntSupplier create;
  private final IntConsumer delete;
  private final List<Integer> members = new ArrayList<>();

  ScalingGroup(IntSupplier create, IntConsumer delete) {
    this.create = create;
    this.delete = delete;
  }

  synchronized int grow() {
    members.add(create.getAsInt());
    return members.get(members.size() - 1);
  }

  synchronized void shrink() {
    delete.accept(members.removeFirst());
  }

  /**
   * Gives all members new user data, which a server ignores. Heat still takes each batch for out of
   * service: it adds members if too few others remain, and then shrinks as always.
   *
   * @param policy the group's {@code rolling_updates}
   */
  synchronized void update(JsonNode policy) {
    int size = members.size();
    int inService = Math.min(size, policy.path("min_in_service").asInt());
    int batch = policy.path("max_batch_size").asInt(1);
    for (int outdated = size; outdated > 0; outdated -= batch) {
      resize(Math.max(size, inService + Math.min(batch, outdated)));
    }
    resize(size);
  }

  private void resize(int size) {
    while (members.size() < size) {
      grow();
    }
    while (members.size() > size) {
      shrink();
    }
  }

  /** Returns the {@code rolling_updates} of the shipped template. */
  static JsonNode shippedPolicy() throws IOException {
    Path template = Parts.fromSystemProperties().home().resolve("deploy/swarm/heat-pool.yml");
    return new YAMLMapper().readTree(template.toFile()).findValue("rolling_updates");
  }
}
