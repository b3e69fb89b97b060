package io.productify.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.e2e.nomad.GroupId;
import io.productify.e2e.process.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * A new application with days of 24 s. It needs one replica at night, and six for 6 s of each day.
 */
class OpeningHoursTest {

  private static final int DAY_SECONDS = 24;

  private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();

  @Test
  void fromTheThirdMorningOnTheReplicasRunBeforeTheLoadIsThere() {
    try (Stage stage =
        new Stage("opening-hours", Map.of("OPTIMIZER_DAY_SECONDS", "" + DAY_SECONDS))) {
      GroupId shop = stage.group("shop", 1);
      stage.exporter.load(shop, 50);
      stage
          .agent(
              stage
                  .policy(shop)
                  .withoutGuard()
                  .set("service_level", "99.9")
                  .setText("cooldown", "1s")
                  .setText("cooldown_on_scale_up", "1s")
                  .set(
                      "cache_size",
                      "1\n        override_startup_delay = 6\n        override_max_scale_down = 20"))
          .awaitEvaluation(shop, 0, line -> line.reason().contains("learning"));

      List<Long> atOpening = new CopyOnWriteArrayList<>();
      daily(
          stage,
          7,
          () -> {
            atOpening.add(stage.cluster.running(shop));
            stage.exporter.load(shop, 550);
          });
      daily(stage, 13, () -> stage.exporter.load(shop, 50));
      Await.until(
          "three mornings", Duration.ofSeconds(4 * DAY_SECONDS), () -> atOpening.size() >= 3);
      List<Long> thirdDay = new CopyOnWriteArrayList<>();
      stage.cluster.onRunning((group, running) -> thirdDay.add(running));
      Await.until("the fourth morning", Stage.LIMIT, () -> atOpening.size() >= 4);

      assertThat(atOpening.get(0)).as("replicas on the first morning").isLessThan(6);
      assertThat(atOpening.subList(2, 4))
          .as("replicas on the third and fourth morning")
          .allMatch(running -> running >= 6);
      assertThat(thirdDay)
          .as("the replicas do not simply stay all night")
          .anyMatch(running -> running < 6);
    } finally {
      clock.shutdownNow();
    }
  }

  private void daily(Stage stage, int second, Runnable change) {
    var repeated = clock.scheduleAtFixedRate(change, second, DAY_SECONDS, TimeUnit.SECONDS);
    stage.scene.own(() -> repeated.cancel(true));
  }
}
