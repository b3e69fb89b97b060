package io.productify.swarm.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.swarm.watch.Row;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TableTest {

  @Test
  void theCauseStandsBelowItsServiceAndTheDetailsOnLabelledLines() {
    String why = "Scaling 1 → 2: busy | 9.00 requests/s now: 2 replicas; 1 is starting";

    String table = Table.of(List.of(new Row("web", 1, 1, 2, Map.of(), Optional.empty(), why)));

    assertThat(table.lines().skip(3))
        .containsExactly(
            "  busy",
            "    Load: 9.00 requests/s now",
            "    Capacity: 2 replicas",
            "    Note: 1 is starting");
  }
}
