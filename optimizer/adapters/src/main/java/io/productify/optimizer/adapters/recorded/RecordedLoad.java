package io.productify.optimizer.adapters.recorded;

import io.productify.optimizer.load.Allocation;
import io.productify.optimizer.load.Series;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import tech.tablesaw.api.ColumnType;
import tech.tablesaw.api.Table;
import tech.tablesaw.io.csv.CsvReadOptions;

/**
 * A recording with one row for each minute, played in a loop.
 *
 * <p>An empty cell is a missing sample.
 */
public final class RecordedLoad {

  private static final int ROW_SECONDS = 60;

  private final Map<Series, double[]> columns = new EnumMap<>(Series.class);
  private final double[] cpuMhz;
  private final double[] memoryBytes;

  private RecordedLoad(Table table) {
    for (Series series : Series.exported()) {
      columns.put(
          series, table.doubleColumn(series.name().toLowerCase(Locale.ROOT)).asDoubleArray());
    }
    cpuMhz = table.doubleColumn("cpu_mhz").asDoubleArray();
    memoryBytes = table.doubleColumn("memory_bytes").asDoubleArray();
    if (cpuMhz.length == 0) {
      throw new IllegalArgumentException("a recording must have at least one row");
    }
  }

  /** Loads {@code recorded/<name>.csv} from the class path; slow the first time. */
  public static RecordedLoad load(String name) {
    String path = "/recorded/" + name + ".csv";
    try (InputStream in = RecordedLoad.class.getResourceAsStream(path)) {
      if (in == null) {
        throw new IllegalStateException(path + " is not on the class path");
      }
      CsvReadOptions options =
          CsvReadOptions.builder(new InputStreamReader(in, StandardCharsets.UTF_8))
              .columnTypes(column -> ColumnType.DOUBLE)
              .build();
      return new RecordedLoad(Table.read().usingOptions(options));
    } catch (IOException e) {
      throw new UncheckedIOException(path + " cannot be read", e);
    }
  }

  /** Returns the value of a series at a position, {@code NaN} where it is missing. */
  public double value(Series series, double second) {
    double[] column = columns.get(series);
    if (column == null) {
      throw new IllegalArgumentException("no column for " + series);
    }
    return column[row(second)];
  }

  /**
   * Returns the mean of a series over the time before a position: at least one row, at most the
   * whole recording; {@code NaN} if all samples are missing.
   */
  double mean(Series series, double second, double lengthSeconds) {
    int rows = (int) Math.min(cpuMhz.length, Math.max(1, Math.round(lengthSeconds / ROW_SECONDS)));
    double[] column = Objects.requireNonNull(columns.get(series));
    double sum = 0;
    int known = 0;
    for (int back = 0, row = row(second); back < rows; back++) {
      double value = column[row < back ? row - back + column.length : row - back];
      if (!Double.isNaN(value)) {
        sum += value;
        known++;
      }
    }
    return sum / known;
  }

  Optional<Allocation> allocation(double second) {
    int row = row(second);
    return Double.isNaN(cpuMhz[row]) || Double.isNaN(memoryBytes[row])
        ? Optional.empty()
        : Optional.of(new Allocation(cpuMhz[row], memoryBytes[row]));
  }

  /** Positions before the start and after the end continue in the loop. */
  private int row(double second) {
    return (int) Math.floorMod((long) Math.floor(second / ROW_SECONDS), (long) cpuMhz.length);
  }
}
