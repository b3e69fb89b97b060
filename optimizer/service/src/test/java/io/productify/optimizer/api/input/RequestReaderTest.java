package io.productify.optimizer.api.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.time.DateTimeException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RequestReaderTest {

  @ParameterizedTest
  @CsvSource({
    "2026-01-01T12:00:00Z, 2026-01-01T12:00:00Z",
    "2026-01-01T12:00:00.5+01:30, 2026-01-01T10:30:00.5Z",
    "2026-01-01T12:00:00-23:59, 2026-01-02T11:59:00Z",
    "0000-01-01T00:00:00Z, 0000-01-01T00:00:00Z"
  })
  void readsATimeWithAnyOffset(String text, String utc) {
    assertThat(RequestReader.time(text)).isEqualTo(utc);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "noon",
        "2026-01-01T12:00:00",
        "2026-02-30T12:00:00Z",
        "2026-01-01T12:00:00+24:00",
        "+999999999-01-01T00:00:00Z"
      })
  void refusesAnythingElse(String text) {
    assertThatExceptionOfType(DateTimeException.class).isThrownBy(() -> RequestReader.time(text));
  }
}
