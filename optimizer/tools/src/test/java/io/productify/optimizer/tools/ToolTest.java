package io.productify.optimizer.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.tools.commands.Commands;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Set;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class ToolTest {

  private static String remarksAfter(String... arguments) {
    StringWriter err = new StringWriter();
    CommandLine commands =
        Outcome.commandLine()
            .addSubcommand(new Commands.Pause())
            .setErr(new PrintWriter(err, true));
    Tool.nameUnusedVariables(
        commands.parseArgs(arguments), Set.of("OPTIMIZER_TLS_KEY_FILE", "PATH"));
    return err.toString();
  }

  @Test
  void aCommandNamesTheVariablesThatItHasNotUsed() {
    assertThat(remarksAfter("report").strip())
        .isEqualTo("optimizer report: warning: this command has not used OPTIMIZER_TLS_KEY_FILE");
  }

  @Test
  void neitherTheHelpNorACommandInTheServicesContainerNamesThem() {
    assertThat(remarksAfter("report", "--help")).isEmpty();
    assertThat(remarksAfter("doctor")).isEmpty();
    assertThat(remarksAfter("pause", "--all")).isEmpty();
  }
}
