package io.productify.optimizer.tools.traces;

import io.productify.optimizer.tools.traces.TraceOptions.Values;
import java.util.List;
import java.util.regex.Pattern;

/** Tells from the names of series what their numbers count. */
final class ValueNames {

  private static final Pattern PER_SECOND =
      Pattern.compile("(?i)\\b(rps|i?rate|period)\\b|per[ _]?sec|/ ?s(ec(ond)?)?\\b|/ ?\\d");

  private static final Pattern PER_MINUTE =
      Pattern.compile("(?i)\\brpm\\b|per[ _]?min(ute)?\\b|/ ?min(ute)?\\b");

  private static final Pattern PER_ROW = Pattern.compile("RequestCount|\\.as_count\\(\\)");

  /** CloudWatch's metrics of requests are sums over its period. */
  private static final Pattern PER_PERIOD = Pattern.compile("Count|Requests|Invocations");

  private ValueNames() {}

  static Values of(Samples samples) {
    List<String> names = samples.chosen().stream().map(Samples.Name::text).toList();
    List<Values> found =
        names.stream().map(name -> of(name, samples.isFromCloudWatch())).distinct().toList();
    if (found.size() > 1) {
      throw new Mistake(
          "%s seem to have different units: choose with --column, or give --values",
          Samples.listed(names));
    }
    return found.get(0);
  }

  private static Values of(String name, boolean cloudWatch) {
    if (PER_MINUTE.matcher(name).find()) {
      return Values.PER_MINUTE;
    }
    boolean counts =
        PER_ROW.matcher(name).find() || (cloudWatch && PER_PERIOD.matcher(name).find());
    return counts && !PER_SECOND.matcher(name).find() ? Values.PER_ROW : Values.PER_SECOND;
  }
}
