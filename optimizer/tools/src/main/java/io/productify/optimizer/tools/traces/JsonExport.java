package io.productify.optimizer.tools.traces;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the series in the JSON of Prometheus, VictoriaMetrics, CloudWatch, Datadog, InfluxDB and
 * Grafana, at whatever depth they are. A series has pairs of time and value, a list of times beside
 * a list of values, or objects with both.
 */
final class JsonExport {

  private static final JsonMapper JSON =
      JsonMapper.builder().enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS).build();

  private static final Pattern BEGINNING = Pattern.compile("\\{\\s*\"|\\[\\s*[\\[{\\]]");
  private static final String TIME = "_?time(stamp(_seconds)?)?";

  private final Samples samples;
  private final TimeCells times;
  private final NumberCells numbers = new NumberCells('.');
  private boolean cloudWatch;

  private JsonExport(Samples samples, TraceOptions options) {
    this.samples = samples;
    this.times = new TimeCells(options, "");
  }

  static boolean begins(String head) {
    return BEGINNING.matcher(head).lookingAt();
  }

  static Samples read(String text, Samples samples, TraceOptions options) throws IOException {
    JsonExport export = new JsonExport(samples, options);
    try (MappingIterator<JsonNode> documents =
        JSON.readerFor(JsonNode.class).readValues(JSON.createParser(text))) {
      while (documents.hasNextValue()) {
        export.search(documents.nextValue(), "value");
      }
    } catch (JacksonException e) {
      JsonLocation place = e.getLocation() == null ? JsonLocation.NA : e.getLocation();
      throw new Mistake(
          "line %d, column %d: the JSON is invalid or cut off",
          place.getLineNr(), place.getColumnNr());
    }
    if (samples.size() == 0) {
      throw new Mistake(
          "the JSON has no series: save the response to a range query that finds one");
    }
    export.times.requireEpoch();
    samples.describe(
        "the times of the JSON (" + export.times.zones() + ")",
        options.columns(),
        export.cloudWatch);
    return samples;
  }

  private void search(JsonNode node, String outerName) {
    check(node);
    String name = name(node, outerName);
    JsonNode stamps = field(node, "timestamps|times");
    JsonNode values = field(node, "values");
    if (stamps.isArray() && values.isArray()) {
      addLists(name, stamps, values, 0);
    } else if (node.has("schema") && node.at("/data/values").isArray()) {
      addLists(name, node.at("/data/values/0"), node.at("/data/values"), 1);
    } else if (node.path("columns").isArray() && values.isArray()) {
      for (int column = 1; column < node.path("columns").size(); column++) {
        addRows(name + " " + node.path("columns").path(column).asText(), values, column);
      }
    } else if (node.isArray() && node.path(0).size() == 2 && node.path(0).path(0).isValueNode()) {
      addRows(name, node, 1);
    } else if (field(node, TIME).isValueNode() && field(node, "_?value|sum").isValueNode()) {
      add(name, field(node, TIME), field(node, "_?value|sum"));
    } else if (node.isArray()) {
      node.forEach(child -> search(child, name));
    } else {
      for (Map.Entry<String, JsonNode> child : node.properties()) {
        // Grafana and Datadog repeat the question, and describe the answer.
        if (!child.getKey().matches("request|unit|meta")) {
          search(child.getValue(), name);
        }
      }
    }
  }

  private void check(JsonNode node) {
    if (node.path("status").asText().equals("error")) {
      throw new Mistake("is an error response: %s", Mistake.quoted(node.path("error").asText()));
    }
    if (node.path("resultType").asText().equals("vector")) {
      throw new Mistake("is the response to an instant query: ask /api/v1/query_range");
    }
    cloudWatch |= node.has("MetricDataResults") || node.has("Datapoints");
    if (node.hasNonNull("NextToken") || !node.path("warnings").isEmpty()) {
      samples.warnings().add("the response says that it is partial: export it again");
    }
  }

  private static JsonNode field(JsonNode node, String names) {
    return node.properties().stream()
        .filter(field -> field.getKey().matches("(?i)" + names))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse(MissingNode.getInstance());
  }

  private static String name(JsonNode node, String outerName) {
    String name =
        Stream.of("/Label", "/expression", "/metric", "/name", "/tags", "/schema/fields/1/labels")
            .map(node::at)
            .map(part -> part.isObject() ? labels(part) : part.asText())
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining(" "));
    return name.isEmpty() ? outerName : name;
  }

  private static String labels(JsonNode labels) {
    return labels.properties().stream()
        .map(label -> label.getKey() + "=" + label.getValue().asText())
        .collect(Collectors.joining(",", "{", "}"));
  }

  /** Adds a list of values, or each list from one on. */
  private void addLists(String name, JsonNode stamps, JsonNode values, int first) {
    if (values.path(0).isArray()) {
      for (int i = first; i < values.size(); i++) {
        addLists(values.size() > first + 1 ? name + " " + (i + 1) : name, stamps, values.get(i), 0);
      }
    } else if (stamps.size() != values.size()) {
      throw new Mistake(
          "%s has %d times and %d values", Mistake.quoted(name), stamps.size(), values.size());
    } else {
      for (int i = 0; i < stamps.size(); i++) {
        add(name, stamps.get(i), values.get(i));
      }
    }
  }

  private void addRows(String name, JsonNode rows, int column) {
    rows.forEach(row -> add(name, row.path(0), row.path(column)));
  }

  private void add(String name, JsonNode time, JsonNode value) {
    int point = samples.size() + 1;
    try {
      samples.add(
          new Samples.Name(name, List.of()),
          times.read(time.asText(), point, Double.NaN),
          numbers.read(value.isContainerNode() ? value.toString() : value.asText(), point),
          point);
    } catch (Mistake e) {
      throw new Mistake("point %d: %s", point, String.valueOf(e.getMessage()));
    }
  }
}
