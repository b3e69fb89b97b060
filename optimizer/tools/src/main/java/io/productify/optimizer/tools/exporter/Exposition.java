package io.productify.optimizer.tools.exporter;

import io.productify.optimizer.load.Allocation;
import io.productify.optimizer.load.MetricNames;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;

/** Writes the series of the demo in the Prometheus text format, version 0.0.4. */
final class Exposition {

  static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

  private final Map<ScalingTarget, DemoApp.View> apps = new LinkedHashMap<>();
  private final StringBuilder text = new StringBuilder();

  /** Takes the state of each application at a second. */
  Exposition(Map<ScalingTarget, DemoApp> served, double second) {
    served.forEach((target, app) -> apps.put(target, app.view(second)));
  }

  /** Returns all series, for allocations of a size. */
  String write(Allocation size) {
    Series.allMetrics().forEach(this::metric);
    allocations(MetricNames.ALLOCS_CPU_ALLOCATED, "MHz allocated.", size.cpuMhz());
    allocations(MetricNames.ALLOCS_MEMORY_ALLOCATED, "Bytes allocated.", size.memoryBytes());
    return text.toString();
  }

  private void metric(Series.Metric metric) {
    String name = metric.defaultName();
    head(name, metric.meaning() + ".", metric.counter() ? "counter" : "gauge");
    apps.forEach((target, view) ->
        sample(
            name,
            label(MetricNames.APP_LABEL, target.app()),
            view.samples().getOrDefault(metric, 0.0)));
  }

  private void allocations(String name, String help, double value) {
    head(name, help, "gauge");
    apps.forEach((target, view) -> {
      for (int i = 0; i < view.replicas(); i++) {
        sample(name, allocation(target, i), value);
      }
    });
  }

  private static String allocation(ScalingTarget target, int index) {
    byte[] seed = (target.app() + " " + index).getBytes(StandardCharsets.UTF_8);
    return String.join(
        ",",
        label("alloc_id", UUID.nameUUIDFromBytes(seed).toString()),
        label("job", target.app()),
        label(MetricNames.TASK_GROUP_LABEL, target.group()),
        label(MetricNames.TASK_LABEL, target.task()));
  }

  private void head(String name, String help, String type) {
    text.append("# HELP ").append(name).append(' ').append(help).append('\n');
    text.append("# TYPE ").append(name).append(' ').append(type).append('\n');
  }

  private void sample(String name, String labels, double value) {
    text.append(name).append('{').append(labels).append("} ").append(value).append('\n');
  }

  private static String label(String name, String value) {
    String escaped = value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    return name + "=\"" + escaped + "\"";
  }
}
