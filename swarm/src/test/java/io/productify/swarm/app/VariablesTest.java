package io.productify.swarm.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.client.Seconds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** swarmctl names the variables that it does not read. */
class VariablesTest {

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
    assertThat(Variables.KNOWN).hasSameElementsAs(read);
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
