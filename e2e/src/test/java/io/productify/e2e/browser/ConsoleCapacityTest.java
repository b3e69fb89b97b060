package io.productify.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The console of an application whose requests are counted, after a slower release. */
@Tag("real-chromium")
class ConsoleCapacityTest {

  /** From 13:30 to 15:00; the release of the recording is at 14:30. */
  private static final int STEPS = 45;

  private final ConsoleStage stage = new ConsoleStage("console-capacity");
  private final Browser browser = stage.browser;

  @AfterEach
  void end() {
    stage.close();
  }

  @Test
  void showsWhatAReplicaServesAndTotalsThatAgreeWithTheRow() throws IOException {
    ObjectNode request = ConsoleStage.request("web", "bookshop", 11);
    request.withObject("/check").put("load", "http:bookshop");
    request.putObject("overrides").put("service_level", 99.9);
    stage.clock.advance(Duration.ofHours(6));
    for (int step = 0; step < STEPS; step++) {
      stage.clock.advance(ConsoleStage.STEP);
      request.set("current_replicas", stage.ask(request).at("/desired/0"));
    }

    JsonNode page = stage.get("/applications/web/bookshop");
    assertThat(page.at("/summary/past/requests_per_second_per_replica/0").asDouble())
        .as("the capacity at which the time before the release is drawn")
        .isGreaterThan(page.at("/capacity/requests_per_second").asDouble() * 1.1);

    stage.open("#/web/bookshop", 1280, 2200);
    browser.awaitText("#capacity", "until the release at");
    assertThat(browser.all("#capacity circle")).isNotEmpty();
    assertThat(browser.text("#answers")).contains("good", "lost for lack of replicas");
    assertThat(browser.text("main")).doesNotContain("NaN", "undefined", "null", "Invalid");
    assertThat(browser.complaints()).isEmpty();
    browser.picture("capacity");

    stage.open("", 1280, 900);
    browser.awaitText("#totals", "measured");
    assertThat(browser.text("#list")).contains(browser.find("#totals .value").getText());
  }
}
