package io.productify.optimizer.adapters.documents;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.resource.HiddenPool;
import io.productify.optimizer.learn.resource.Resource;
import io.productify.optimizer.learn.trial.Cap;
import io.productify.optimizer.load.Slowness;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * Converts a learned document of version 1 or 2 to the present form. That happens when it is read,
 * because recordings have such documents too, and an older instance may still write to a shared
 * store. Each step appends lines, which replace earlier ones of the same name.
 */
public final class OldDocuments {

  /** The share of a rate that is kept if tests may have taken it near saturation. */
  private static final double ROOM = 0.8;

  /** Stood for a response time that was not measured. */
  private static final double UNTIMED_SECONDS = 1000;

  private String text;

  private OldDocuments(String text) {
    this.text = text;
  }

  public static String converted(String text) {
    Checkpoint saved = Checkpoint.read(text);
    long version = saved.whole("replica.version", 1);
    OldDocuments document = new OldDocuments(text);
    if (version == 1 && saved.has("replica.first")) {
      document.apply(OldDocuments::verdicts).apply(OldDocuments::waitingRefusals);
    }
    if (version <= 2) {
      document
          .apply(OldDocuments::renamedLines)
          .apply(OldDocuments::loweredRate)
          .apply(OldDocuments::roomBelowTheKnee);
    }
    return document.apply(OldDocuments::hiddenPool).apply(OldDocuments::cores).text;
  }

  private OldDocuments apply(BiConsumer<Checkpoint, Checkpoint> step) {
    Checkpoint added = new Checkpoint();
    step.accept(Checkpoint.read(text), added);
    text = added.text().isEmpty() ? text : text.stripTrailing() + "\n" + added.text();
    return this;
  }

  /** Returns time, seconds, requests, replicas, rate, failed and slow share, and response time. */
  private static double[] sample(Checkpoint saved, String name) {
    double[] numbers = new double[8];
    saved.all(name, numbers);
    return numbers;
  }

  /** Version 1 kept the verdicts on an outage and on a rate limiter apart. */
  private static void verdicts(Checkpoint saved, Checkpoint added) {
    double[] outage = sample(saved, "replica.outage");
    long limitedSince = saved.whole("outcomes.refused.limiter.at", 0);
    double limited =
        limitedSince > 0 ? saved.number("outcomes.refused.limiter.refused.mean", 0) : 0;
    boolean onlyLimiter = limitedSince > 0 && outage[2] == 0;
    Checkpoint verdict = added.part("replica.verdict");
    verdict.all("harm", outage);
    verdict.all("relief", outage);
    verdict.number("limited", limited);
    verdict.whole("since", onlyLimiter ? limitedSince : saved.whole("replica.outage.since", 0));
    verdict.whole(
        "hold_seconds", onlyLimiter ? 86_400 : saved.whole("replica.outage.hold_seconds", 0));
    added.number("replica.limited", limited);
  }

  /** The intervals whose refusals waited for their cause join the open test, or begin one. */
  private static void waitingRefusals(Checkpoint saved, Checkpoint added) {
    List<double[]> waiting = saved.rows("outcomes.refused.waiting", 10, Stream.empty()).toList();
    if (waiting.isEmpty()) {
      return;
    }
    Checkpoint before = saved.part("replica.shortage");
    Checkpoint test = added.part("replica.shortage");
    boolean open = sample(before, "harm")[2] > 0;
    if (!open) {
      beginTest(waiting.getLast(), test);
    }
    BiConsumer<String, Double> add =
        (name, more) -> test.number(name, more + (open ? before.number(name, 0) : 0));
    double refused = waiting.stream().mapToDouble(row -> row[1] * row[9]).sum();
    add.accept("requests", refused + waiting.stream().mapToDouble(row -> row[1] * row[6]).sum());
    Stream.of("lost", "avoidable", "refused").forEach(name -> add.accept(name, refused));
    add.accept("refused_seconds", waiting.stream().mapToDouble(row -> row[1]).sum());
  }

  /**
   * @param row time, seconds, load, fewest and most replicas, response time, and the rates of
   *     requests and of bad ones, the slow share, and the rate of refusals
   */
  private static void beginTest(double[] row, Checkpoint test) {
    double replicas = Math.max(1, row[3]);
    double offered = row[2] + row[9];
    double counted = row[6] + row[9];
    Stream.of("since", "complete", "newest").forEach(name -> test.number(name, row[0]));
    test.number("from", replicas);
    test.number("to", Math.ceil(replicas / Slowness.LIGHT_LOAD));
    test.number("throughput", row[2]);
    for (String name : List.of("first", "harm")) {
      test.all(
          name,
          new double[] {
            row[0],
            row[1],
            row[1] * counted,
            replicas,
            offered / replicas,
            (row[7] + row[9]) / counted,
            row[8],
            row[5]
          });
      test.all(name + ".offered", new double[] {offered, row[9] / counted});
    }
  }

  private static void renamedLines(Checkpoint saved, Checkpoint added) {
    if (saved.has("replica.capacity") && !saved.has("replica.highest_rate")) {
      added.number("replica.highest_rate", saved.number("replica.capacity", 0));
    }
    if (saved.has("worker.untold.seconds")) {
      added.all(
          "worker.untold.days",
          new double[] {
            saved.number("worker.untold.seconds", 0), saved.number("worker.untold.newest", 0)
          });
    }
    Stream.of(
            "unloaded",
            "last_served",
            "window",
            "shortage.first",
            "shortage.harm",
            "shortage.relief",
            "shortage.relieved",
            "verdict.harm",
            "verdict.relief")
        .map(name -> "replica." + name)
        .filter(name -> saved.has(name) && !saved.has(name + ".offered"))
        .forEach(name ->
            added.all(
                name + ".offered",
                new double[] {sample(saved, name)[3] * sample(saved, name)[4], 0}));
  }

  /** Release 0.5.0 had its own names for the served cores and for their cap. */
  private static void cores(Checkpoint saved, Checkpoint added) {
    if (saved.has("cpu.ceiling_cores")) {
      added.number("cpu.highest_rate", saved.number("cpu.ceiling_cores", 0));
      Cap.lasting(Resource.HIGHEST_UTILIZATION * saved.number("cpu.saturation.full_cores", 0))
          .exchange(added.part("cpu.cap"));
    }
  }

  /** Returns the observed rate at the saved response time; 0 if there is none. */
  private static double observedRate(Checkpoint replica) {
    double rate = replica.number("concurrency_limit", 0) / sample(replica, "unloaded")[7];
    return rate > 0 ? Math.min(rate, replica.number("highest_rate", 0)) : 0;
  }

  private static void scaleTheRate(Checkpoint saved, Checkpoint added, double factor) {
    Stream.of("replica.highest_rate", "replica.concurrency_limit")
        .forEach(name -> added.number(name, factor * saved.number(name, 0)));
  }

  /** Releases up to 0.3.0 lowered the rate after a single overload. That becomes a cap. */
  private static void loweredRate(Checkpoint saved, Checkpoint added) {
    Checkpoint replica = saved.part("replica");
    if (!replica.has("former_rate") || observedRate(replica) == 0) {
      return;
    }
    double factor = replica.number("former_rate", 0) / replica.number("highest_rate", 0);
    long now = (long) sample(replica, "last_served")[0];
    boolean suspected =
        Math.abs(now - replica.whole("suspect.since", 0))
            < replica.whole("suspect.hold_seconds", 0);
    if (factor > 1) {
      scaleTheRate(saved, added, factor);
      added.number("replica.stretch", replica.number("former_stretch", 1));
    }
    DoubleStream.of(
            factor > 1 ? observedRate(replica) : 0,
            suspected ? replica.number("suspect.rate", 0) / 1.1 : 0)
        .filter(rate -> rate > 0)
        .min()
        .ifPresent(rate -> {
          added.number("replica.cap.rate", rate);
          added.whole("replica.cap.since", replica.whole("until", now));
          added.whole("replica.cap.hold_seconds", 600);
        });
  }

  /** Scale-down tests or an overload may have taken the observed rate near saturation. */
  private static void roomBelowTheKnee(Checkpoint saved, Checkpoint added) {
    Checkpoint replica = saved.part("replica");
    double inProgress = observedRate(replica) * sample(replica, "unloaded")[7];
    boolean waited = replica.number("stretch", 1) > 1.2 && inProgress >= Slowness.MIN_IN_PROGRESS;
    if (inProgress > 0
        && (waited || replica.whole("probe.since", 0) > 0 || replica.number("limit.rate", 0) > 0)) {
      scaleTheRate(saved, added, ROOM);
      added.number("replica.stretch", 1);
    }
  }

  /**
   * Release 0.5.0 kept the peaks of replicas that count their own requests. The rate that it
   * planned with becomes the observed one.
   */
  private static void hiddenPool(Checkpoint saved, Checkpoint added) {
    Checkpoint pool = saved.part("pool");
    double seconds = pool.number("seconds", 0);
    // A pool that was found later has a newer record of its own.
    boolean superseded =
        saved.whole("replica.baseline.at", 0)
            > pool.whole("slow_at", 0) + Duration.ofDays(1).toSeconds();
    if (!(seconds > 0) || superseded) {
      return;
    }
    List<double[]> peaks = pool.rows("peaks", 2, Stream.empty()).toList();
    double peak =
        peaks.stream().mapToDouble(each -> Math.min(each[0], each[1] / seconds)).max().orElse(0);
    double workers = peaks.stream().mapToDouble(each -> each[1]).max().orElse(0);
    double usual =
        Math.min(pool.number("usual.rate", 0), pool.number("usual.workers", 0) / seconds);
    double rate =
        Math.max(
            Math.max(usual, HiddenPool.safeShare(workers) * peak),
            Math.min(ROOM * peak, Slowness.MIN_IN_PROGRESS / seconds));
    double timed = seconds == UNTIMED_SECONDS ? 0 : seconds;
    Checkpoint replica = added.part("replica");
    replica.flag("approach.untested", true);
    replica.flag("recalled", pool.flag("recalled", false));
    replica.number("highest_rate", rate);
    replica.number("concurrency_limit", rate * timed);
    replica.number("stretch", 1);
    replica.all("unloaded", new double[] {0, 0, 0, 0, 0, 0, 0, timed});
    replica.number("failed.rate", pool.flag("bounded", false) ? peak : 0);
    Stream.of("cap.rate", "cap.since", "cap.hold_seconds")
        .forEach(name -> replica.number(name, pool.number(name, 0)));
  }
}
