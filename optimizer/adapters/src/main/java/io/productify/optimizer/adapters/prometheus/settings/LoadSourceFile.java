package io.productify.optimizer.adapters.prometheus.settings;

import static io.productify.optimizer.adapters.prometheus.settings.YamlFields.each;
import static io.productify.optimizer.adapters.prometheus.settings.YamlFields.fields;
import static io.productify.optimizer.adapters.prometheus.settings.YamlFields.flag;
import static io.productify.optimizer.adapters.prometheus.settings.YamlFields.labels;
import static io.productify.optimizer.adapters.prometheus.settings.YamlFields.list;
import static io.productify.optimizer.adapters.prometheus.settings.YamlFields.map;
import static io.productify.optimizer.adapters.prometheus.settings.YamlFields.text;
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
          "generated_tokens",
          "token_time",
          "waiting",
          "running",
          "cache",
          "rejected",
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
  private static final Map<String, Integer> UNITS = Map.of("seconds", 1, "milliseconds", 1000);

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
    Map<?, ?> fields = fields(given, SOURCE_KEYS);
    boolean perReplica = flag(fields, "per_replica");
    return new LoadSource(
        name,
        perReplica,
        Set.copyOf(each(fields, "sees", Sight::parse)),
        list(fields.get("conventions")).stream()
            .map(each ->
                Stream.of("backlog", "done", "offset").anyMatch(map(each)::containsKey)
                    ? queue(fields(each, QUEUE_KEYS), perReplica)
                    : convention(fields(each, CONVENTION_KEYS), perReplica))
            .toList());
  }

  private static Convention queue(Map<?, ?> fields, boolean perReplica) {
    List<LabelMatcher> always =
        within("matchers", () -> LabelMatcher.parseAll(text(fields.get("matchers"))));
    Function<String, Selector> selector = text -> Selector.parse(text).where(always);
    Function<String, Selector> one =
        key -> within(key, () -> selector.apply(text(fields.get(key))));
    Function<String, Optional<Selector>> optional =
        key -> Optional.of(key).filter(fields::containsKey).map(one);
    Object rebalance = Objects.requireNonNullElse(fields.get("rebalance_seconds"), 0);
    if (!(rebalance instanceof Integer seconds)) {
      throw new IllegalArgumentException(
          "rebalance_seconds must be a whole number, was " + rebalance);
    }
    QueueSeries series =
        new QueueSeries(
            Stream.of("done", "offset")
                .flatMap(key -> each(fields, key, selector).stream())
                .toList(),
            fields.containsKey("offset"),
            one.apply("backlog"),
            new QueueSeries.InProgress(
                optional.apply("unacknowledged"),
                optional.apply("started"),
                optional.apply("active"),
                labels(fields, "worker_labels"),
                optional.apply("held")),
            new QueueSeries.Partitioning(
                labels(fields, "partition_labels"), seconds, optional.apply("consumers")),
            optional.apply("arrivals"),
            misfiling(fields),
            flag(fields, "outlives_workers"),
            flag(fields, "drops"),
            optional.apply("stream"),
            fields.containsKey("setup") ? text(fields.get("setup")) : "export that series");
    return new Convention(
        naming(fields, perReplica),
        series.done().get(0),
        Endings.UNKNOWN.with(each(fields, "blind_spots", Function.identity())),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        Optional.of(series),
        Optional.empty());
  }

  private static Optional<QueueSeries.Misfiling> misfiling(Map<?, ?> fields) {
    List<String> kind = labels(fields, "kind_label");
    if (kind.size() != (fields.containsKey("default_queue") ? 1 : 0)) {
      throw new IllegalArgumentException("default_queue and one kind_label need each other");
    }
    return kind.stream()
        .findAny()
        .map(label -> new QueueSeries.Misfiling(text(fields.get("default_queue")), label));
  }

  private static Convention convention(Map<?, ?> fields, boolean perReplica) {
    List<LabelMatcher> always =
        within("matchers", () -> LabelMatcher.parseAll(text(fields.get("matchers"))));
    Selector requests =
        within("requests", () -> Selector.parse(text(fields.get("requests")))).where(always);
    return new Convention(
        naming(fields, perReplica),
        requests,
        endings(fields, text -> selector(text, requests, always)),
        responseTime(fields, always),
        Optional.ofNullable(fields.get("ready"))
            .map(gauge -> within("ready", () -> Selector.parse(text(gauge)).where(always))),
        each(fields, "pool_size", Selector::parse),
        Optional.empty(),
        Optional.ofNullable(fields.get("model"))
            .map(given ->
                within(
                    "model",
                    () -> {
                      if (!perReplica
                          || !fields.containsKey("histogram")
                          || !fields.containsKey("errors")) {
                        throw new IllegalArgumentException(
                            "it needs per_replica, errors, and the histogram of first tokens");
                      }
                      return model(fields(given, MODEL_KEYS), always);
                    })));
  }

  private static ModelSeries model(Map<?, ?> fields, List<LabelMatcher> always) {
    Function<String, Selector> one =
        key -> within(key, () -> Selector.parse(text(fields.get(key))).where(always));
    if (!(fields.get("first_token_seconds") instanceof Number seconds)) {
      throw new IllegalArgumentException(
          "first_token_seconds must be a number above 0, was " + fields.get("first_token_seconds"));
    }
    return new ModelSeries(
        one.apply("prompt_tokens"),
        Optional.of("cached_tokens").filter(fields::containsKey).map(one),
        one.apply("generated_tokens"),
        one.apply("token_time"),
        one.apply("waiting"),
        one.apply("running"),
        Optional.of("cache").filter(fields::containsKey).map(one),
        Optional.of("rejected").filter(fields::containsKey).map(one),
        seconds.doubleValue());
  }

  private static Naming naming(Map<?, ?> fields, boolean perReplica) {
    List<String> namespace = labels(fields, "namespace_label");
    if (namespace.size() > 1) {
      throw new IllegalArgumentException("namespace_label must be one label, was " + namespace);
    }
    String pattern =
        fields.containsKey("name_pattern") ? text(fields.get("name_pattern")) : Naming.NAME;
    if (within("name_pattern", () -> Pattern.compile(pattern))
            .pattern()
            .split(Naming.NAME, -1)
            .length
        != 2) {
      throw new IllegalArgumentException("name_pattern must hold NAME once, was " + pattern);
    }
    return new Naming(
        Naming.withExported(labels(fields, "name_labels")),
        pattern,
        Naming.withExported(labels(fields, "scope_labels")),
        // The label namespace of a proxy is its own.
        namespace.stream()
            .findAny()
            .or(() -> Optional.of(NomadSeries.NAMESPACE).filter(any -> perReplica)));
  }

  private static Endings endings(Map<?, ?> fields, Function<String, Selector> selector) {
    if (!fields.containsKey("arrivals")
        && (fields.containsKey("retries") || fields.containsKey("in_progress"))) {
      throw new IllegalArgumentException("retries and in_progress need arrivals");
    }
    return new Endings(
        each(fields, "errors", selector),
        each(fields, "refused", LoadSourceFile::status),
        each(fields, "abandoned", selector),
        each(fields, "without_work", LoadSourceFile::status),
        each(fields, "served_elsewhere", LoadSourceFile::status),
        new Endings.Arrivals(
            each(fields, "arrivals", selector),
            each(fields, "retries", selector),
            each(fields, "in_progress", selector)),
        within(
            "failed_at_callers",
            () ->
                list(fields.get("failed_at_callers")).stream()
                    .map(caller -> convention(fields(caller, CALLER_KEYS), false))
                    .toList()),
        each(fields, "blind_spots", Function.identity()));
  }

  /** A selector can leave out the series of one matcher, but not those of two together. */
  private static LabelMatcher status(String text) {
    List<LabelMatcher> matchers = text.startsWith("{") ? LabelMatcher.parseAll(text) : List.of();
    if (matchers.size() != 1) {
      throw new IllegalArgumentException(
          "each entry must be one matcher in braces, such as '{code=\"429\"}', was " + text);
    }
    return matchers.get(0);
  }

  /** Matchers without a metric select from the counter of requests. */
  private static Selector selector(String text, Selector requests, List<LabelMatcher> always) {
    return text.startsWith("{")
        ? requests.where(LabelMatcher.parseAll(text))
        : Selector.parse(text).where(always);
  }

  private static Optional<ResponseTime> responseTime(Map<?, ?> fields, List<LabelMatcher> always) {
    boolean histogram = fields.containsKey("histogram");
    if (histogram == fields.containsKey("gauge")) {
      if (histogram || fields.containsKey("unit")) {
        throw new IllegalArgumentException("a response time is either a histogram or a gauge");
      }
      return Optional.empty();
    }
    String unit = fields.containsKey("unit") ? text(fields.get("unit")) : "seconds";
    Integer perSecond = UNITS.get(unit);
    if (perSecond == null) {
      throw new IllegalArgumentException("unit must be seconds or milliseconds, was " + unit);
    }
    String key = histogram ? "histogram" : "gauge";
    List<Selector> all = each(fields, key, text -> Selector.parse(text).where(always));
    if (all.isEmpty() || (histogram && all.size() > 1)) {
      throw new IllegalArgumentException("a response time is one histogram, or at least one gauge");
    }
    Selector series = all.get(0);
    if (histogram && series.metric().matches(".*_(bucket|sum|count)")) {
      throw new IllegalArgumentException(
          "histogram must be named without _bucket, _sum or _count, was " + series.metric());
    }
    return Optional.of(new ResponseTime(all, histogram, perSecond));
  }
}
