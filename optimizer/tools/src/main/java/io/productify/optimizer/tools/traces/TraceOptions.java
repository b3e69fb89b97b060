package io.productify.optimizer.tools.traces;

import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * What a user says about a trace. Whatever is empty is found from the file.
 *
 * @param stepSeconds between two points, 1 to 86400
 * @param columns names of the columns or series to add up
 * @param zone of times that have none
 * @param values what the numbers count
 * @param decimalMark point or comma
 * @param dayFirst whether 01/02/2026 is in February
 */
public record TraceOptions(
    OptionalInt stepSeconds,
    List<String> columns,
    ZoneId zone,
    Optional<Values> values,
    Optional<Character> decimalMark,
    Optional<Boolean> dayFirst) {

  /** What the numbers of a trace count. */
  public enum Values {
    PER_SECOND,
    PER_MINUTE,
    /** Requests from one row to the next. */
    PER_ROW,
    /** Requests since the start of a process. */
    COUNTER
  }

  TraceOptions with(Optional<Character> otherMark, Optional<Boolean> otherOrder) {
    return new TraceOptions(stepSeconds, columns, zone, values, otherMark, otherOrder);
  }
}
