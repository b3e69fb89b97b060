package io.productify.swarm.docker;

import io.productify.client.Json;

/** An amount of processor and memory; 0 for none. */
public record Resources(long nanoCpus, long memoryBytes) {

  /** The number of replicas that fit if they need nothing. */
  static final long UNLIMITED = 100_000;

  static Resources of(Json json) {
    return new Resources(json.number("NanoCPUs"), json.number("MemoryBytes"));
  }

  Resources minus(Resources other) {
    return new Resources(nanoCpus - other.nanoCpus, memoryBytes - other.memoryBytes);
  }

  /** Returns how many replicas of a size fit into this amount. */
  long roomFor(Resources size) {
    return Math.min(times(nanoCpus, size.nanoCpus), times(memoryBytes, size.memoryBytes));
  }

  private static long times(long free, long needed) {
    return needed == 0 ? UNLIMITED : Math.max(0, free / needed);
  }
}
