package io.productify.e2e.parts;

import io.productify.e2e.process.Await;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/** The clock of an optimizer on recorded load. It stands still until it is moved. */
public final class PlayedClock {

  private final Scene scene;
  private Instant now;

  public PlayedClock(Scene scene, Instant start) {
    this.scene = scene;
    this.now = start;
    advance(Duration.ZERO);
  }

  /** Returns the settings of an optimizer that follows this clock, and plans 40 minutes ahead. */
  public Map<String, String> settings(Duration step) {
    return Map.of(
        "OPTIMIZER_ONLY_TEST_DATA",
        "true",
        "OPTIMIZER_TEST_CLOCK_FILE",
        scene.path("clock").toString(),
        "OPTIMIZER_SCRAPE_INTERVAL_SECONDS",
        Long.toString(step.toSeconds()),
        "OPTIMIZER_STALENESS_SECONDS",
        Long.toString(3 * step.toSeconds()),
        "OPTIMIZER_PLAN_PLAN_LOOKAHEAD_SECONDS",
        "2400",
        "OPTIMIZER_REQUEST_TIMEOUT_MS",
        Long.toString(Await.LIMIT.toMillis()));
  }

  public synchronized Instant now() {
    return now;
  }

  public synchronized void advance(Duration time) {
    now = now.plus(time);
    scene.replace("clock", now.toString());
  }
}
