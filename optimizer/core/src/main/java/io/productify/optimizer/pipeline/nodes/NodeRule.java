package io.productify.optimizer.pipeline.nodes;

import java.util.OptionalInt;

/** The replica count of an application that follows the number of nodes. */
public sealed interface NodeRule {

  /** Returns the replica count for a number of eligible nodes. */
  int desired(int eligibleNodes);

  /** Returns the reason for the count, one sentence for an operator. */
  String grounds(int eligibleNodes);

  /**
   * The same replica count for any number of nodes.
   *
   * @param count replicas, at least 0
   */
  record Fixed(int count) implements NodeRule {

    public Fixed {
      if (count < 0) {
        throw new IllegalArgumentException("static servers must be at least 0, was " + count);
      }
    }

    @Override
    public int desired(int eligibleNodes) {
      return count;
    }

    @Override
    public String grounds(int eligibleNodes) {
      return "a fixed count of %d".formatted(count);
    }
  }

  /**
   * One replica on a percentage of the eligible nodes.
   *
   * <pre>
   *   desired = max(1, floor(nodes * percentage / 100)),  at most maxServers
   *   0 if the result is below minServers
   * </pre>
   *
   * @param percentage share of the nodes, 1 to 100 percent
   * @param minServers no replica runs if the result is below this; no bound if empty
   * @param maxServers highest count; no bound if empty
   */
  record Share(int percentage, OptionalInt minServers, OptionalInt maxServers) implements NodeRule {

    private static final int WHOLE_PERCENT = 100;
    private static final int MAX_SERVERS = 499;

    public Share {
      if (percentage < 1 || percentage > WHOLE_PERCENT) {
        throw new IllegalArgumentException("percentage must be 1 to 100, was " + percentage);
      }
      requireServers("min_servers", minServers);
      requireServers("max_servers", maxServers);
      if (minServers.isPresent()
          && maxServers.isPresent()
          && maxServers.getAsInt() < minServers.getAsInt()) {
        throw new IllegalArgumentException(
            "max_servers must be at least min_servers %d, was %d"
                .formatted(minServers.getAsInt(), maxServers.getAsInt()));
      }
    }

    private static void requireServers(String name, OptionalInt servers) {
      if (servers.stream().anyMatch(count -> count < 1 || count > MAX_SERVERS)) {
        throw new IllegalArgumentException(
            "%s must be 1 to %d, was %d".formatted(name, MAX_SERVERS, servers.getAsInt()));
      }
    }

    @Override
    public int desired(int eligibleNodes) {
      int capped = Math.min(unbounded(eligibleNodes), maxServers.orElse(Integer.MAX_VALUE));
      return capped < minServers.orElse(0) ? 0 : capped;
    }

    @Override
    public String grounds(int eligibleNodes) {
      int share = unbounded(eligibleNodes);
      int count = desired(eligibleNodes);
      String bound =
          count == share
              ? ""
              : count == 0
                  ? ", fewer than the minimum of %d: none".formatted(minServers.orElse(0))
                  : ", at most %d".formatted(count);
      return "node share: %d %% of %d eligible nodes is %d%s"
          .formatted(percentage, eligibleNodes, share, bound);
    }

    private int unbounded(int eligibleNodes) {
      return (int) Math.max(1, (long) eligibleNodes * percentage / WHOLE_PERCENT);
    }
  }
}
