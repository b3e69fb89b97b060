package io.productify.optimizer.adapters.prometheus.client;

import io.productify.optimizer.load.MetricsUnavailableException;
import io.smallrye.mutiny.CompositeException;
import io.smallrye.mutiny.Uni;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** The cause of a query's failure that decides what is asked next. */
public final class QueryFailure extends RuntimeException {

  /** The kinds of failure that need an answer of their own. */
  enum Kind {
    /** The store calls the query invalid. */
    INVALID,
    /** The store could not evaluate it, or its answer was too large. */
    TOO_MUCH,
    /** The store or a proxy has turned it down, as for its length or its method. */
    TURNED_DOWN,
    /** The store asks for fewer queries. */
    BUSY
  }

  private final Kind kind;

  QueryFailure(Kind kind) {
    super(kind.name(), null, false, false);
    this.kind = kind;
  }

  /** Returns the failure of a status other than 200. */
  static MetricsUnavailableException ofStatus(List<String> asked, int status) {
    String why = "status " + status;
    return switch (status) {
      case 400 ->
          unusable(
              asked,
              why + ", the query or a regular expression in it is invalid there",
              Kind.INVALID);
      case 501 -> unusable(asked, why, Kind.INVALID);
      case 422 -> unusable(asked, why + ", the query is invalid there or too large", Kind.TOO_MUCH);
      case 405, 413, 414, 431 -> unusable(asked, why, Kind.TURNED_DOWN);
      case 429 -> unusable(asked, why, Kind.BUSY);
      default -> unusable(asked, why);
    };
  }

  private static Optional<Kind> kindOf(@Nullable Throwable failure) {
    if (failure instanceof QueryFailure known) {
      return Optional.of(known.kind);
    }
    return failure == null ? Optional.empty() : kindOf(failure.getCause());
  }

  public static boolean isLate(@Nullable Throwable failure) {
    return failure != null && (failure instanceof TimeoutException || isLate(failure.getCause()));
  }

  static boolean isInvalid(Throwable failure) {
    return kindOf(failure).equals(Optional.of(Kind.INVALID));
  }

  public static boolean isTooMuch(Throwable failure) {
    return kindOf(failure).equals(Optional.of(Kind.TOO_MUCH));
  }

  public static boolean isBusy(Throwable failure) {
    return kindOf(failure).equals(Optional.of(Kind.BUSY));
  }

  /**
   * Tells whether the failure is about this query, so that a shorter or simpler one may succeed.
   */
  public static boolean isRefusal(Throwable failure) {
    return kindOf(failure).filter(kind -> kind != Kind.BUSY).isPresent();
  }

  static MetricsUnavailableException unusable(List<String> asked, @Nullable String why, Kind kind) {
    return new MetricsUnavailableException(
        String.valueOf(unusable(asked, why).getMessage()), asked, new QueryFailure(kind));
  }

  /** Returns the failure of an answer that cannot be used. */
  public static MetricsUnavailableException unusable(List<String> asked, @Nullable String why) {
    return new MetricsUnavailableException(
        "Prometheus does not respond to the query for " + asked.get(0) + ": " + why, asked);
  }

  /** Joins the failures of concurrent queries into one that names every missing series. */
  public static Throwable joined(Throwable failure) {
    if (!(failure instanceof CompositeException several)) {
      return failure;
    }
    Set<String> series = new LinkedHashSet<>();
    for (Throwable cause : several.getCauses()) {
      if (!(cause instanceof MetricsUnavailableException unavailable)) {
        return cause;
      }
      series.addAll(unavailable.series());
    }
    Throwable first = several.getCauses().get(0);
    return new MetricsUnavailableException(
        String.valueOf(first.getMessage()), List.copyOf(series), first);
  }

  /** Runs queries at once, and joins their failures. */
  public static <T> Uni<List<T>> ofAll(List<Uni<T>> queries) {
    return Uni.join().all(queries).andCollectFailures().onFailure().transform(QueryFailure::joined);
  }
}
