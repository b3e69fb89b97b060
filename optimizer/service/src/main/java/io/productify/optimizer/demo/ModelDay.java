package io.productify.optimizer.demo;

import io.productify.optimizer.demo.Terminal.Style;
import io.productify.optimizer.pipeline.Committer;
import io.productify.optimizer.simulation.Installation;
import io.productify.optimizer.simulation.Run;
import io.productify.optimizer.simulation.Scenario;
import io.productify.optimizer.simulation.Step;
import io.productify.optimizer.simulation.Timeline;
import io.productify.optimizer.simulation.TunedKeda;
import io.productify.optimizer.simulation.service.ModelProfile;
import io.productify.optimizer.simulation.service.NoiseProfile;
import io.productify.optimizer.simulation.service.Variation;
import io.productify.optimizer.view.baseline.Comparison;
import io.productify.optimizer.view.serving.ServingStates;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/** The day of {@code demo --llm}: the chat of a shop on vLLM servers, after a week of history. */
final class ModelDay implements DemoShop.Story {

  static final Instant START = Instant.ofEpochSecond(Scenario.ORIGIN);

  private static final double PEAK_REQUESTS_PER_SECOND = 18;

  /** The times of the rows. They are close together where the shop opens, at 08:00. */
  private static final List<String> ROWS =
      List.of(
          "03:00", "06:00", "07:45", "07:55", "08:00", "08:05", "08:15", "09:00", "12:00", "16:00",
          "20:00", "22:00", "23:30");

  private final Run run;

  ModelDay(Committer committer) {
    run = scenario().history("7d").observedBy(committer).start();
  }

  private static Scenario scenario() {
    NoiseProfile noise =
        new NoiseProfile()
            .with(NoiseProfile.Of.LOAD, Variation.drifting(0.08, 900))
            .with(NoiseProfile.Of.WORK, Variation.drifting(0.1, 3600));
    return new Scenario()
        .model(new ModelProfile().noise(noise))
        .load(Scenario.shop(PEAK_REQUESTS_PER_SECOND));
  }

  @Override
  public Installation installation() {
    return run.installation();
  }

  @Override
  public Optional<Comparison.Ways> compared() {
    return Optional.empty();
  }

  @Override
  public void play(Terminal terminal, Consumer<Instant> clock, ServingStates console) {
    terminal.line("");
    terminal.line("One day of a chat on simulated vLLM servers. 99 % of the");
    terminal.line("first tokens must come within 2.5 s. A replica starts in");
    terminal.line("5 min, and nobody has configured what it serves.");
    TunedKeda keda = TunedKeda.of(ModelDay::scenario, "1d");
    terminal.line(
        "KEDA is tuned in hindsight: %d open requests, minimum %d."
            .formatted(Math.round(keda.openRequests()), keda.minimum()));
    terminal.line("");
    terminal.line(terminal.styled(Style.BOLD, " time  requests/s  Productify  KEDA"));
    Timeline ours = new Timeline();
    for (int count : keda.played().counts()) {
      Step step = run.step();
      ours.add(step);
      clock.accept(Instant.ofEpochSecond(step.epochSecond()));
      String time = Scenario.clock(step.epochSecond() - Scenario.ORIGIN);
      if (time.endsWith(":00") && ROWS.contains(time.substring(0, 5))) {
        terminal.line(
            "%.5s  %10d  %10d  %4d"
                .formatted(time, Math.round(step.traffic().sent()), step.desired(), count));
      }
    }
    terminal.line("");
    terminal.line(terminal.styled(Style.BOLD, result("Productify", ours)));
    terminal.line(result("KEDA", keda.played()));
  }

  private static String result(String name, Timeline day) {
    return String.format(
        Locale.ROOT,
        "%-10s %6.2f %% on time, %3.0f GPU-hours",
        name,
        Math.floor(100 * day.good()) / 100,
        day.replicaHours());
  }
}
