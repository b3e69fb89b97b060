package io.productify.optimizer.learn.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.learn.trial.Trial.Reading;
import io.productify.optimizer.learn.trial.Trial.Result;
import io.productify.optimizer.learn.trial.Trouble.Course;
import io.productify.optimizer.learn.trial.Trouble.Loss;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Four replicas serve 100 requests/s, and eight are tried. They must help within two minutes. */
class ScaleUpTestTest {

  private static final int BEGIN = 1_000_000;
  private static final ScaleUpTest OPEN =
      ScaleUpTest.NONE.doubled(new Reading(BEGIN, 4, 100, 1), new Allowance(4, 0, 20));

  @ParameterizedTest
  @CsvSource({
    "60,  100, LASTING,   NONE,    OPEN,         false, false",
    "60,  200, FADING,    NONE,    HELPED,       false, false",
    "60,  200, LASTING,   NONE,    HELPED,       true,  false",
    "120, 100, LASTING,   NONE,    IN_VAIN,      false, true",
    "120, 100, FADING,    NONE,    IN_VAIN,      false, false",
    "60,  100, OVERTAKEN, NONE,    OPEN,         false, false",
    "120, 100, OVERTAKEN, NONE,    INCONCLUSIVE, true,  false",
    "60,  100, REPLACED,  NONE,    INCONCLUSIVE, true,  false",
    "60,  50,  LASTING,   LIKELY,  OPEN,         false, false",
    "120, 50,  LASTING,   LIKELY,  WORSE,        false, false",
    "60,  50,  REPLACED,  CERTAIN, WORSE,        false, false",
    "10,  100, PASSED,    NONE,    PASSED,       false, false",
    "10,  100, RELIEVED,  NONE,    HELPED,       false, false"
  })
  void aRoundEndsTheTestOrCallsForAnother(
      int seconds,
      double throughput,
      Course course,
      Loss loss,
      Result result,
      boolean goesOn,
      boolean paused) {
    Trouble seen =
        new Trouble(new Reading(BEGIN + seconds, 8, throughput, 1), course, loss, 60, 120);

    ScaleUpTest judged = OPEN.after(seen);

    assertThat(judged.trial().result()).isEqualTo(result);
    assertThat(judged.goesOn(seen)).isEqualTo(goesOn);
    assertThat(judged.isPaused(BEGIN + seconds)).isEqualTo(paused);
  }

  @Test
  void aRoundThatIsNeverMeasuredExpires() {
    ScaleUpTest waiting = OPEN.after(Trouble.unmeasured(BEGIN + 800, Course.LASTING));

    assertThat(waiting.unlessOverdue(BEGIN + 800, 120).replicas()).isEqualTo(8);
    assertThat(waiting.unlessOverdue(BEGIN + 900, 120).trial().result()).isEqualTo(Result.EXPIRED);
  }

  @ParameterizedTest
  @CsvSource({"0, 3600", "3700, 28800", "7300, 3600"})
  void theBackoffGrowsOnlyIfTheSameTroubleSoonReturns(int later, long seconds) {
    ScaleUpTest twice = ScaleUpTest.NONE.paused(BEGIN, 3600).paused(BEGIN + later, 3600);

    assertThat(twice.backoff()).isEqualTo(new Backoff(BEGIN + later, seconds));
  }
}
