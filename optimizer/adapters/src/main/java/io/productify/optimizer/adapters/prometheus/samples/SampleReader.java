package io.productify.optimizer.adapters.prometheus.samples;

import io.productify.optimizer.adapters.http.BoundedBody;
import io.productify.optimizer.adapters.prometheus.client.OnceLog;
import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.client.QueryFailure;
import io.productify.optimizer.adapters.prometheus.discovery.Expiry;
import io.productify.optimizer.adapters.prometheus.discovery.Findings;
import io.productify.optimizer.adapters.prometheus.discovery.Rhythms;
import io.productify.optimizer.adapters.prometheus.promql.Dialect;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.adapters.prometheus.queries.Load;
import io.productify.optimizer.adapters.prometheus.queries.LoadQueries;
import io.productify.optimizer.adapters.prometheus.samples.SampledLoad.Answers;
import io.productify.optimizer.adapters.prometheus.settings.ReadLimits;
import io.productify.optimizer.load.Outcomes;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.source.Selector;
import io.smallrye.mutiny.Uni;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Reads the newest samples of a batch's counters, each series once. To select a series costs the
 * store far more than to send its samples, and the queries of a plan would select it ten times.
 * Bounded and thread-safe.
 */
public final class SampleReader {

  /**
   * Has a result only if a rate needs two samples within its range, as in Prometheus and unlike in
   * VictoriaMetrics. That is 2 if a range includes its start, and else 1.
   */
  private static final String PROBE =
      "count_over_time(vector(1)[10s:10s]) unless rate(vector(time())[5s:10s])";

  private static final String PROBE_NAME = "samples in a range";
  private static final int PROBE_STEP_SECONDS = 10;

  /** A store may be upgraded or replaced. */
  private static final int PROBE_SECONDS = 3600;

  /** A batch is read in parts, one after the other, whose answers have about this size. */
  private static final int PART_BYTES = 1 << 20;

  private static final int BYTES_OF_LABELS = 400;
  private static final int BYTES_OF_A_SAMPLE = 25;
  private static final int ASSUMED_SERIES = 200;

  private final QueryApi client;
  private final Rhythms rhythms;
  private final int offsetSeconds;
  private final int mostBytes;

  /** It expires with the pause after an answer that was late, refused or of no use. */
  private final Findings<String, Known> known;

  private final OnceLog log = new OnceLog(SampleReader.class);
  private volatile Probed probed = new Probed(Double.NaN, Expiry.PAST);

  private record Probed(double samples, Expiry expiry) {}

  /**
   * @param series the most that one selector has had
   * @param steadyEpochSecond the end of the last read, if no counter had gone back for long then
   */
  private record Known(int series, long steadyEpochSecond) {}

  /** The points of the window, and the spans of the outcomes that end with it. */
  public record Wanted(TimeGrid grid, List<Outcomes.Query> spans, Dialect dialect) {
    Instant end() {
      return Instant.ofEpochSecond(grid.endEpochSecond());
    }
  }

  /** Loads that are read together; {@code jumps} is that of {@link SampleQueries#ranges}. */
  private record Part(List<Load> loads, Wanted wanted, boolean jumps) {
    SampleQueries queries() {
      return SampleQueries.of(Load.queries(loads, wanted.dialect())).orElseThrow();
    }
  }

  public SampleReader(QueryApi client, Rhythms rhythms, ReadLimits limits) {
    this(client, rhythms, limits, BoundedBody.LIMIT_BYTES / 2);
  }

  /**
   * @param mostBytes the largest answer that the samples of one load may have
   */
  SampleReader(QueryApi client, Rhythms rhythms, ReadLimits limits, int mostBytes) {
    this.mostBytes = mostBytes;
    this.client = client;
    this.rhythms = rhythms;
    this.offsetSeconds = limits.offsetSeconds();
    this.known = new Findings<>(limits.applications());
  }

  /** Returns a batch with the answers that the samples of its loads give. */
  public Uni<SampledBatch> read(List<Load> loads, Wanted wanted) {
    LoadQueries first = loads.get(0).queries(wanted.dialect());
    if (SampleQueries.of(first).isEmpty()) {
      return Uni.createFrom().item(new SampledBatch(loads, Map.of(), wanted.dialect()));
    }
    return probe(first.counterNames(), wanted.grid().endEpochSecond())
        .flatMap(samples -> {
          Map<Load, Answers> read = new ConcurrentHashMap<>();
          Uni<Map<Load, Answers>> all = Uni.createFrom().item(read);
          if (samples == 1 || samples == 2) {
            for (Part part : parts(loads, wanted)) {
              all = all.call(() -> read(part, samples == 2).invoke(read::putAll));
            }
          }
          return all;
        })
        .map(read -> new SampledBatch(loads, read, wanted.dialect()));
  }

  private Uni<Double> probe(List<String> asked, long epochSecond) {
    Probed last = probed;
    if (!last.expiry().isPast(Instant.ofEpochSecond(epochSecond))) {
      return Uni.createFrom().item(last.samples());
    }
    Instant at =
        Instant.ofEpochSecond(epochSecond - Math.floorMod(epochSecond, PROBE_STEP_SECONDS));
    return client
        .instant(asked, Map.of(PROBE_NAME, PROBE), at)
        .map(answer -> answer.value(PROBE_NAME))
        .onFailure(QueryFailure::isRefusal)
        .recoverWithItem(Double.NaN)
        .invoke(samples -> probed = new Probed(samples, new Expiry(epochSecond, PROBE_SECONDS)));
  }

  /** A long range is read of a load unless the last read reaches into this one and was steady. */
  private List<Part> parts(List<Load> loads, Wanted wanted) {
    List<Part> parts = new ArrayList<>();
    loads.stream()
        .filter(load -> known.isDue(load.key(), wanted.end()))
        .collect(
            Collectors.partitioningBy(
                load -> known(load).steadyEpochSecond() < wanted.grid().startEpochSecond()))
        .forEach((jumps, some) -> parts.addAll(bySize(new Part(some, wanted, jumps))));
    return parts;
  }

  /** A load whose answer would take too much of the memory is in no part. */
  private List<Part> bySize(Part whole) {
    if (whole.loads().isEmpty()) {
      return List.of();
    }
    int seconds =
        Collections.max(whole.queries().ranges(whole.wanted().grid(), whole.jumps()).values());
    long samples = seconds / whole.loads().get(0).spans().scrapeSeconds();
    List<Part> parts = new ArrayList<>();
    long filled = PART_BYTES;
    for (Load load : whole.loads()) {
      long bytes = (BYTES_OF_LABELS + BYTES_OF_A_SAMPLE * samples) * known(load).series();
      if (bytes > mostBytes) {
        pause(load, whole.wanted().end());
        continue;
      }
      if (filled + bytes > PART_BYTES) {
        parts.add(new Part(new ArrayList<>(), whole.wanted(), whole.jumps()));
        filled = 0;
      }
      parts.getLast().loads().add(load);
      filled += bytes;
    }
    return List.copyOf(parts);
  }

  private Known known(Load load) {
    return known.last(load.key()).orElse(new Known(ASSUMED_SERIES, 0));
  }

  private Uni<Map<Load, Answers>> read(Part part, boolean closedRanges) {
    SampleQueries queries = part.queries();
    List<String> texts =
        queries.ranges(part.wanted().grid(), part.jumps()).entrySet().stream()
            .map(range -> "%s[%ds]".formatted(PromQl.selector(range.getKey()), range.getValue()))
            .toList();
    if (!texts.stream().allMatch(PromQl::fits)) {
      return Uni.createFrom().item(Map.of());
    }
    List<String> asked = queries.load().counterNames();
    return QueryFailure.ofAll(
            texts.stream().map(text -> client.samples(asked, text, part.wanted().end())).toList())
        .map(answers -> derive(part, queries, answers, closedRanges))
        .onFailure(QueryFailure::isLate)
        .invoke(() -> part.loads().forEach(load -> pause(load, part.wanted().end())))
        .onFailure(QueryFailure::isRefusal)
        .recoverWithItem(failure -> refused(part, failure));
  }

  /** A load is left to the queries if its series have several names, or a sample is no number. */
  private Map<Load, Answers> derive(
      Part part, SampleQueries queries, List<PrometheusAnswer> answers, boolean closedRanges) {
    Wanted wanted = part.wanted();
    List<Selector> selectors = List.copyOf(queries.ranges(wanted.grid(), part.jumps()).keySet());
    List<List<Optional<PrometheusAnswer>>> split =
        answers.stream().map(queries.series().members()::splitSums).toList();
    Map<Load, Answers> derived = new HashMap<>();
    for (int member = 0; member < part.loads().size(); member++) {
      Map<Selector, PrometheusAnswer> own = new HashMap<>();
      for (int i = 0; i < selectors.size(); i++) {
        Selector selector = selectors.get(i);
        split
            .get(i)
            .get(member)
            .filter(SampleReader::hasOnlyNumbers)
            .ifPresent(answer -> own.put(selector, answer));
      }
      Load load = part.loads().get(member);
      if (own.size() == selectors.size()) {
        SampledLoad sampled = new SampledLoad(queries, own, closedRanges);
        learn(load, sampled, wanted);
        derived.put(load, sampled.derive(wanted.grid(), wanted.spans()));
      } else {
        pause(load, wanted.end());
      }
    }
    return derived;
  }

  private static boolean hasOnlyNumbers(PrometheusAnswer answer) {
    return answer.series().stream()
        .allMatch(one -> Arrays.stream(one.values()).allMatch(Double::isFinite));
  }

  private void learn(Load load, SampledLoad sampled, Wanted wanted) {
    known.put(
        load.key(),
        new Known(
            sampled.answers().values().stream()
                .mapToInt(one -> one.series().size())
                .reduce(1, Math::max),
            sampled.neverWentBack() ? wanted.grid().endEpochSecond() : 0),
        Expiry.PAST);
    if (sampled.keepsItsRhythm(wanted.grid())) {
      rhythms.confirm(load.app(), wanted.end().plusSeconds(offsetSeconds));
    }
  }

  private Map<Load, Answers> refused(Part part, Throwable failure) {
    log.warn(
        "The samples of some loads cannot be read, so Prometheus computes their rates, which costs it more",
        failure);
    part.loads().forEach(load -> pause(load, part.wanted().end()));
    return Map.of();
  }

  /** Its series may be many, so it is tried again in a part of its own. */
  private void pause(Load load, Instant now) {
    int series = Math.max(known(load).series(), PART_BYTES / BYTES_OF_LABELS / 2);
    known.put(load.key(), new Known(series, 0), Expiry.usual(load.app(), now));
  }
}
