package io.productify.optimizer.adapters.prometheus.client;

import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.TimeGrid;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/**
 * A successful answer of the query API.
 *
 * @param asked names of the metrics that were asked for, for messages
 * @param series the series of the answer, perhaps none
 * @param warnings warnings about a partial answer, without remarks on the query
 */
public record PrometheusAnswer(
    List<String> asked, List<SampleSeries> series, List<String> warnings) {

  /** An answer without series. */
  public static final PrometheusAnswer NONE = new PrometheusAnswer(List.of(), List.of(), List.of());

  /** Prefix of a remark on the query, which some versions add to the warnings. */
  private static final String REMARK = "PromQL info:";

  private static final String IN_PART = "Prometheus responded only in part";

  /** Tells whether the answer is complete. */
  public boolean whole() {
    return warnings.isEmpty();
  }

  public DataQuality quality() {
    return whole() ? DataQuality.COMPLETE : DataQuality.of(DataQuality.Defect.PARTIAL, IN_PART);
  }

  public PrometheusAnswer with(List<SampleSeries> part) {
    return new PrometheusAnswer(asked, part, warnings);
  }

  /** Returns this answer with that of a later range. */
  PrometheusAnswer followedBy(PrometheusAnswer later) {
    PrometheusAnswer both = joined(asked, List.of(this, later));
    Map<Map<String, String>, SampleSeries> whole = new LinkedHashMap<>();
    both.series().forEach(one -> whole.merge(one.labels(), one, SampleSeries::followedBy));
    return both.with(List.copyOf(whole.values()));
  }

  /** Returns the series and the warnings of several answers. */
  public static PrometheusAnswer joined(List<String> asked, List<PrometheusAnswer> answers) {
    return new PrometheusAnswer(
        asked,
        answers.stream().flatMap(one -> one.series().stream()).toList(),
        answers.stream().flatMap(one -> one.warnings().stream()).toList());
  }

  /** Returns the first value of one of several joined queries; {@code NaN} if there is none. */
  public double value(String query) {
    return finite(series(query)).findFirst().orElse(Double.NaN);
  }

  /** Returns the series of a complete answer; throws if it is partial. */
  public List<SampleSeries> requireWhole() {
    if (!whole()) {
      throw QueryFailure.unusable(asked, "it responded only in part");
    }
    return series;
  }

  /** Returns the series that answer one of several joined queries. */
  public List<SampleSeries> series(String query) {
    List<SampleSeries> found = new ArrayList<>();
    for (SampleSeries one : series) {
      if (one.label(PromQl.SERIES).equals(query)) {
        found.add(one);
      }
    }
    return found;
  }

  /** Returns the sum of those series on a grid, by the rule of {@link SampleSeries#sum}. */
  public double[] sum(String query, TimeGrid grid) {
    return SampleSeries.sum(series(query), grid);
  }

  /** Returns the finite values of some series. */
  public static DoubleStream finite(List<SampleSeries> series) {
    return series.stream()
        .flatMapToDouble(one -> Arrays.stream(one.values()))
        .filter(Double::isFinite);
  }

  /**
   * Reads the body of an answer.
   *
   * @param range whether each series has many samples; else it has one
   * @throws DecodeException if the body is no usable answer; the message quotes none of it, and
   *     there is no cause that would
   */
  static PrometheusAnswer parse(List<String> asked, boolean range, String body) {
    JsonObject root = object(body);
    if (!"success".equals(root.getValue("status"))) {
      throw new DecodeException("the response does not say success");
    }
    JsonObject data = expect(JsonObject.class, root.getValue("data"), "data");
    String type = range ? "matrix" : "vector";
    if (!type.equals(data.getValue("resultType"))) {
      throw new DecodeException("the result type is not " + type);
    }
    List<SampleSeries> series = new ArrayList<>();
    for (Object element : expect(JsonArray.class, data.getValue("result"), "result")) {
      series.add(samples(expect(JsonObject.class, element, "a series"), range));
    }
    List<String> warnings = new ArrayList<>();
    if (root.getValue("warnings") != null) {
      expect(JsonArray.class, root.getValue("warnings"), "warnings")
          .forEach(warning -> warnings.add(String.valueOf(warning)));
    }
    warnings.removeIf(warning -> warning.startsWith(REMARK));
    if (Boolean.TRUE.equals(root.getValue("isPartial"))) {
      warnings.add("isPartial: a storage node of VictoriaMetrics did not respond");
    }
    return new PrometheusAnswer(asked, series, warnings);
  }

  private static JsonObject object(String body) {
    try {
      return new JsonObject(body);
    } catch (DecodeException e) {
      throw new DecodeException("the response is not JSON, or is cut short");
    }
  }

  private static <T> T expect(Class<T> type, @Nullable Object value, String what) {
    if (!type.isInstance(value)) {
      throw new DecodeException(what + " is missing or of the wrong type");
    }
    return type.cast(value);
  }

  private static SampleSeries samples(JsonObject one, boolean range) {
    Object field = one.getValue(range ? "values" : "value");
    if (field == null) {
      // A series of native histograms has samples of another kind only.
      return new SampleSeries(Map.of(), new double[0], new double[0]);
    }
    JsonArray pairs = expect(JsonArray.class, field, "a sample");
    if (!range) {
      pairs = new JsonArray().add(pairs);
    }
    double[] times = new double[pairs.size()];
    double[] values = new double[pairs.size()];
    for (int i = 0; i < times.length; i++) {
      JsonArray pair = expect(JsonArray.class, pairs.getValue(i), "a sample");
      if (pair.size() != 2) {
        throw new DecodeException("a sample is not a pair");
      }
      times[i] = expect(Number.class, pair.getValue(0), "a time").doubleValue();
      values[i] = number(pair.getValue(1));
    }
    return new SampleSeries(labels(one.getValue("metric")), times, values);
  }

  private static Map<String, String> labels(@Nullable Object metric) {
    Map<String, String> labels = new HashMap<>();
    if (metric instanceof JsonObject object) {
      object.forEach(label -> labels.put(label.getKey(), String.valueOf(label.getValue())));
    }
    return labels;
  }

  /** Reads a value; null, NaN and the infinities are missing. */
  private static double number(@Nullable Object value) {
    if (value == null) {
      return Double.NaN;
    }
    String text = expect(String.class, value, "a value");
    if (text.equals("NaN") || text.endsWith("Inf")) {
      return Double.NaN;
    }
    try {
      return Double.parseDouble(text);
    } catch (NumberFormatException e) {
      throw new DecodeException("a value is not a number");
    }
  }
}
