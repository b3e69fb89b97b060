package io.productify.e2e.shipped;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** actionlint checks the workflow of the public CI. */
class WorkflowTest {

  private final Parts parts = Parts.fromSystemProperties();

  private String lint(int exitCode, String workflow) {
    try (Scene scene = new Scene(parts, "workflow")) {
      String file = scene.write("ci.yml", workflow).toString();
      ChildProcess linter =
          scene.start(
              "actionlint", List.of(parts.installed("actionlint").toString(), file), Map.of());
      assertThat(linter.awaitExit()).as(linter.log().tail(30)).hasValue(exitCode);
      return linter.log().tail(30);
    }
  }

  @Test
  void theNightlyRunHasAllRandomCasesAndTheSoakTest() throws IOException {
    String workflow = Files.readString(parts.home().resolve(".github/workflows/nightly.yml"));
    assertThat(workflow).contains("cron:", "run: .ci/run -Dtests.thorough\n", "run: make soak");
    lint(0, workflow);
  }

  @Test
  void aTagPublishesOnlyAfterTheTests() throws IOException {
    String workflow = Files.readString(parts.home().resolve(".github/workflows/release.yml"));
    assertThat(workflow)
        .contains(
            "tags:",
            "needs: [ci, images]",
            "run: deploy/push ",
            "workflow_dispatch:",
            "if: github.event_name == 'push'\n    needs: rehearse");
    lint(0, workflow);
  }

  @Test
  void theWorkflowPassesAndAMisspelledKeyDoesNot() throws IOException {
    String workflow = Files.readString(parts.home().resolve(".github/workflows/ci.yml"));
    assertThat(workflow).contains("run: .ci/run\n");
    lint(0, workflow);
    assertThat(lint(1, workflow.replace("runs-on:", "run-on:"))).contains("run-on");
  }

  @Test
  void dependabotSeesTheImagesOfTheStacks() throws IOException {
    String seen = Files.readString(parts.home().resolve("deploy/compose.images.yml"));
    for (String stack : List.of("swarmctl.yml", "proxy.yml")) {
      assertThat(Files.readAllLines(parts.home().resolve("deploy/swarm").resolve(stack)))
          .filteredOn(line -> line.matches(" +image: [^$]+"))
          .isNotEmpty()
          .allSatisfy(line -> assertThat(seen).contains(line + "\n"));
    }
  }
}
