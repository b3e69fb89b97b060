package io.productify.optimizer.tools.exporter;

import io.productify.optimizer.load.Series;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntFunction;

/** Generates the synthetic recordings that the optimizer reads when it runs on test data. */
public final class Recordings {

  private static final int DAY_MINUTES = 1440;
  private static final double CPU_MHZ = 500;
  private static final double MEMORY_BYTES = 256 * 1024 * 1024;

  /** Ten minutes at this rate leave 60 items in the queue, which need 12 replicas. */
  private static final double QUEUE_BATCH_PER_SECOND = 0.5;

  private static final double QUEUE_BASE_PER_SECOND = 0.3;
  private static final double QUEUE_CAPACITY_PER_SECOND = 0.4;

  private Recordings() {}

  /**
   * Returns a recording as CSV with one row per minute.
   *
   * @throws IllegalArgumentException if the name is unknown
   */
  public static String csv(String name) {
    return switch (name) {
      case "diurnal" -> csv(2 * DAY_MINUTES, wave(new LoadShape(60, 900, 250, 2), 20260101));
      case "bursty" -> csv(DAY_MINUTES, wave(new LoadShape(80, 80, 500, 12), 20260102));
      case "bookshop" -> csv(5 * DAY_MINUTES, Recordings::bookshop);
      case "idle" -> csv(240, minute -> resting());
      case "queue-heavy" -> queueHeavy();
      case "cold-start" -> csv(240, Recordings::coldStart);
      default -> throw new IllegalArgumentException("there is no recording named " + name);
    };
  }

  private static IntFunction<Map<Series, Double>> wave(LoadShape shape, long seed) {
    SyntheticLoad load = new SyntheticLoad(shape, seed);
    return minute -> load.at(minute * 60.0);
  }

  /**
   * Five days from 07:30 on, with noise: 150 requests/s, and 700 to 900 from 08:00 to 20:00. On the
   * first day a burst adds 250 from 13:00 to 13:50, and from 16:00 to 16:40 the database is down,
   * so that requests fail at once.
   */
  private static Map<Series, Double> bookshop(int minute) {
    double hours = 7.5 + minute / 60.0;
    double hour = hours % 24;
    double open = Math.max(0, Math.min(1, Math.min(12 * (hour - 8), 2 * (20.5 - hour))));
    double burst = Math.max(0, Math.min(1, 4 * Math.min(hours - 13, 13 + 5 / 6.0 - hours)));
    double rate =
        150 + open * (550 + 200 * StrictMath.sin(Math.PI * (hour - 8) / 12)) + 250 * burst;
    Map<Series, Double> load = resting();
    load.put(
        Series.REQUEST_RATE,
        Math.rint(
            new SyntheticLoad(new LoadShape(rate, rate, 0, 0), 20260104)
                .requestsPerSecond(minute * 60.0)));
    load.put(Series.RESPONSE_TIME, hours >= 16 && hours < 16 + 2 / 3.0 ? 0.005 : 0.1);
    return load;
  }

  /** Returns an idle load: without requests there are no response times. */
  private static Map<Series, Double> resting() {
    Map<Series, Double> load = new EnumMap<>(Series.class);
    for (Series series : Series.exported()) {
      load.put(series, 0.0);
    }
    load.remove(Series.RESPONSE_TIME);
    load.remove(Series.QUEUE_PROCESS_TIME);
    return load;
  }

  /** Requests wait in the last 5 minutes and, because the recording repeats, in the first 15. */
  private static Map<Series, Double> coldStart(int minute) {
    Map<Series, Double> load = resting();
    boolean held = minute >= 235 || minute < 15;
    load.put(Series.ACTIVATOR_PENDING_REQUESTS, held ? 3.0 : 0.0);
    return load;
  }

  /** Few requests, but every hour a batch arrives in the queue for ten minutes. */
  private static String queueHeavy() {
    IntFunction<Map<Series, Double>> web = wave(new LoadShape(20, 60, 0, 0), 20260103);
    double[] waiting = {0};
    return csv(
        DAY_MINUTES,
        minute -> {
          Map<Series, Double> load = web.apply(minute);
          double arriving = minute % 60 < 10 ? QUEUE_BATCH_PER_SECOND : QUEUE_BASE_PER_SECOND;
          double processed = Math.min(QUEUE_CAPACITY_PER_SECOND, arriving + waiting[0] / 60);
          waiting[0] += (arriving - processed) * 60;
          load.put(Series.QUEUE_ARRIVAL_RATE, arriving);
          load.put(Series.QUEUE_PROCESSED_RATE, processed);
          load.put(Series.QUEUE_WAITING, waiting[0]);
          load.put(
              Series.QUEUE_PROCESS_TIME, 4 * load.getOrDefault(Series.QUEUE_PROCESS_TIME, 0.0));
          return load;
        });
  }

  private static String csv(int minutes, IntFunction<Map<Series, Double>> load) {
    StringBuilder text = new StringBuilder();
    for (Series series : Series.exported()) {
      text.append(series.name().toLowerCase(Locale.ROOT)).append(',');
    }
    text.append("cpu_mhz,memory_bytes\n");
    for (int minute = 0; minute < minutes; minute++) {
      Map<Series, Double> row = load.apply(minute);
      for (Series series : Series.exported()) {
        Double value = row.get(series);
        text.append(value == null ? "" : number(value)).append(',');
      }
      text.append(number(CPU_MHZ)).append(',').append(number(MEMORY_BYTES)).append('\n');
    }
    return text.toString();
  }

  private static String number(double value) {
    BigDecimal rounded = BigDecimal.valueOf(value).setScale(4, RoundingMode.HALF_UP);
    return rounded.signum() == 0 ? "0" : rounded.stripTrailingZeros().toPlainString();
  }
}
