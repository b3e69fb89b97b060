package io.productify.e2e.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The demo as {@code make demo} runs it. */
class DemoTest {
  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final Duration TO_NOTICE = Duration.ofSeconds(20);

  private final Parts parts = Parts.fromSystemProperties();
  private final Scene scene = new Scene(parts, "demo-test");

  @AfterEach
  void stop() {
    scene.close();
  }

  @Test
  void playsTheDayAsTheQuickStartShowsItAndEndsEverythingWhenInterrupted() throws IOException {
    ChildProcess demo = demo("--stay");
    demo.awaitLine(0, "^fixed count", LIMIT);

    List<String> lines = demo.log().lines();
    assertThat(lines.get(0))
        .matches("console: http://127\\.0\\.0\\.1:\\d+/#/web/bookshop\\?token=\\w+");
    assertThat(String.join("\n", lines))
        .containsSubsequence("before the load", "has opened")
        .doesNotContain("\u001b");
    List<String> closing = lines.subList(lines.size() - 3, lines.size());
    assertThat(Files.readString(parts.home().resolve("docs/tutorials/demo.md"))).contains(closing);

    // The optimizer has found the slower release by itself, and blames no replica for the database.
    String[] address = lines.get(0).split(" |/#|=", -1);
    JsonNode page =
        new ObjectMapper()
            .readTree(Http.get(address[1] + "/applications/web/bookshop", address[3]));
    assertThat(page.at("/capacity/drop/release").asBoolean()).isTrue();
    assertThat(page.at("/summary/service_level/served").asDouble()).isLessThan(99);
    assertThat(100 - page.at("/summary/service_level/lost").asDouble())
        .isCloseTo(Double.parseDouble(closing.get(0).split(" +", -1)[1]), within(0.05));

    List<ProcessHandle> started = ProcessHandle.of(demo.pid()).orElseThrow().descendants().toList();
    assertThat(started).hasSizeGreaterThanOrEqualTo(2);

    demo.close();

    // The plugin's launcher has a guard that notices within a second that all is over.
    assertThat(started)
        .allSatisfy(process -> assertThat(process.onExit()).succeedsWithin(TO_NOTICE));
  }

  @Test
  void saysInOneLineThatAPartIsMissing() {
    ChildProcess demo =
        scene.start(
            "demo-without-parts", command(scene.emptyDirectory("empty"), List.of()), Map.of());

    assertThat(demo.awaitExit(LIMIT)).hasValue(1);
    assertThat(demo.log().lines())
        .singleElement()
        .asString()
        .startsWith("demo: ")
        .endsWith("build the project first");
  }

  @Test
  void refusesOptionsItDoesNotKnow() {
    ChildProcess demo = demo("--speed", "2");

    assertThat(demo.awaitExit(LIMIT)).hasValue(2);
    assertThat(demo.log().lines()).singleElement().asString().contains("--speed");
  }

  private ChildProcess demo(String... arguments) {
    return scene.start("demo", command(parts.home(), List.of(arguments)), Map.of("TZ", "UTC"));
  }

  private List<String> command(Path home, List<String> arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(
                parts.java(),
                "-XX:TieredStopAtLevel=1",
                "-Dproductify.home=" + home,
                "-Dproductify.work=" + scene.path("work"),
                "-cp",
                System.getProperty("java.class.path"),
                Demo.class.getName()));
    command.addAll(arguments);
    return command;
  }
}
