package io.productify.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Forty replicas are too many for the recorded load, so only a command keeps them. */
@Tag("real-chromium")
class CommandsConsoleTest {
  private static final String READER = "a-token-that-reads";
  private static final String COMMENT = "<b>freeze</b>";

  private final ObjectNode shop = ConsoleStage.request("web", "shop", 40).put("max_replicas", 50);

  @Test
  void anOperatorGivesEachCommandAndAReaderOnlySeesThem() {
    try (ConsoleStage stage =
        new ConsoleStage("console-commands", Map.of("OPTIMIZER_READ_TOKEN", READER))) {
      Browser browser = stage.browser;
      stage.ask(shop);
      stage.open("#/web/shop", 1280, 900);
      openDialog(browser, "No command is in force for shop");

      browser.find("#command-until").sendKeys("2026-01-15");
      browser.find("#command-comment").sendKeys(COMMENT);
      give(browser, "Nothing has changed: until must be a time with its offset");
      assertThat(count(stage)).isLessThan(40);
      browser.find("#command-until").sendKeys("T08:00:00Z");
      give(browser, "Paused scale-down of web/shop until 2026-01-15 08:00 UTC");
      assertThat(count(stage)).isEqualTo(40);
      browser.picture("commands");

      browser.open(stage.optimizer.address() + "/#/?token=" + READER, 360, 800);
      browser.awaitText("#status", "Live");
      browser.picture("commands-header");
      openDialog(browser, COMMENT);
      assertThat(browser.text("#commands"))
          .contains("can only read")
          .doesNotContain("Resume", "Until");
      assertThat(browser.sideways()).isNotPositive();
      assertThat(browser.complaints()).isEmpty();

      stage.clock.advance(ConsoleStage.STEP);
      stage.open("#/web/shop", 1280, 900);
      browser.awaitText("#decisions", COMMENT);
      openDialog(browser, COMMENT);
      browser.find("#in-force button").click();
      browser.awaitText("#command-result", "Resumed scale-down");
      assertThat(count(stage)).isLessThan(40);

      choose(browser, "Observe");
      give(browser, "Turned observe mode on");
      assertThat(count(stage)).isEqualTo(40);
      browser.find("#in-force button").click();
      browser.awaitText("#command-result", "Turned observe mode off");

      choose(browser, "Forget");
      assertThat(browser.holds("document.getElementById('command-form').checkValidity()"))
          .isFalse();
      browser.find("#command-sure").click();
      give(browser, "Forgot web/shop");
      assertThat(stage.optimizer.ask("/serving").path("applications")).isEmpty();
    }
  }

  private int count(ConsoleStage stage) {
    return stage.ask(shop).at("/desired/0").asInt();
  }

  private static void openDialog(Browser browser, String inForce) {
    browser.find("#commands-button").click();
    browser.awaitText("#in-force", inForce);
  }

  private static void choose(Browser browser, String label) {
    browser.all("#command-choice option").stream()
        .filter(option -> option.getText().equals(label))
        .findAny()
        .orElseThrow()
        .click();
  }

  private static void give(Browser browser, String result) {
    browser.find("#command-give").click();
    browser.awaitText("#command-result", result);
  }
}
