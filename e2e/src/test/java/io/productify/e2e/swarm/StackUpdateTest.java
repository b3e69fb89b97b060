package io.productify.e2e.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** An update of the Heat stack with a new token, secret or address. */
class StackUpdateTest {

  private final List<Integer> deleted = new ArrayList<>();
  private final ScalingGroup group =
      new ScalingGroup(new AtomicInteger()::incrementAndGet, deleted::add);

  @Test
  void itDeletesNoWorkerOfAPoolOfAnySize() throws IOException {
    while (group.grow() <= 10) {
      group.update(ScalingGroup.shippedPolicy());
    }

    assertThat(deleted).isEmpty();
  }

  @Test
  void withOneInServiceItWouldDeleteTheOnlyWorker() throws IOException {
    int only = group.grow();

    group.update(new YAMLMapper().readTree("{min_in_service: 1, max_batch_size: 1}"));

    assertThat(deleted).containsExactly(only);
  }
}
