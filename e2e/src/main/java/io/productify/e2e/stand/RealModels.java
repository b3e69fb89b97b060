package io.productify.e2e.stand;

import io.productify.e2e.parts.Claims;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.SampleWriter;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;

/**
 * {@code make e2e PLATFORM=models}: a streaming client judges real vLLM servers on Nomad through a
 * daily rise and its fall. The earlier days are written into Prometheus, so that the optimizer runs
 * with its shipped intervals.
 */
public final class RealModels {
  private static final Duration SCRAPE = Duration.ofSeconds(15);
  private static final Duration HISTORY = Duration.ofDays(7);
  private static final int MINUTES = 20;

  /** Requests per second. All slots of a replica are in use at about 2.6. */
  private static final double QUIET = 1;

  private static final double BUSY = 5;

  /** The load rises in the minute after the first, and falls in that before the second. */
  private static final int RISE_MINUTE = 5;

  private static final int QUIET_MINUTE = 13;

  /** The SLO that the policy gets without a setting. */
  private static final Duration LIMIT = Duration.ofMillis(2500);

  private static final double PROMISED_PERCENT = 99;

  private final NomadStand stand;
  private final Job job;
  private final ChatClient client;
  private final Instant begin;

  private RealModels(Scene scene) throws IOException, InterruptedException {
    // The empty value gives the key its default again.
    stand = new NomadStand(scene, SCRAPE, Map.of("OPTIMIZER_PLAN_PLAN_LOOKAHEAD_SECONDS", ""));
    // The first plan reads the history, and keeps it for an hour.
    begin = Instant.now();
    writeTheHistory();
    job =
        stand.run(
            JobFile.of("chat", 0, new JobFile.Replica(0, Duration.ZERO, Duration.ZERO, 0), ""),
            scene.parts().read("e2e/vllm/chat.nomad.hcl"),
            "-var=home=" + scene.parts().home());
    Await.until("the first deployment", () -> !job.isDeploying());
    client = scene.own(new ChatClient(stand.addressOf(job)));
  }

  public static void main(String[] arguments) {
    Scene scene = Scene.asShipped(Parts.fromSystemProperties(), "models");
    Claims.exitAfter(scene, () -> new RealModels(scene).play());
  }

  private double requestsPerSecond(Instant at) {
    double minute =
        Math.floorMod(Duration.between(begin, at).toSeconds(), Duration.ofDays(1).toSeconds())
            / 60.0;
    double busy = Math.min(minute - RISE_MINUTE, QUIET_MINUTE - minute);
    return QUIET + (BUSY - QUIET) * Math.max(0, Math.min(1, busy));
  }

  /** Writes the counters of an earlier replica, with the noise of a Poisson process. */
  private void writeTheHistory() throws IOException, InterruptedException {
    SampleWriter writer = new SampleWriter(stand.prometheus().address());
    String labels = "job=chat,namespace=default,instance=earlier,model_name=chat,engine=0";
    Map<SampleWriter.Series, Integer> ofOneRequest =
        Map.of(
            writer.series("vllm:time_to_first_token_seconds_count", labels),
            1,
            writer.series("vllm:prompt_tokens_by_source_total", labels + ",source=local_compute"),
            ChatClient.MEAN_PROMPT,
            writer.series("vllm:generation_tokens_total", labels),
            ChatClient.MEAN_ANSWER);
    Random random = new Random(2);
    long requests = 0;
    for (Instant at = begin.minus(HISTORY); !at.isAfter(begin); at = at.plus(SCRAPE)) {
      double expected = SCRAPE.toSeconds() * requestsPerSecond(at);
      for (double time = random.nextExponential();
          time < expected;
          time += random.nextExponential()) {
        requests++;
      }
      for (Map.Entry<SampleWriter.Series, Integer> each : ofOneRequest.entrySet()) {
        each.getKey().add(at.getEpochSecond(), (double) requests * each.getValue());
      }
    }
    ofOneRequest.keySet().forEach(each -> each.add(begin.getEpochSecond() + 1, SampleWriter.STALE));
    writer.write();
  }

  private Claims play() {
    for (int minute = 1; minute <= MINUTES; minute++) {
      client.sendUntil(begin.plusSeconds(60L * minute), this::requestsPerSecond);
      System.out.printf(
          Locale.ROOT,
          "minute %2d: %.1f requests/s, %d replicas%n",
          minute,
          requestsPerSecond(Instant.now()),
          job.count());
    }
    return judge();
  }

  private Claims judge() {
    double reported = stand.applications().get(0).at("/service_level/served").asDouble();
    List<ChatClient.Response> all = client.responses();
    long onTime =
        all.stream()
            .filter(one -> one.firstToken().filter(time -> time.compareTo(LIMIT) <= 0).isPresent())
            .count();
    long cut = all.stream().filter(one -> !one.complete()).count();
    double good = 100.0 * onTime / all.size();
    List<Job.Order> orders = job.orders();
    for (Job.Order order : orders) {
      System.out.printf(
          "second %4d: %d to %d: %s%n",
          Duration.between(begin, order.time()).toSeconds(),
          order.from(),
          order.to(),
          order.reason());
    }
    System.out.printf(
        Locale.ROOT,
        "%d requests, %.2f %% on time (reported: %.2f %%), %d streams cut%n",
        all.size(),
        good,
        reported,
        cut);
    Instant rise = begin.plusSeconds(60L * RISE_MINUTE);
    Claims claims = new Claims();
    claims.expect(good >= PROMISED_PERCENT, "the SLO is met");
    claims.expect(cut == 0, "no stream is cut");
    claims.expect(
        Math.abs(good - reported) <= 1, "the reported share is within a point of the client's");
    claims.expect(
        orders.stream().anyMatch(order -> order.to() > order.from() && order.time().isBefore(rise)),
        "replicas are ordered before the rise");
    claims.expect(
        orders.stream().anyMatch(order -> order.to() < order.from() && order.time().isAfter(rise)),
        "replicas stop while the client streams");
    return claims;
  }
}
