package io.productify.swarm.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.client.Seconds;
import io.productify.swarm.Made;
import io.productify.swarm.docker.Service;
import io.productify.swarm.labels.Labels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The flags, variables and labels of a release are still read, and others are named. */
class ReleasedNamesTest {

  private static List<String> released(String kind) throws IOException {
    return Files.readAllLines(Path.of("../optimizer/releases/names.txt")).stream()
        .filter(line -> line.startsWith(kind + " "))
        .map(line -> line.substring(kind.length() + 1))
        .toList();
  }

  @Test
  void commandsAndFlags() throws IOException {
    CommandLine swarmctl = new CommandLine(new Main());
    Set<String> flags = new TreeSet<>(swarmctl.getCommandSpec().optionsMap().keySet());
    swarmctl
        .getSubcommands()
        .forEach((name, command) ->
            command.getCommandSpec().optionsMap().keySet().forEach(f -> flags.add(name + " " + f)));
    assertThat(released("flag swarmctl")).isNotEmpty().isSubsetOf(flags);
  }

  /** A label that swarmctl no longer knew would go to the optimizer, which refuses it. */
  @Test
  void labels() throws IOException {
    assertThat(released("label"))
        .isNotEmpty()
        .allSatisfy(label -> {
          Service service =
              Service.of(Made.service(1).with("Spec/Labels", Map.of("swarmctl." + label, "true")));
          assertThat(new Labels(service).overrides()).doesNotContainKey(label);
        });
  }

  @Test
  void theKnownVariablesAreThoseThatAreRead() throws IOException {
    Set<String> read = new TreeSet<>();
    try (Stream<Path> files = Files.walk(Path.of("src/main"))) {
      for (Path file :
          files.filter(f -> Files.isRegularFile(f) && !f.endsWith("Variables.java")).toList()) {
        Pattern.compile("SWARMCTL_[A-Z_]+")
            .matcher(Files.readString(file))
            .results()
            .map(MatchResult::group)
            .forEach(read::add);
      }
    }
    assertThat(Variables.KNOWN).hasSameElementsAs(read).containsAll(released("variable"));
  }

  @Test
  void anUnknownVariableGetsTheNearestName() {
    assertThat(Variables.warnings(Set.of("SWARMCTL_TRAEFFIK", "SWARMCTL_CADVISOR", "PATH")))
        .containsExactly(
            "SWARMCTL_TRAEFFIK is unknown and has no effect (did you mean SWARMCTL_TRAEFIK?)");
  }

  @Test
  void aTimeIsSecondsOrADuration() {
    assertThat(Stream.of("90", "90s", "1m30s", "1 min 30 s").map(new Seconds()::convert))
        .containsOnly(90);
  }
}
