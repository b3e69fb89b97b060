package io.productify.e2e.kubernetes;

import io.productify.e2e.parts.Claims;
import io.productify.e2e.parts.Http;
import io.productify.e2e.process.Await;
import io.productify.e2e.stand.Answer;
import io.productify.e2e.stand.Client;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sends requests to the shop of a {@link RealNode} at random times, and judges by their answers.
 */
final class Shoppers implements AutoCloseable {

  /** Four workers of 200 ms. */
  static final double RATE_OF_A_POD = 20;

  final Claims claims = new Claims();

  private final Workload shop;
  private final double rateOfAPod;
  private final Client client;
  private final Random random = new Random(1);
  private volatile double rate;

  Shoppers(Workload shop, double rate, double rateOfAPod) {
    String address = "http://" + RealNode.ADDRESS + "/";
    Await.until("an answer of the shop", () -> Http.answers(address));
    this.shop = shop;
    this.rateOfAPod = rateOfAPod;
    this.rate = rate;
    this.client = Client.start(address, Stream.iterate(Instant.now(), this::next).iterator());
  }

  private Instant next(Instant last) {
    return last.plusNanos((long) (-1e9 * Math.log(1 - random.nextDouble()) / rate));
  }

  long failed() {
    return client.answers().stream().filter(one -> !one.isServed()).count();
  }

  double rate() {
    return rate;
  }

  /** Moves the rate evenly to another one. */
  void play(Duration length, double to) {
    double from = rate;
    long begin = System.nanoTime();
    Await.until(
        "the end of the time",
        length.plus(Await.LIMIT),
        () -> {
          double done = Math.min(1, (double) (System.nanoTime() - begin) / length.toNanos());
          rate = from + done * (to - from);
          return done == 1;
        });
  }

  /**
   * Runs a step, in which a share of the requests may fail, and no count may be above twice the
   * need. Returns its counts.
   */
  List<Integer> judge(String name, double allowedShare, Runnable step) {
    return judge(name, allowedShare, () -> 2 * need(), step);
  }

  /** Runs a step in which the load falls, and the count may follow it later. */
  void judgeFall(String name, double allowedShare, Runnable step) {
    int most = 2 * need();
    judge(name, allowedShare, () -> most, step);
  }

  List<Integer> judge(String name, double allowedShare, IntSupplier most, Runnable step) {
    Instant begin = Instant.now();
    CompletableFuture<Void> running =
        CompletableFuture.runAsync(step, work -> new Thread(work, name).start());
    List<Integer> counts = new ArrayList<>();
    IntSummaryStatistics mean = new IntSummaryStatistics();
    for (int last = -1; !running.isDone(); LockSupport.parkNanos(Duration.ofSeconds(1).toNanos())) {
      int count = shop.replicas();
      mean.accept(count);
      if (count != last) {
        counts.add(count);
        claims.expect(
            count <= most.getAsInt(), name + ": " + count + " pods are at most twice the need");
      }
      last = count;
    }
    running.join();
    Instant end = Instant.now();
    Await.until(
        "all answers", () -> client.answers().stream().anyMatch(one -> one.due().isAfter(end)));
    List<Answer> answers =
        client.answers().stream().filter(one -> one.isBetween(begin, end)).toList();
    long failed = answers.stream().filter(one -> !one.isServed()).count();
    System.out.printf(
        Locale.ROOT,
        "%-20s %4d s  %3.0f requests/s  %d of %d failed  pods %s, %.1f in the mean%n",
        name,
        Duration.between(begin, end).toSeconds(),
        rate,
        failed,
        answers.size(),
        counts,
        mean.getAverage());
    answers.stream()
        .filter(one -> !one.isServed())
        .collect(
            Collectors.groupingBy(
                one -> Duration.between(begin, one.due()).toSeconds() / 10 * 10,
                TreeMap::new,
                Collectors.groupingBy(Answer::status, Collectors.counting())))
        .forEach((second, statuses) ->
            System.out.println("  from " + second + " s, by status: " + statuses));
    claims.expect(failed <= allowedShare * answers.size(), name + ": the requests are served");
    return counts;
  }

  /**
   * Returns the fewest pods that serve more than the load. With exactly as much, their queues
   * overflow.
   */
  private int need() {
    return (int) (rate / rateOfAPod) + 1;
  }

  @Override
  public void close() {
    client.close();
  }
}
