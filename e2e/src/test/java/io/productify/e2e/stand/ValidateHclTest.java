package io.productify.e2e.stand;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** The packaged {@code optimizer validate} with Nomad's own parser, and on all shipped examples. */
@Tag("nomad")
class ValidateHclTest {
  private static final Parts PARTS = Parts.fromSystemProperties();
  private static final Pattern EXAMPLE = Pattern.compile("(?ms)^```(hcl|yaml)\\n(.*?)^```");
  private static final Pattern WHOLE =
      Pattern.compile("(?m)^(scaling|job|services:|apiVersion:)\\s");

  private static final String JOB =
      """
      variable "freeze" { type = string }

      job "shop" {
        dynamic "group" {
          for_each = ["web", "api"]
          labels   = [group.value]
          content {
            scaling {
              max = 1e2
              policy {
                cooldown = "10s"
                check "load" {
                  source = "prometheus"
                  query  = "vector(0)"
                  strategy "productify-scaler" {
                    load                    = "traefik:${lower("SHOP")}-${group.value}@nomad"
                    service_level           = 99.9
                    concurrency_per_replica = 8
                    pause_scale_down        = var.freeze
                  }
                }
              }
            }
          }
        }
      }
      """;

  @AutoClose private final Scene scene;

  /** The tests run side by side, and a new scene empties its directory. */
  ValidateHclTest(TestInfo test) {
    scene = new Scene(PARTS, "validate/" + test.getTestMethod().orElseThrow().getName());
  }

  private String validate(int exitCode, List<String> arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(PARTS.optimizer().toString(), "validate", "--nomad=" + PARTS.nomad()));
    command.addAll(arguments);
    ChildProcess run = scene.start("validate", command, Map.of("CHECKPOINT_DISABLE", "1"));
    assertThat(run.awaitExit()).as(run.log().tail(40)).hasValue(exitCode);
    return run.log().tail(100);
  }

  @Test
  void variablesFunctionsAndDynamicBlocksMeanWhatTheyMeanToNomad() {
    String job = scene.write("shop.nomad.hcl", JOB).toString();

    assertThat(
            validate(
                0,
                List.of(
                    "--strict",
                    "--var=freeze=2027-01-06T08:00:00Z",
                    "--var=of_another_job=1",
                    job)))
        .contains("policies: 2, errors: 0, warnings: 0");
    assertThat(validate(1, List.of("--var=freeze=2027-01-06", job)))
        .contains(
            "shop.nomad.hcl: error: job shop, group api, check load: pause_scale_down has an end",
            "group web");
    assertThat(validate(1, List.of(job))).contains("Unset variable \"freeze\"", "--var");
  }

  @Test
  void aPolicyFileIsReadAsWindowsSavesItAndASyntaxErrorHasItsLine() {
    String typo =
        PARTS
            .read("policies/files/traefik.hcl")
            .replace("service_level", "service_levl")
            .replace("\n", "\r\n");
    Path mistyped = scene.write("mistyped.hcl", "\uFEFF" + typo);
    Path broken = scene.write("broken.hcl", "scaling \"shop\" {\n  max = = 3\n}\n");

    assertThat(validate(1, List.of(mistyped.toString(), broken.toString())))
        .contains(
            "mistyped.hcl: error: policy cart-web, check load: service_levl",
            "(did you mean service_level?)",
            "broken.hcl: error: Nomad cannot parse it: line 2:");
  }

  @Test
  void everyShippedFileAndEveryWholeExampleOfTheManualPasses() throws IOException {
    List<String> files = new ArrayList<>();
    for (String folder : List.of("policies/files", "policies/jobs")) {
      filesIn(folder, ".hcl").forEach(file -> files.add(file.toString()));
    }
    int shipped = files.size();
    List<Path> pages = new ArrayList<>(filesIn("docs", ".md"));
    pages.add(PARTS.home().resolve("README.md"));
    for (Path page : pages) {
      EXAMPLE
          .matcher(Files.readString(page))
          .results()
          .filter(block -> WHOLE.matcher(block.group(2)).find())
          .forEach(block -> {
            String name = "%s-%d.%s".formatted(page.getFileName(), files.size(), block.group(1));
            files.add(scene.write(name, block.group(2)).toString());
          });
    }

    assertThat(files).hasSizeGreaterThan(shipped);
    assertThat(validate(0, files)).containsPattern("policies: [1-9]\\d+, errors: 0");
  }

  private static List<Path> filesIn(String folder, String ending) throws IOException {
    try (Stream<Path> files = Files.walk(PARTS.home().resolve(folder))) {
      return files.filter(file -> file.toString().endsWith(ending)).sorted().toList();
    }
  }
}
