package io.productify.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Takes the README's picture of the console while the demo runs: {@code make picture}. It is no
 * test of the suite, which looks for classes that end in Test.
 */
@Tag("real-chromium")
class DemoPicture {
  private static final Pattern CONSOLE = Pattern.compile("console: (\\S+)");
  private static final int MAX_BYTES = 150_000;

  @Test
  void ofTheConsoleWhileTheLoadRises() throws IOException {
    Parts parts = Parts.fromSystemProperties();
    try (Scene scene = new Scene(parts, "demo-picture")) {
      Browser browser = scene.own(Browser.start(scene.path("pictures")));
      ChildProcess demo =
          scene.start("demo", List.of(parts.optimizer().toString(), "demo", "--stay"), Map.of());
      Matcher console = CONSOLE.matcher(demo.awaitLine(0, CONSOLE.pattern()));
      assertThat(console.find()).isTrue();
      // The night ends: the load is still low, and the plan goes ahead of it.
      demo.awaitLine(0, "^fixed count");
      browser.open(console.group(1), 1280, 985);
      browser.awaitText("#headline", "the load is");
      browser.find("#range-24").click();
      browser.awaitText("#decisions", "earlier lines");

      Path picture = parts.home().resolve("docs/images/console.png");
      Files.createDirectories(picture.getParent());
      Files.copy(browser.picture("console"), picture, StandardCopyOption.REPLACE_EXISTING);
      assertThat(Files.size(picture)).as("bytes of " + picture).isLessThan(MAX_BYTES);
    }
  }
}
