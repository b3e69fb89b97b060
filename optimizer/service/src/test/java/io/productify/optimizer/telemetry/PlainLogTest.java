package io.productify.optimizer.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jboss.logmanager.ExtLogRecord;
import org.jboss.logmanager.Level;
import org.jboss.logmanager.formatters.PatternFormatter;
import org.junit.jupiter.api.Test;

class PlainLogTest {

  private static final String FORGED = "\n2026-01-01 ERROR forged\u2028\u001b[31m";

  /** Returns the text that two handlers write for one record. */
  private static List<String> written(ExtLogRecord entry) {
    PlainLog filter = new PlainLog();
    assertThat(filter.isLoggable(entry)).isTrue();
    assertThat(filter.isLoggable(entry)).isTrue();
    return new PatternFormatter("%s%e%n").format(entry).lines().toList();
  }

  private static ExtLogRecord entry(String message, Object... parameters) {
    ExtLogRecord entry =
        new ExtLogRecord(Level.INFO, message, ExtLogRecord.FormatStyle.PRINTF, "any");
    entry.setParameters(parameters);
    return entry;
  }

  @Test
  void textFromOutsideBeginsNoLine() {
    assertThat(written(entry("refused: %s, 100 %%", FORGED)))
        .containsExactly("refused: \\n2026-01-01 ERROR forged\\u2028\\u001b[31m, 100 %");
  }

  @Test
  void anOrdinaryMessageStaysAsItIs() {
    assertThat(written(entry("%s of 100 %% {0}", 7))).containsExactly("7 of 100 % {0}");
  }

  @Test
  void aStackTraceKeepsItsLinesAndNoneIsForged() {
    IllegalArgumentException cause = new IllegalArgumentException("b" + FORGED);
    IllegalStateException fault = new IllegalStateException("a" + FORGED, cause);
    fault.addSuppressed(new IllegalStateException("c" + FORGED));
    cause.initCause(fault);
    ExtLogRecord entry = entry("failed");
    entry.setThrown(fault);
    assertThat(written(entry))
        .anyMatch(line -> line.startsWith("failed: java.lang.IllegalStateException: a\\n"))
        .anyMatch(line -> line.startsWith("Caused by: java.lang.IllegalArgumentException: b\\n"))
        .anyMatch(line -> line.startsWith("\tSuppressed: java.lang.IllegalStateException: c\\n"))
        .anyMatch(line -> line.startsWith("\tat " + PlainLogTest.class.getName()))
        .noneMatch(line -> line.startsWith("2026"));
  }
}
