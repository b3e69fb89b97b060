package io.productify.optimizer.simulation.prometheus;

import io.productify.optimizer.simulation.fault.Events;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.Exported;
import io.productify.optimizer.simulation.service.ModelService;
import io.productify.optimizer.simulation.service.QueueService;
import io.productify.optimizer.simulation.service.Traffic;
import io.productify.optimizer.simulation.service.Vitals;
import io.productify.optimizer.view.baseline.Snapshot;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * The samples of one service: the counters of its proxies, which share the requests evenly, and the
 * gauges of the orchestrator. Coarse ones hold the rate of each step instead of a counter, as a
 * recording rule does.
 */
public final class Scrapes {

  /** The counters of a proxy. Its buckets follow them. */
  static final int REQUESTS = 0;

  static final int FAILED = 1;
  static final int SECONDS = 2;
  static final int ABANDONED = 3;
  static final int REFUSED = 4;
  static final int NOT_FOUND = 5;
  static final int FIRST_BUCKET = 6;

  /** The gauges of the orchestrator and the replicas. */
  enum Gauge {
    READY,
    /** The same replicas in the series of Nomad. */
    ALLOCATIONS,
    /** The number of times that all replicas were replaced. */
    RELEASES,
    CPU_PERCENT,
    WAITING,
    IMBALANCE,
    POOL_SIZE
  }

  /**
   * The way in which a service is measured.
   *
   * @param proxies 0 if the replicas count their own requests
   * @param nomad whether the allocations of Nomad have series
   * @param cpuPercentAtCapacity processor use of a saturated replica
   * @param queue that of a broker, which takes the place of the one proxy
   * @param model the servers of a language model, whose first tokens are the requests
   * @param cpu empty if the CPU of the replicas has no series
   * @param inside whether the counters are those of Micrometer; each proxy then stands for a part
   *     of the replicas
   */
  public record Setup(
      long firstEpochSecond,
      int intervalSeconds,
      boolean coarse,
      int proxies,
      boolean nomad,
      double cpuPercentAtCapacity,
      Optional<QueueService> queue,
      Optional<ModelService> model,
      Optional<CpuScrapes.Setup> cpu,
      boolean inside) {

    /** Creates the setup of a service without a queue, and without series of CPU. */
    public Setup(
        long firstEpochSecond,
        int intervalSeconds,
        boolean coarse,
        int proxies,
        boolean nomad,
        double cpuPercentAtCapacity) {
      this(
          firstEpochSecond,
          intervalSeconds,
          coarse,
          proxies,
          nomad,
          cpuPercentAtCapacity,
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          false);
    }
  }

  private record Scrape(
      Snapshot snapshot, double[] counters, double[] exported, Optional<CpuScrapes.Sample> ofCpu) {}

  private final Setup setup;
  private final Events events;
  private final double[] bounds;

  /** By proxy, then by counter. */
  private final TimeSeries[][] counters;

  private final Map<Gauge, TimeSeries> gauges = new EnumMap<>(Gauge.class);
  private final Map<Exported, TimeSeries> exported = new LinkedHashMap<>();
  private final Optional<CpuScrapes> cpu;
  private final ArrayDeque<Scrape> underWay = new ArrayDeque<>();

  /** The optimizer reads at multiples of its step, so a coarse step is dated back to one. */
  private final int backdatedSeconds;

  private final double[] totals;
  private int countedSeconds;
  private Vitals vitals = Vitals.UNKNOWN;

  /**
   * @param bounds of the histogram's buckets, seconds
   */
  public Scrapes(Setup setup, double[] bounds, Events events) {
    this.setup = setup;
    this.events = events;
    this.bounds = bounds;
    this.backdatedSeconds =
        setup.coarse() ? Math.floorMod(setup.firstEpochSecond(), setup.intervalSeconds()) : 0;
    this.totals = new double[FIRST_BUCKET + bounds.length];
    this.counters = new TimeSeries[Math.max(1, setup.proxies())][totals.length];
    for (TimeSeries[] ofProxy : counters) {
      Arrays.setAll(ofProxy, counter -> newSeries());
    }
    this.cpu = setup.cpu().map(own -> new CpuScrapes(own, setup.nomad(), this::newSeries));
    setup
        .queue()
        .map(QueueService::exported)
        .or(() -> setup.model().map(ModelService::exported))
        .orElse(List.of())
        .forEach(one -> exported.put(one, newSeries()));
  }

  private TimeSeries newSeries() {
    return new TimeSeries(setup.firstEpochSecond() - backdatedSeconds, setup.intervalSeconds());
  }

  /** Counts the requests of some seconds. */
  public void count(Traffic.Counted counted, int seconds) {
    double[] rates =
        Arrays.copyOf(
            new double[] {
              counted.requests(),
              counted.failed(),
              counted.seconds(),
              counted.clientErrors().abandoned(),
              counted.clientErrors().refused(),
              counted.clientErrors().notFound()
            },
            totals.length);
    Arrays.fill(rates, FIRST_BUCKET, rates.length, Double.NaN);
    System.arraycopy(counted.within(), 0, rates, FIRST_BUCKET, counted.within().length);
    countedSeconds += seconds;
    double weight = (double) seconds / countedSeconds;
    for (int i = 0; i < totals.length; i++) {
      totals[i] += setup.coarse() ? (rates[i] - totals[i]) * weight : rates[i] * seconds;
    }
  }

  public void note(Vitals newest) {
    vitals = newest;
  }

  /** Scrapes if that is due, and stores the samples that arrive. */
  public void scrape(Snapshot snapshot) {
    long now = snapshot.epochSecond();
    if ((now - setup.firstEpochSecond()) % setup.intervalSeconds() == 0) {
      underWay.add(
          new Scrape(
              snapshot,
              totals.clone(),
              exported.keySet().stream().mapToDouble(one -> one.value().getAsDouble()).toArray(),
              cpu.map(own -> sample(own, now))));
      countedSeconds = 0;
      if (setup.coarse()) {
        Arrays.fill(totals, 0);
      }
    } else if (setup.coarse()) {
      storeGauges(snapshot);
    }
    long delay = (long) events.amount(Fault.LATE_SCRAPES, now).orElse(0);
    while (!underWay.isEmpty() && underWay.element().snapshot().epochSecond() + delay <= now) {
      store(underWay.remove());
    }
  }

  private CpuScrapes.Sample sample(CpuScrapes of, long now) {
    double lostShare =
        Math.min(1, events.amount(Fault.LOST_SCRAPES, now).orElse(0) / counters.length);
    double size = events.amount(Fault.RESIZE, now - 1).orElse(1);
    return of.sample(now, 1 - lostShare, size, vitals.memoryShare());
  }

  private void store(Scrape scrape) {
    long at = scrape.snapshot().epochSecond();
    double lost = events.amount(Fault.LOST_SCRAPES, at).orElse(0);
    for (int proxy = 0; proxy < counters.length; proxy++) {
      for (int i = 0; i < totals.length; i++) {
        counters[proxy][i].set(
            at - backdatedSeconds,
            proxy < lost ? Double.NaN : scrape.counters()[i] / counters.length);
      }
    }
    int number = 0;
    for (TimeSeries series : exported.values()) {
      series.set(at, lost > 0 ? Double.NaN : scrape.exported()[number++]);
    }
    scrape.ofCpu().ifPresent(sample -> cpu.orElseThrow().store(at, sample));
    storeGauges(scrape.snapshot());
  }

  private void storeGauges(Snapshot snapshot) {
    long at = snapshot.epochSecond() - backdatedSeconds;
    gauge(Gauge.READY).set(at, snapshot.running() > 0 ? snapshot.running() : Double.NaN);
    gauge(Gauge.ALLOCATIONS).set(at, setup.nomad() ? gauge(Gauge.READY).at(at) : Double.NaN);
    gauge(Gauge.RELEASES).set(at, events.changes(Fault.RELEASE, snapshot.epochSecond()));
    gauge(Gauge.CPU_PERCENT).set(at, setup.cpuPercentAtCapacity() * snapshot.utilization());
    if (!vitals.equals(Vitals.UNKNOWN)) {
      gauge(Gauge.IMBALANCE).set(at, vitals.imbalance());
      gauge(Gauge.POOL_SIZE).set(at, vitals.poolSize());
    }
    if (snapshot.waiting() > 0 || has(Gauge.WAITING)) {
      gauge(Gauge.WAITING).set(at, snapshot.waiting());
    }
  }

  public Optional<CpuScrapes> cpu() {
    return cpu;
  }

  public Setup setup() {
    return setup;
  }

  /** Returns the series of a broker or a model server that have a name. */
  Stream<Map.Entry<Exported, TimeSeries>> exported(String name) {
    return exported.entrySet().stream().filter(series -> series.getKey().query().equals(name));
  }

  double[] bounds() {
    return bounds;
  }

  boolean has(Gauge gauge) {
    return gauges.containsKey(gauge);
  }

  TimeSeries gauge(Gauge gauge) {
    return gauges.computeIfAbsent(gauge, absent -> newSeries());
  }

  /** Returns {@code sum(rate(counter[span]))}. */
  double rate(int counter, long at, int span) {
    return sum(
        proxy -> setup.coarse() ? proxy[counter].mean(at, span) : proxy[counter].rate(at, span));
  }

  /** Returns the sum of a function of the counters over the proxies that have a result. */
  double sum(ToDoubleFunction<TimeSeries[]> function) {
    double sum = Double.NaN;
    for (TimeSeries[] ofProxy : counters) {
      double value = function.applyAsDouble(ofProxy);
      if (!Double.isNaN(value)) {
        sum = Double.isNaN(sum) ? value : sum + value;
      }
    }
    return sum;
  }

  Stream<TimeSeries> ofEachProxy(int counter) {
    return Arrays.stream(counters).map(proxy -> proxy[counter]);
  }
}
