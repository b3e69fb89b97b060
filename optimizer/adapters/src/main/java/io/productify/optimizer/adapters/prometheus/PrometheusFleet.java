package io.productify.optimizer.adapters.prometheus;

import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.client.QueryFailure;
import io.productify.optimizer.adapters.prometheus.client.SampleSeries;
import io.productify.optimizer.adapters.prometheus.client.ThrottledClient;
import io.productify.optimizer.adapters.prometheus.discovery.ConventionFinder.Past;
import io.productify.optimizer.adapters.prometheus.discovery.Rhythms;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.adapters.prometheus.queries.ContainerQueries;
import io.productify.optimizer.adapters.prometheus.queries.CpuQueries;
import io.productify.optimizer.adapters.prometheus.queries.CpuSeries;
import io.productify.optimizer.adapters.prometheus.queries.Load;
import io.productify.optimizer.adapters.prometheus.queries.LoadQueries;
import io.productify.optimizer.adapters.prometheus.queries.ModelQueries;
import io.productify.optimizer.adapters.prometheus.queries.PoolQueries;
import io.productify.optimizer.adapters.prometheus.queries.QueueQueries;
import io.productify.optimizer.adapters.prometheus.queries.SourceQueries;
import io.productify.optimizer.adapters.prometheus.read.HistoryReader;
import io.productify.optimizer.adapters.prometheus.read.ReplicaReader;
import io.productify.optimizer.adapters.prometheus.read.WindowReader;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.signals.ReplicaCounts;
import io.productify.optimizer.adapters.prometheus.signals.SignalQueries;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
import io.productify.optimizer.load.fleet.Containers;
import io.productify.optimizer.load.fleet.FleetSource;
import io.productify.optimizer.load.fleet.Workload;
import io.productify.optimizer.load.source.FoundLoad;
import io.productify.optimizer.load.source.LabelMatcher;
import io.smallrye.mutiny.Uni;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Reads a fleet from Prometheus. Each call sends one query after the other, at a limited rate, and
 * a query over time is about one service. A partial answer is a failure.
 */
public final class PrometheusFleet implements FleetSource, AutoCloseable {

  /** Half a week in steps of five minutes. */
  private static final int POINTS_PER_QUERY = 1008;

  /** A query that is too large for the store is halved down to some hours. */
  private static final int MIN_POINTS = 63;

  /** A size may be some minutes old, so its rates allow for any usual scrape interval. */
  private static final int SLOWEST_SCRAPE_SECONDS = 120;

  private static final int HOURS_PER_QUERY = 7 * 24;
  private static final int MIN_HOURS = 6;
  private static final String CPU_TARGET = "CPU target";

  private static final String AT_CALLERS = "failed at callers";

  private final PrometheusSettings settings;
  private final Rhythms rhythms;
  private final QueryApi client;
  private final List<LabelMatcher> scope;

  /** Opens no connection yet. */
  public PrometheusFleet(
      QueryApi.Connector connector, PrometheusSettings settings, double queriesPerSecond) {
    this.settings = settings;
    this.rhythms = new Rhythms(settings);
    this.scope = WorkloadQueries.scope(settings.series().matchers());
    this.client = new ThrottledClient(connector, settings.endpoint(), queriesPerSecond);
  }

  @Override
  public List<FoundLoad> loads(Instant at) {
    return new PrometheusLoads(client, settings).all(at);
  }

  @Override
  public List<Workload> workloads(Instant at) {
    return Arrays.stream(Workload.Kind.values())
        .flatMap(kind ->
            instant(WorkloadQueries.readyMetric(kind), WorkloadQueries.list(kind, scope), at)
                .stream()
                .map(one -> WorkloadQueries.workloadOf(kind, one)))
        .distinct()
        .sorted(Comparator.comparing(Workload::id).thenComparing(Workload::cluster))
        .toList();
  }

  @Override
  public Map<String, String> owners(Instant at) {
    return instant(WorkloadQueries.OWNERS, WorkloadQueries.owners(scope), at).stream()
        .map(WorkloadQueries::ownerOf)
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (one, copy) -> one));
  }

  @Override
  public Workload.Spec spec(Workload workload, Instant at) {
    WorkloadQueries queries = new WorkloadQueries(workload, scope);
    Load cpu = Load.assumed(settings, queries.cpu());
    ReplicaReader replicas = new ReplicaReader(1);
    MetricsWindow newest =
        awaited(
                replicas.read(
                    client,
                    cpu.with(cpu.series(), cpu.spans().scrapedEvery(SLOWEST_SCRAPE_SECONDS)),
                    TimeGrid.endingAt(at, CpuQueries.SAMPLE_SECONDS, WindowReader.NEWEST_POINTS)))
            .window();
    List<SampleSeries> sizes =
        new ArrayList<>(instant("the size of a replica", queries.spec(), at));
    sizes.addAll(instant("the memory of a replica", queries.bounds(containers(queries)), at));
    return WorkloadQueries.specOf(
        PrometheusAnswer.NONE.with(sizes),
        replicas.roster(queries.cpu()).staying(),
        newest
            .level(Series.USABLE_CPU_REQUEST)
            .flatMap(usable -> newest.level(Series.CPU_REQUEST).map(all -> usable / all))
            .orElse(1.0));
  }

  @Override
  public UsageHistory history(FoundLoad found, Optional<Workload> workload, TimeGrid grid) {
    String namespace =
        found.namespace().isEmpty()
            ? workload.map(Workload::namespace).orElse("")
            : found.namespace();
    Identity identity =
        new Identity(
            found.load().name(), namespace, "", Optional.of(found.load()), found.matchers());
    Optional<WorkloadQueries> queries = workload.map(known -> new WorkloadQueries(known, scope));
    ScalingTarget target =
        found.load().isCpu()
            ? queries.orElseThrow().cpu()
            : ScalingTarget.of("", identity, "").withRefusalsApart();

    Load assumed = Load.assumed(settings, target);
    Past past =
        target.isCpu() ? new Past(assumed, grid) : awaited(rhythms.within(client, assumed, grid));
    List<UsageHistory> parts = new ArrayList<>();
    for (int from = 0; from < grid.length(); from += POINTS_PER_QUERY) {
      TimeGrid part = grid.part(from, Math.min(grid.length(), from + POINTS_PER_QUERY));
      parts.add(
          part.endEpochSecond() < past.grid().startEpochSecond()
              ? new UsageHistory(part, Map.of())
              : readOrSplit(past.load(), queries, part));
    }
    return UsageHistory.joined(grid, parts);
  }

  /** If the store cannot answer for all loads at once, each is read alone. */
  @Override
  public Function<FoundLoad, double[]> rates(TimeGrid grid) {
    LoadOverview overview = LoadOverview.ofRates(new PrometheusLoads(client, settings), grid);
    return load -> overview.of(load).orElseGet(() -> FleetSource.super.rates(grid).apply(load));
  }

  @Override
  public Predicate<FoundLoad> withOwnReplicas(TimeGrid period) {
    List<LoadOverview> all = LoadOverview.ofReplicas(new PrometheusLoads(client, settings), period);
    return load ->
        all.stream()
            .map(overview -> overview.of(load))
            .anyMatch(read ->
                read.stream().allMatch(counts -> Arrays.stream(counts).anyMatch(n -> n > 1)));
  }

  @Override
  public Containers containers(Workload workload, TimeGrid hours) {
    WorkloadQueries ofWorkload = new WorkloadQueries(workload, scope);
    CpuSeries series = containers(ofWorkload);
    ContainerQueries queries =
        new ContainerQueries(
            workload.kind() == Workload.Kind.JOB ? series.ofRuns() : series, workload);
    Map<String, String> named = queries.named();
    ofWorkload.cpuTarget().ifPresent(query -> named.put(CPU_TARGET, query));
    PrometheusAnswer answer = readHours(named, hours);
    TimeGrid last = hours.part(hours.length() - 1, hours.length());
    return new Containers(
        hours,
        queries.containers(answer, hours),
        answer.series(CPU_TARGET).stream()
            .map(one ->
                new Containers.Hpa(one.label(WorkloadQueries.HPA_NAME), one.onto(last)[0] / 100))
            .filter(hpa -> hpa.target() > 0)
            .findFirst());
  }

  private PrometheusAnswer readHours(Map<String, String> named, TimeGrid hours) {
    List<String> asked = List.of("the sizes and the use of containers");
    int half = hours.length() / 2;
    try {
      if (hours.length() <= HOURS_PER_QUERY) {
        return whole(client.range(asked, named, hours));
      }
    } catch (MetricsUnavailableException e) {
      if (half < MIN_HOURS || !QueryFailure.isTooMuch(e)) {
        throw e;
      }
    }
    return PrometheusAnswer.joined(
        asked,
        List.of(
            readHours(named, hours.part(0, half)),
            readHours(named, hours.part(half, hours.length()))));
  }

  private UsageHistory readOrSplit(Load load, Optional<WorkloadQueries> workload, TimeGrid grid) {
    try {
      return read(load, workload, grid);
    } catch (MetricsUnavailableException e) {
      int half = grid.length() / 2;
      if (half < MIN_POINTS || !QueryFailure.isTooMuch(e)) {
        throw e;
      }
      return UsageHistory.joined(
          grid,
          List.of(
              readOrSplit(load, workload, grid.part(0, half)),
              readOrSplit(load, workload, grid.part(half, grid.length()))));
    }
  }

  private UsageHistory read(Load load, Optional<WorkloadQueries> workload, TimeGrid grid) {
    if (load.queries(client.dialect()) instanceof CpuQueries cpu) {
      return readCpu(cpu, workload.orElseThrow(), grid);
    }
    Optional<ModelQueries> model = ModelQueries.of(load.queries(client.dialect()));
    if (model.isPresent()) {
      return readModel(model.get(), workload, grid);
    }
    double[] rates =
        awaited(client.inDialect(dialect -> HistoryReader.read(client, load, grid, dialect)));
    LoadQueries ofLoad = load.queries(client.dialect());
    int span = Math.max(grid.stepSeconds(), load.spans().seconds());
    Map<Usage, String> asked = queries(ofLoad, workload, span);
    workload.ifPresent(known -> asked.put(Usage.CORES, cores(known, span)));
    workload.ifPresent(
        known -> asked.put(Usage.MEMORY_BYTES, WorkloadQueries.memory(containers(known))));
    if (ofLoad instanceof QueueQueries queue) {
      asked.put(Usage.BACKLOG, queue.meanBacklog(span));
      asked.putAll(SignalQueries.work(queue, span));
    }
    Map<String, String> named = named(asked);
    if (ofLoad instanceof SourceQueries source) {
      source.failedAtCallers(span).ifPresent(query -> named.put(AT_CALLERS, query));
    }
    PrometheusAnswer answer = whole(client.range(List.of("outcomes and replicas"), named, grid));
    Map<Usage, double[]> columns = columns(asked.keySet(), answer, grid);
    columns.put(Usage.REQUEST_RATE, rates);
    return withFailed(new UsageHistory(grid, columns), answer.sum(AT_CALLERS, grid));
  }

  /** The load is tokens, and a request fails if its first token is late. */
  private UsageHistory readModel(
      ModelQueries model, Optional<WorkloadQueries> workload, TimeGrid grid) {
    int span = Math.max(grid.stepSeconds(), model.load().rates().spans().seconds());
    Map<Usage, String> asked = replicas(model.load(), workload, span);
    asked.put(Usage.REQUEST_RATE, model.tokens(span));
    asked.put(Usage.FAILED_SHARE, model.lateShare(span));
    PrometheusAnswer answer = whole(client.range(model.load().counterNames(), named(asked), grid));
    return new UsageHistory(grid, columns(asked.keySet(), answer, grid));
  }

  private static Map<String, String> named(Map<Usage, String> asked) {
    Map<String, String> named = new LinkedHashMap<>();
    asked.forEach((usage, query) -> named.put(usage.label(), query));
    return named;
  }

  private static Map<Usage, double[]> columns(
      Set<Usage> asked, PrometheusAnswer answer, TimeGrid grid) {
    Map<Usage, double[]> columns = new EnumMap<>(Usage.class);
    asked.forEach(usage -> columns.put(usage, answer.sum(usage.label(), grid)));
    return columns;
  }

  private CpuSeries containers(WorkloadQueries workload) {
    return new CpuSeries(settings.series(), List.of(workload.cpu()));
  }

  private String cores(WorkloadQueries workload, int span) {
    LoadQueries cpu = Load.assumed(settings, workload.cpu()).queries(client.dialect());
    return cpu.requestRate(cpuSpan(span)) + " * " + coresPerUnit(workload);
  }

  /** The scrape interval of containers is not measured, so a range holds two of the slowest. */
  private static int cpuSpan(int span) {
    return Math.max(span, 2 * SLOWEST_SCRAPE_SECONDS);
  }

  /** Nomad tells its use in GHz. */
  private static double coresPerUnit(WorkloadQueries workload) {
    return workload.workload().kind() == Workload.Kind.NOMAD ? 1000.0 / Containers.MHZ_PER_CORE : 1;
  }

  /** The load is that of warm replicas, as in a plan. */
  private UsageHistory readCpu(CpuQueries cpu, WorkloadQueries workload, TimeGrid grid) {
    int span = cpuSpan(Math.max(grid.stepSeconds(), cpu.rates().spans().seconds()));
    Map<String, String> named = new LinkedHashMap<>(cpu.means(span));
    named.put(Usage.RUNNING.label(), workload.ready(span));
    named.put(Usage.MEMORY_BYTES.label(), WorkloadQueries.memory(cpu.series()));
    workload.desired(span).ifPresent(query -> named.put(Usage.ASKED.label(), query));
    PrometheusAnswer answer = whole(client.range(cpu.counterNames(), named, grid));
    double[] load = cpu.load(answer, grid);
    Map<Usage, double[]> columns =
        columns(Set.of(Usage.MEMORY_BYTES, Usage.RUNNING, Usage.ASKED), answer, grid);
    columns.put(Usage.REQUEST_RATE, load);
    return new UsageHistory(grid, columns)
        .with(Usage.CORES, step -> load[step] * coresPerUnit(workload));
  }

  /** Adds requests that failed before they reached the counter of the load. */
  private static UsageHistory withFailed(UsageHistory counted, double[] further) {
    double[] rates = counted.points(Usage.REQUEST_RATE);
    double[] shares = counted.points(Usage.FAILED_SHARE);
    return counted
        .with(Usage.REQUEST_RATE, i -> further[i] > 0 ? rates[i] + further[i] : rates[i])
        .with(
            Usage.FAILED_SHARE,
            i ->
                further[i] > 0
                    ? ((shares[i] > 0 ? shares[i] * rates[i] : 0) + further[i])
                        / (rates[i] + further[i])
                    : shares[i]);
  }

  private static Map<Usage, String> queries(
      LoadQueries load, Optional<WorkloadQueries> workload, int span) {
    Map<Usage, String> queries = SignalQueries.badShares(load, span);
    load.responseTime(span).ifPresent(query -> queries.put(Usage.RESPONSE_SECONDS, query));
    PoolQueries.of(load)
        .flatMap(PoolQueries::size)
        .ifPresent(query -> queries.put(Usage.POOL_SIZE, query));
    queries.putAll(replicas(load, workload, span));
    return queries;
  }

  private static Map<Usage, String> replicas(
      LoadQueries load, Optional<WorkloadQueries> workload, int span) {
    Map<Usage, String> queries = new EnumMap<>(Usage.class);
    workload
        .map(known -> known.ready(span))
        .or(() -> ownReplicas(load).map(count -> ReplicaCounts.meanOf(count, span)))
        .ifPresent(query -> queries.put(Usage.RUNNING, query));
    ownReplicas(load)
        .filter(any -> workload.isPresent() && !load.isCountedByProxy())
        .ifPresent(count -> queries.put(Usage.SERVING, ReplicaCounts.meanOf(count, span)));
    workload
        .flatMap(known -> known.desired(span))
        .ifPresent(query -> queries.put(Usage.ASKED, query));
    return queries;
  }

  private static Optional<String> ownReplicas(LoadQueries load) {
    return load.isCountedByProxy()
        ? load.ready("max")
        : load.ofCounters(
                counter -> PromQl.classicOrNative(counter, load.dialect(), PromQl::selector))
            .map(counters ->
                "count(count %s (%s))".formatted(PromQl.by(PromQl.REPORTER_LABELS), counters));
  }

  private List<SampleSeries> instant(String asked, String query, Instant at) {
    return whole(client.instant(List.of(asked), query, at)).series();
  }

  private static PrometheusAnswer whole(Uni<PrometheusAnswer> query) {
    return awaited(query.invoke(PrometheusAnswer::requireWhole));
  }

  /** Each query has its own time limit. */
  private static <T> T awaited(Uni<T> answer) {
    return answer.await().indefinitely();
  }

  @Override
  public void close() {
    client.close();
  }
}
