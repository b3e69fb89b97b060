package io.productify.optimizer.adapters.prometheus.settings;

import static io.productify.optimizer.adapters.prometheus.settings.YamlFields.require;
import static io.productify.optimizer.adapters.prometheus.settings.YamlFields.within;

import io.productify.optimizer.adapters.prometheus.promql.NomadSeries;
import io.productify.optimizer.load.source.Endings;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.LoadSource;
import io.productify.optimizer.load.source.LoadSource.Convention;
import io.productify.optimizer.load.source.LoadSource.ResponseTime;
import io.productify.optimizer.load.source.ModelSeries;
import io.productify.optimizer.load.source.Naming;
import io.productify.optimizer.load.source.QueueSeries;
import io.productify.optimizer.load.source.Selector;
import io.productify.optimizer.load.source.Sight;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads load sources from YAML: the shipped {@code load-sources.yml}, and a user's own file. */
public final class LoadSourceFile {

  private static final List<String> SOURCE_KEYS = List.of("conventions", "per_replica", "sees");
  private static final List<String> CALLER_KEYS =
      List.of("name_labels", "requests", "namespace_label");
  private static final List<String> CONVENTION_KEYS =
      List.of(
          "name_labels",
          "requests",
          "matchers",
          "name_pattern",
          "scope_labels",
          "namespace_label",
          "errors",
          "refused",
          "abandoned",
          "without_work",
          "served_elsewhere",
          "arrivals",
          "retries",
          "in_progress",
          "failed_at_callers",
          "blind_spots",
          "histogram",
          "gauge",
          "unit",
          "ready",
          "pool_size",
          "model");
  private static final List<String> MODEL_KEYS =
      List.of(
          "prompt_tokens",
          "cached_tokens",
          "transferred_tokens",
          "generated_tokens",
          "token_time",
          "waiting",
          "deferred",
          "running",
          "cache",
          "rejected",
          "split",
          "first_token_seconds");
  private static final List<String> QUEUE_KEYS =
      List.of(
          "name_labels",
          "backlog",
          "done",
          "offset",
          "unacknowledged",
          "started",
          "active",
          "worker_labels",
          "held",
          "arrivals",
          "default_queue",
          "kind_label",
          "drops",
          "stream",
          "consumers",
          "setup",
          "partition_labels",
          "rebalance_seconds",
          "outlives_workers",
          "matchers",
          "name_pattern",
          "scope_labels",
          "namespace_label",
          "blind_spots");

  /** The sources that every optimizer knows. */
  public static final List<LoadSource> SHIPPED = read(YamlFields.shipped("/load-sources.yml"));

  private LoadSourceFile() {}

  /**
   * Returns the shipped sources and those of a file, which replace shipped ones of the same name.
   *
   * @throws IllegalArgumentException if the file is invalid; the message names the place
   */
  public static List<LoadSource> shippedAnd(Path file) {
    Map<String, LoadSource> sources = new LinkedHashMap<>();
    SHIPPED.forEach(source -> sources.put(source.name(), source));
    YamlFields.file("optimizer.load-sources-file", file, LoadSourceFile::read)
        .forEach(source -> sources.put(source.name(), source));
    return List.copyOf(sources.values());
  }

  private static List<LoadSource> read(Map<?, ?> entries) {
    return entries.entrySet().stream()
        .map(entry -> {
          String name = String.valueOf(entry.getKey());
          return within("source " + name, () -> source(name, entry.getValue()));
        })
        .toList();
  }

  private static LoadSource source(String name, @Nullable Object given) {
    YamlFields fields = YamlFields.of(given, SOURCE_KEYS);
    boolean perReplica = fields.flag("per_replica");
    return new LoadSource(
        name,
        perReplica,
        Set.copyOf(fields.each("sees", Sight::parse)),
        fields.list("conventions").stream()
            .map(each ->
                Stream.of("backlog", "done", "offset").anyMatch(YamlFields.map(each)::containsKey)
                    ? queue(YamlFields.of(each, QUEUE_KEYS), perReplica)
                    : convention(YamlFields.of(each, CONVENTION_KEYS), perReplica))
            .toList());
  }

  /** Returns the reader of the series of a convention, which all have its matchers. */
  private static Function<String, Selector> seriesOf(YamlFields fields) {
    List<LabelMatcher> always = fields.one("matchers", LabelMatcher::parseAll);
    return text -> Selector.parse(text).where(always);
  }

  private static Convention queue(YamlFields fields, boolean perReplica) {
    Function<String, Selector> series = seriesOf(fields);
    Object rebalance = Objects.requireNonNullElse(fields.values().get("rebalance_seconds"), 0);
    require(
        rebalance instanceof Integer, "rebalance_seconds must be a whole number, was " + rebalance);
    QueueSeries queue =
        new QueueSeries(
            Stream.of("done", "offset").flatMap(key -> fields.each(key, series).stream()).toList(),
            fields.has("offset"),
            fields.one("backlog", series),
            new QueueSeries.InProgress(
                fields.optional("unacknowledged", series),
                fields.optional("started", series),
                fields.optional("active", series),
                fields.labels("worker_labels"),
                fields.optional("held", series)),
            new QueueSeries.Partitioning(
                fields.labels("partition_labels"),
                (Integer) rebalance,
                fields.optional("consumers", series)),
            fields.optional("arrivals", series),
            misfiling(fields),
            fields.flag("outlives_workers"),
            fields.flag("drops"),
            fields.optional("stream", series),
            fields.optional("setup", Function.identity()).orElse("export that series"));
    return new Convention(
        naming(fields, perReplica),
        queue.done().get(0),
        Endings.UNKNOWN.with(fields.each("blind_spots", Function.identity())),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        Optional.of(queue),
        Optional.empty());
  }

  private static Optional<QueueSeries.Misfiling> misfiling(YamlFields fields) {
    List<String> kind = fields.labels("kind_label");
    require(
        kind.size() == (fields.has("default_queue") ? 1 : 0),
        "default_queue and one kind_label need each other");
    return fields.optional("default_queue", queue -> new QueueSeries.Misfiling(queue, kind.get(0)));
  }

  private static Convention convention(YamlFields fields, boolean perReplica) {
    Function<String, Selector> series = seriesOf(fields);
    Selector requests = fields.one("requests", series);
    // Matchers without a metric select from the counter of requests.
    Function<String, Selector> ending =
        text ->
            text.startsWith("{") ? requests.where(LabelMatcher.parseAll(text)) : series.apply(text);
    return new Convention(
        naming(fields, perReplica),
        requests,
        endings(fields, ending),
        responseTime(fields, series),
        fields.optional("ready", series),
        fields.each("pool_size", Selector::parse),
        Optional.empty(),
        Optional.ofNullable(fields.values().get("model"))
            .map(given -> within("model", () -> model(given, fields, perReplica))));
  }

  private static ModelSeries model(Object given, YamlFields convention, boolean perReplica) {
    require(
        perReplica && convention.has("histogram"),
        "it needs per_replica, and the histogram of first tokens");
    YamlFields fields = YamlFields.of(given, MODEL_KEYS);
    Function<String, Selector> series = seriesOf(convention);
    Object limit = fields.values().get("first_token_seconds");
    if (!(limit instanceof Number seconds)) {
      throw new IllegalArgumentException(
          "first_token_seconds must be a number above 0, was " + limit);
    }
    return new ModelSeries(
        fields.one("prompt_tokens", series),
        fields.optional("cached_tokens", series),
        fields.optional("transferred_tokens", series),
        fields.one("generated_tokens", series),
        fields.one("token_time", series),
        fields.one("waiting", series),
        fields.optional("deferred", series),
        fields.one("running", series),
        fields.optional("cache", series),
        fields.optional("rejected", series),
        fields.optional("split", series),
        seconds.doubleValue());
  }

  private static Naming naming(YamlFields fields, boolean perReplica) {
    List<String> namespace = fields.labels("namespace_label");
    require(namespace.size() <= 1, "namespace_label must be one label, was " + namespace);
    String pattern =
        fields.optional("name_pattern", Pattern::compile).map(Pattern::pattern).orElse(Naming.NAME);
    require(
        pattern.split(Naming.NAME, -1).length == 2,
        "name_pattern must hold NAME once, was " + pattern);
    return new Naming(
        Naming.withExported(fields.labels("name_labels")),
        pattern,
        Naming.withExported(fields.labels("scope_labels")),
        // The label namespace of a proxy is its own.
        namespace.stream()
            .findAny()
            .or(() -> Optional.of(NomadSeries.NAMESPACE).filter(any -> perReplica)));
  }

  private static Endings endings(YamlFields fields, Function<String, Selector> series) {
    require(
        fields.has("arrivals") || !(fields.has("retries") || fields.has("in_progress")),
        "retries and in_progress need arrivals");
    return new Endings(
        fields.each("errors", series),
        fields.each("refused", LoadSourceFile::status),
        fields.each("abandoned", series),
        fields.each("without_work", LoadSourceFile::status),
        fields.each("served_elsewhere", LoadSourceFile::status),
        new Endings.Arrivals(
            fields.each("arrivals", series),
            fields.each("retries", series),
            fields.each("in_progress", series)),
        within(
            "failed_at_callers",
            () ->
                fields.list("failed_at_callers").stream()
                    .map(caller -> convention(YamlFields.of(caller, CALLER_KEYS), false))
                    .toList()),
        fields.each("blind_spots", Function.identity()));
  }

  /** A selector can leave out the series of one matcher, but not those of two together. */
  private static LabelMatcher status(String text) {
    List<LabelMatcher> matchers = text.startsWith("{") ? LabelMatcher.parseAll(text) : List.of();
    require(
        matchers.size() == 1,
        "each entry must be one matcher in braces, such as '{code=\"429\"}', was " + text);
    return matchers.get(0);
  }

  private static Optional<ResponseTime> responseTime(
      YamlFields fields, Function<String, Selector> series) {
    if (Stream.of("histogram", "gauge", "unit").noneMatch(fields::has)) {
      return Optional.empty();
    }
    boolean histogram = fields.has("histogram");
    require(histogram != fields.has("gauge"), "a response time is either a histogram or a gauge");
    String unit = fields.optional("unit", Function.identity()).orElse("seconds");
    require(
        unit.equals("seconds") || unit.equals("milliseconds"),
        "unit must be seconds or milliseconds, was " + unit);
    List<Selector> all = fields.each(histogram ? "histogram" : "gauge", series);
    require(
        histogram ? all.size() == 1 : !all.isEmpty(),
        "a response time is one histogram, or at least one gauge");
    String metric = all.get(0).metric();
    require(
        !histogram || !metric.matches(".*_(bucket|sum|count)"),
        "histogram must be named without _bucket, _sum or _count, was " + metric);
    return Optional.of(new ResponseTime(all, histogram, unit.equals("seconds") ? 1 : 1000));
  }
}
