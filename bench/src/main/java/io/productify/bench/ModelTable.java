package io.productify.bench;

import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.simulation.Scenario;
import io.productify.optimizer.simulation.Timeline;
import io.productify.optimizer.simulation.TunedKeda;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.ModelProfile;
import io.productify.optimizer.simulation.service.ModelProfile.Lengths;
import io.productify.optimizer.simulation.service.NoiseProfile;
import io.productify.optimizer.simulation.service.Variation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongToDoubleFunction;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.apache.commons.math3.analysis.UnivariateFunction;
import org.apache.commons.math3.analysis.interpolation.LinearInterpolator;

/**
 * Plays two days of model servers after a week of history, with ten seeds. The first seed is also
 * played under KEDA on the running and waiting requests, tuned in hindsight on the same two days.
 *
 * @param chat the lengths of the requests to a chat
 * @param code those to a code assistant
 */
public record ModelTable(List<Lengths> chat, List<Lengths> code, long seed) {

  private static final int DAYS = 2;
  private static final int SEEDS = 10;
  private static final double PROMISED_PERCENT = 99;

  private record Result(double good, double hours, long changes) {
    static Result of(Timeline days) {
      return new Result(days.good(), days.replicaHours(), days.changes());
    }
  }

  /**
   * Prints the table.
   *
   * @param arguments the first seed, and the files with the lengths of a chat and a code assistant
   */
  public static void main(String[] arguments) throws IOException {
    ModelTable first =
        new ModelTable(
            lengths(Path.of(arguments[1])),
            lengths(Path.of(arguments[2])),
            Long.parseLong(arguments[0]));
    System.out.println(
        "| days | meet the SLO | on time, least and mean | most changes a day | first seed | KEDA | ratio |");
    first.scenarios().keySet().forEach(name -> System.out.println(first.row(name)));
  }

  /**
   * Reads a file of the Azure LLM inference traces: a time, the prompt's tokens, and the answer's.
   */
  static List<Lengths> lengths(Path file) throws IOException {
    return Files.readAllLines(file).stream()
        .skip(1)
        .map(line -> line.split(",", -1))
        .map(cells -> new Lengths(Integer.parseInt(cells[1]), Integer.parseInt(cells[2])))
        .toList();
  }

  Map<String, Supplier<Scenario>> scenarios() {
    Map<String, Supplier<Scenario>> all = new LinkedHashMap<>();
    all.put("a sharp opening", () -> office(chatServers()).load(Scenario.shop(18)));
    all.put("an office", () -> office(chatServers()));
    all.put(
        "no daily pattern",
        () ->
            office(chatServers().noise(noise(Variation.drifting(0.3, 4 * 3600))))
                .load(second -> 10));
    all.put("starts of 20 minutes", () -> office(chatServers()).startup(1200));
    all.put("longer prompts", () -> withLongerPrompts().policy(Parameter.LATENCY_MS, 5000.0));
    all.put("prompts too long", this::withLongerPrompts);
    all.put(
        "cold prefix caches",
        () ->
            office(chatServers().lengths(code).prefixCache(0.7, 600).balancesAtRandom())
                .load(officeHours(30)));
    return all;
  }

  private ModelProfile chatServers() {
    return new ModelProfile().lengths(chat).noise(noise(Variation.drifting(0.08, 900)));
  }

  private static NoiseProfile noise(Variation ofLoad) {
    return new NoiseProfile()
        .with(NoiseProfile.Of.LOAD, ofLoad)
        .with(NoiseProfile.Of.WORK, Variation.drifting(0.1, 3600));
  }

  private Scenario office(ModelProfile servers) {
    return new Scenario().model(servers).load(officeHours(18)).history("7d").seed(seed);
  }

  private Scenario withLongerPrompts() {
    return office(chatServers().timeout(10)).with(Fault.LONGER_PROMPTS.of(2).at("10h"));
  }

  /** The load rises within 40 minutes from 08:00, and dips at lunch. */
  private static LongToDoubleFunction officeHours(double peak) {
    UnivariateFunction day =
        new LinearInterpolator()
            .interpolate(
                new double[] {0, 8, 8 + 40 / 60.0, 11.5, 12.5, 13.5, 16.5, 19, 24},
                new double[] {0.1, 0.1, 0.85, 1, 0.6, 0.95, 0.9, 0.1, 0.1});
    return second -> peak * day.value(Math.floorMod(second, 86_400) / 3600.0);
  }

  private Supplier<Scenario> scenario(String name, long otherSeed) {
    return Objects.requireNonNull(new ModelTable(chat, code, otherSeed).scenarios().get(name));
  }

  private String row(String name) {
    List<Result> runs =
        LongStream.range(seed, seed + SEEDS)
            .parallel()
            .mapToObj(each -> Result.of(scenario(name, each).get().start().play(DAYS + "d")))
            .toList();
    DoubleSummaryStatistics good = runs.stream().mapToDouble(Result::good).summaryStatistics();
    Result keda = Result.of(TunedKeda.of(scenario(name, seed), DAYS + "d").played());
    return String.format(
        Locale.ROOT,
        "| %s | %d | %.2f %%, %.2f %% | %.0f | %s | %s | %.2f |",
        name,
        runs.stream().filter(run -> run.good >= PROMISED_PERCENT).count(),
        good.getMin(),
        good.getAverage(),
        runs.stream().mapToDouble(run -> (double) run.changes / DAYS).max().orElseThrow(),
        cell(runs.getFirst()),
        cell(keda),
        runs.getFirst().hours / keda.hours);
  }

  private static String cell(Result days) {
    return String.format(Locale.ROOT, "%.2f %%, %.0f", days.good, days.hours);
  }
}
