package io.productify.optimizer.load.source;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/**
 * The sources that a policy may name.
 *
 * @param all the sources, beside the default one
 * @param queryAllowed whether a policy may name its own query instead
 */
public record LoadSources(List<LoadSource> all, boolean queryAllowed) {

  public LoadSources {
    all = List.copyOf(all);
  }

  /** Returns the source with a name; empty for the default one and for a query. */
  public Optional<LoadSource> named(String name) {
    return all.stream().filter(source -> source.name().equals(name)).findFirst();
  }

  /**
   * Refuses a load that cannot be read.
   *
   * @throws IllegalArgumentException with the remedy
   */
  public void requireReadable(NamedLoad load) {
    if (load.isQuery() && !queryAllowed) {
      throw new IllegalArgumentException(
          "must not be query while optimizer.load-query is false; name one of the sources "
              + names());
    }
    if (!load.isCpu()
        && !NamedLoad.BUILT_IN.contains(load.source())
        && named(load.source()).isEmpty()) {
      throw new IllegalArgumentException(
          "names the unknown source %s; known are %s, and optimizer.load-sources-file adds others"
              .formatted(load.source(), names()));
    }
  }

  /**
   * Returns the default limit of the time to the first token; empty unless the source is a model
   * server.
   */
  public OptionalDouble firstTokenSeconds(NamedLoad load) {
    return named(load.source()).flatMap(LoadSource::model).stream()
        .mapToDouble(ModelSeries::firstTokenSeconds)
        .findAny();
  }

  public boolean isQueue(NamedLoad load) {
    return named(load.source()).filter(LoadSource::isQueue).isPresent();
  }

  /** Tells whether the source of a load sees an overload. An unknown one does not. */
  public boolean seesOverload(NamedLoad load) {
    return named(load.source()).filter(LoadSource::seesOverload).isPresent();
  }

  /** Tells whether any convention of the source of a load has a counter of errors. */
  public boolean mayCountErrors(NamedLoad load) {
    return named(load.source()).stream()
        .flatMap(source -> source.conventions().stream())
        .anyMatch(convention -> !convention.endings().errors().isEmpty());
  }

  /** Returns the names of all sources, for a message. */
  public String names() {
    return String.join(
        ", ",
        Stream.concat(all.stream().map(LoadSource::name), Stream.of(NamedLoad.DEFAULT)).toList());
  }
}
