package io.productify.strategy.testing;

import io.productify.client.OptimizerConnection;
import io.productify.control.Plan;
import io.productify.strategy.Await;
import io.productify.strategy.optimizer.HttpOptimizer;
import io.productify.strategy.optimizer.OptimizeRequest;
import io.productify.strategy.optimizer.OptimizeRequest.Replicas;
import io.productify.strategy.optimizer.Optimizer;
import io.productify.strategy.optimizer.OptimizerLanes;
import io.productify.strategy.plan.Evaluation.Check;
import io.productify.strategy.plan.Evaluation.Sample;
import io.productify.strategy.policy.AgentConfig;
import io.productify.strategy.policy.InvalidConfigException;
import io.productify.strategy.policy.StrategyConfig;
import io.productify.strategy.policy.StrategyConfig.CheckIdentity;
import io.productify.strategy.policy.StrategyConfigParser;
import java.net.http.HttpClient;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Values for tests. */
public final class Checks {

  private Checks() {}

  public static Map<String, String> block(String optimizerUrl, String... keysAndValues) {
    Map<String, String> block = new TreeMap<>();
    block.put("optimizer_url", optimizerUrl);
    block.put("optimizer_token", "s3cret-token");
    block.put("metric_app_name", "shop");
    block.put("min", "1");
    block.put("max", "10");
    for (int i = 0; i < keysAndValues.length; i += 2) {
      block.put(keysAndValues[i], keysAndValues[i + 1]);
    }
    return block;
  }

  public static StrategyConfig config(Map<String, String> block) {
    try {
      return new StrategyConfigParser(AgentConfig.NONE).parse(block);
    } catch (InvalidConfigException e) {
      throw new IllegalArgumentException(e);
    }
  }

  public static Check check(String name) {
    return new Check(name, "prometheus", "vector(1)");
  }

  public static List<Sample> samples(double... values) {
    Instant start = Instant.parse("2026-01-01T12:00:00Z");
    List<Sample> samples = new java.util.ArrayList<>();
    for (double value : values) {
      samples.add(new Sample(start.plusSeconds(15L * samples.size()), value));
    }
    return samples;
  }

  public static OptimizeRequest request(String name, Map<String, String> block) {
    StrategyConfig config = config(block);
    return new OptimizeRequest(
        CheckIdentity.of(check(name), config.application()),
        config,
        samples(42),
        new Replicas(3, 0));
  }

  public static Plan plan(int stepSeconds, Integer... desired) {
    return new Plan(
        List.of(desired),
        stepSeconds,
        false,
        false,
        Optional.empty(),
        new Plan.Origin(
            "milp", "demand rises to 4.2", "01J-1", "diurnal", OptionalDouble.of(0.03), ""));
  }

  /** Returns the plugin's optimizer with time limits that no test reaches. */
  public static Optimizer patient(Supplier<HttpClient> http) {
    Duration limit = Await.LIMIT;
    return new HttpOptimizer(
        new OptimizerLanes(),
        deadline ->
            new OptimizerConnection(
                http, new OptimizerConnection.Timeouts(limit, limit, Duration.ZERO)),
        warning -> {});
  }
}
