package io.productify.optimizer.adapters.prometheus.settings;

import static io.productify.optimizer.adapters.prometheus.settings.YamlFields.require;
import static io.productify.optimizer.adapters.prometheus.settings.YamlFields.within;

import io.productify.optimizer.adapters.prometheus.settings.ResourceSeries.Limit;
import io.productify.optimizer.adapters.prometheus.settings.ResourceSeries.Measure;
import io.productify.optimizer.load.source.Selector;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads resources from YAML: the shipped {@code resources.yml}, and a user's own file. */
public final class ResourceFile {

  private static final List<String> KEYS =
      List.of("name", "busy", "busy_seconds", "idle", "limit", "pool_labels", "holds_requests");

  /** The resources that every optimizer knows. */
  public static final List<ResourceSeries> SHIPPED = read(YamlFields.shipped("/resources.yml"));

  private ResourceFile() {}

  /**
   * Returns the resources of a file, and then the shipped ones whose key it does not have.
   *
   * @throws IllegalArgumentException if the file is invalid; the message names the place
   */
  public static List<ResourceSeries> shippedAnd(Path file) {
    return YamlFields.file(
        "optimizer.resources-file",
        file,
        own ->
            Stream.concat(
                    read(own).stream(),
                    SHIPPED.stream().filter(shipped -> !own.containsKey(shipped.id())))
                .toList());
  }

  private static List<ResourceSeries> read(Map<?, ?> entries) {
    return entries.entrySet().stream()
        .flatMap(entry -> {
          String id = String.valueOf(entry.getKey());
          return within("resource " + id, () -> entry(id, entry.getValue()));
        })
        .toList();
  }

  private static Stream<ResourceSeries> entry(String id, @Nullable Object given) {
    if (!Boolean.FALSE.equals(given)) {
      return Stream.of(resource(id, YamlFields.of(given, KEYS)));
    }
    List<String> shipped = SHIPPED.stream().map(ResourceSeries::id).toList();
    require(
        shipped.contains(id),
        "false turns off a shipped resource, and those are " + String.join(", ", shipped));
    return Stream.empty();
  }

  private static ResourceSeries resource(String id, YamlFields fields) {
    List<Measure> measures =
        Stream.of(Measure.values()).filter(measure -> fields.has(measure.key())).toList();
    require(measures.size() == 1, "it must have exactly one of busy, busy_seconds and idle");
    return new ResourceSeries(
        id,
        fields.one("name", Function.identity()),
        measures.get(0),
        fields.each(measures.get(0).key(), Selector::parse),
        fields.values().get("limit") instanceof Number slots
            ? within("limit", () -> new Limit(List.of(), OptionalDouble.of(slots.doubleValue())))
            : new Limit(fields.each("limit", Selector::parse), OptionalDouble.empty()),
        fields.labels("pool_labels"),
        fields.flag("holds_requests"));
  }
}
