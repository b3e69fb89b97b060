package io.productify.optimizer.adapters.prometheus.discovery;

import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.adapters.prometheus.promql.RateSpans;
import io.productify.optimizer.adapters.prometheus.queries.Load;
import io.productify.optimizer.adapters.prometheus.queries.LoadQueries;
import io.productify.optimizer.adapters.prometheus.queries.ScrapedLoad;
import io.productify.optimizer.load.BoundedMap;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.source.Selector;
import io.smallrye.mutiny.Uni;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * Tells proxies that have ended from those whose scrapes are lost. Prometheus marks the series of
 * both as stale, but only a target that still exists has {@code up}. Series that just stop, as when
 * remote write stalls, count as lost.
 *
 * <p>It asks only when the number of proxies has fallen and not come back. Bounded and thread-safe.
 */
public final class EndedProxies {

  /**
   * Prometheus looks back so far for a sample. A series that is absent although it has one is
   * stale.
   */
  private static final int LOOK_BACK_SECONDS = 300;

  /** A stale marker may reach the store so late. */
  private static final int LATE_SECONDS = 60;

  private static final int MOST_QUERIES = 4;

  /**
   * @param settled whether it is not asked again
   */
  private record Verdict(int ended, boolean settled) {}

  /** A point at which the number of proxies has fallen. */
  private record Fall(long epochSecond, int proxies, int sinceSeconds) {}

  private final QueryApi client;

  /** By application and the time of a fall. */
  private final Map<String, NavigableMap<Long, Verdict>> verdicts;

  public EndedProxies(QueryApi client, int applications) {
    this.client = client;
    this.verdicts = Collections.synchronizedMap(BoundedMap.leastRecentlyUsed(applications));
  }

  /**
   * Returns the proxies that have ended at each point, at the first also those before it. Never
   * fails.
   */
  public Uni<int[]> of(Load load, ScrapedLoad scraped) {
    TimeGrid grid = scraped.grid();
    Map<Long, Verdict> known = verdicts.getOrDefault(load.app(), Collections.emptyNavigableMap());
    List<Uni<Void>> questions =
        falls(scraped).stream()
            .filter(fall -> load.spans().memorySeconds() + fall.sinceSeconds() < LOOK_BACK_SECONDS)
            .filter(fall -> isOpen(known.get(fall.epochSecond()), fall, grid))
            .limit(MOST_QUERIES)
            .map(fall -> ask(load, fall, grid))
            .toList();
    return questions.isEmpty()
        ? Uni.createFrom().item(() -> ended(load.app(), grid))
        : Uni.join()
            .all(questions)
            .andCollectFailures()
            .onFailure()
            .recoverWithNull()
            .map(done -> ended(load.app(), grid));
  }

  private static boolean isOpen(@Nullable Verdict verdict, Fall fall, TimeGrid grid) {
    return verdict == null || (!verdict.settled() && isOld(fall, grid));
  }

  private static boolean isOld(Fall fall, TimeGrid grid) {
    return grid.endEpochSecond() - fall.epochSecond() >= LATE_SECONDS;
  }

  /** Returns the falls that no later point has made up for, the newest first. */
  private static List<Fall> falls(ScrapedLoad scraped) {
    int[] counts = scraped.reporters();
    TimeGrid grid = scraped.grid();
    List<Fall> falls = new ArrayList<>();
    int highest = 0;
    int later = -1;
    for (int i = counts.length - 1; i >= 0; i--) {
      if (later >= 0 && counts[i] > highest) {
        falls.add(
            new Fall(
                grid.epochSecondAt(later),
                counts[i] - counts[later],
                (later - i) * grid.stepSeconds()));
      }
      highest = Math.max(highest, counts[i]);
      later = counts[i] > 0 ? i : later;
    }
    return falls;
  }

  private Uni<Void> ask(Load load, Fall fall, TimeGrid grid) {
    LoadQueries queries = load.queries(client.dialect());
    Map<String, String> named =
        queries
            .ofReporters(counter -> query(counter, load.spans(), fall))
            .map(query -> Map.of("ended", query))
            .orElse(Map.of());
    return client
        .instant(queries.counterNames(), named, Instant.ofEpochSecond(fall.epochSecond()))
        .invoke(answer -> {
          int ended =
              answer.whole() && answer.value("ended") > 0
                  ? (int) Math.min(fall.proxies(), answer.value("ended"))
                  : 0;
          verdicts
              .computeIfAbsent(load.app(), any -> new ConcurrentSkipListMap<>())
              .put(fall.epochSecond(), new Verdict(ended, ended > 0 || isOld(fall, grid)));
        })
        .replaceWithVoid();
  }

  /** Returns the number of proxies that have ended; nothing if one is lost beside them. */
  private static String query(Selector counter, RateSpans spans, Fall fall) {
    int seconds = spans.memorySeconds() + fall.sinceSeconds();
    String quiet =
        "(%s unless %s)"
            .formatted(
                reporting(counter, "count_over_time(%s[" + seconds + "s])"),
                reporting(counter, "count_over_time(%s[" + 2 * spans.scrapeSeconds() + "s])"));
    String ended =
        "((%1$s unless %2$s or %1$s and on (instance) count_over_time(up[%3$ds])) unless on (instance) up)"
            .formatted(quiet, reporting(counter, "%s"), seconds);
    return "count(%1$s) unless count(%2$s unless %1$s)".formatted(ended, quiet);
  }

  private static String reporting(Selector counter, String expression) {
    return PromQl.countBy(PromQl.REPORTER_LABELS, counter, expression::formatted);
  }

  private int[] ended(String app, TimeGrid grid) {
    int[] ended = new int[grid.length()];
    NavigableMap<Long, Verdict> known = verdicts.get(app);
    if (known != null) {
      known.headMap(grid.epochSecondAt(-grid.length())).clear();
      known
          .headMap(grid.endEpochSecond(), true)
          .forEach((epochSecond, verdict) ->
              ended[Math.max(0, grid.nearestIndex(epochSecond.longValue()))] += verdict.ended());
    }
    return ended;
  }
}
