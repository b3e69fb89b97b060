package io.productify.optimizer.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.simulation.fault.Event;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.CpuProfile;
import io.productify.optimizer.simulation.service.MemoryProfile;
import io.productify.optimizer.simulation.service.ServiceProfile;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replicas go for a cause that is not their load. Each run is compared with one without it. */
@Tag("slow")
class CoincidencesTest {

  private static ServiceProfile service(boolean withCpu) {
    return withCpu ? new ServiceProfile().cpu(new CpuProfile()) : new ServiceProfile();
  }

  private static Timeline laterHalf(ServiceProfile profile, Event... events) {
    Run run = new Scenario().onKubernetes().service(profile).earlierCount(16).with(events).start();
    run.play("40m");
    return run.play("40m");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void evictionsLowerNoCapacity(boolean withCpu) {
    Event[] evictions =
        IntStream.range(0, 10)
            .mapToObj(i -> new Event(Fault.REPLICA_CRASH, 1, 420 + 480 * i, 60))
            .toArray(Event[]::new);

    Timeline usual = laterHalf(service(withCpu));
    Timeline evicted = laterHalf(service(withCpu), evictions);

    assertThat(evicted.reasons()).noneMatch(reason -> reason.contains("a replica died"));
    assertThat(evicted.capacity()).as("%s", evicted).isGreaterThan(0.8 * usual.capacity());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aLeakThatKillsByAgeIsNotTakenForALimit(boolean withCpu) {
    MemoryProfile leak = new MemoryProfile(0.5, Double.POSITIVE_INFINITY, 3600);

    Timeline usual = laterHalf(service(withCpu));
    Timeline leaking = laterHalf(service(withCpu).memory(leak));

    assertThat(leaking.reasons()).noneMatch(reason -> reason.contains("a replica died"));
    // Each death loses requests, for which a margin is kept.
    assertThat(leaking.replicaHours()).as("%s", leaking).isLessThan(1.4 * usual.replicaHours());
  }
}
