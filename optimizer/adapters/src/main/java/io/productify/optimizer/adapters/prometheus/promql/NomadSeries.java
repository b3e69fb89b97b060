package io.productify.optimizer.adapters.prometheus.promql;

import io.productify.optimizer.load.MetricNames;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Selects Nomad's series of one target, by those of namespace, job, group and task that its policy
 * names. Nomad's label {@code job} is {@code exported_job} in Prometheus, unless the scrape has
 * {@code honor_labels}; both are read.
 */
public record NomadSeries(ScalingTarget target) {

  public static final String NAMESPACE = "namespace";
  public static final String JOB = "job";
  public static final String EXPORTED_JOB = "exported_job";

  public NomadSeries {
    target = target.replicas();
  }

  /** Returns the series of a metric that each task of an allocation has. */
  public String ofTask(String metric) {
    return ofTask(metric, UnaryOperator.identity());
  }

  /** Returns an expression, such as a rate, of the series of a task. */
  public String ofTask(String metric, UnaryOperator<String> expression) {
    return select(metric, target.task(), expression);
  }

  /** Returns the series of a metric of the whole group. */
  public String ofGroup(String metric) {
    return ofGroup(metric, UnaryOperator.identity());
  }

  /** Returns an expression of the series of the whole group. */
  public String ofGroup(String metric, UnaryOperator<String> expression) {
    return select(metric, "", expression);
  }

  /** Tells whether the group is known well enough to leave out the task. */
  public boolean knowsGroup() {
    return !target.group().isEmpty() || !target.identity().job().isEmpty();
  }

  /** Returns the number of jobs that have such series. */
  public static String countJobs(String series) {
    // The label job of a scrape names no job of Nomad, so it counts only without exported_job.
    String named =
        "label_replace(%s,\"%s\",\"$1\",\"%s\",\"(.+)\")".formatted(series, JOB, EXPORTED_JOB);
    return "count(count by (%s, %s) (%s))".formatted(NAMESPACE, JOB, named);
  }

  private String select(String metric, String task, UnaryOperator<String> expression) {
    List<LabelMatcher> known = new ArrayList<>();
    add(known, NAMESPACE, target.identity().namespace());
    add(known, MetricNames.TASK_GROUP_LABEL, target.group());
    add(known, MetricNames.TASK_LABEL, task);
    String job = target.identity().job();
    String series =
        PromQl.whereExported(new Selector(metric, known), JOB, job)
            .map(PromQl::selector)
            .map(expression)
            .collect(Collectors.joining(" or "));
    return job.isEmpty() ? series : "(" + series + ")";
  }

  private static void add(List<LabelMatcher> matchers, String label, String value) {
    if (!value.isEmpty()) {
      matchers.add(PromQl.equal(label, value));
    }
  }
}
