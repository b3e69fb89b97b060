package io.productify.optimizer.learn.headroom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

/** What is remembered of a load: peaks at the same minutes of every hour, and of the last days. */
class LoadPatternsTest {

  private static final int HOUR = 3600;
  private static final int DAY = 86_400;

  @Test
  void aPeakIsExpectedAtTheSameMinutesOfTheNextHour() {
    HourPattern pattern = new HourPattern();
    for (int minute = 1; minute <= 60; minute++) {
      pattern.observe(minute * 60L, 60, minute == 31 ? 5 : 1);
    }
    assertThat(pattern.ratio(HOUR + 30 * 60, 60)).isCloseTo(5, within(1e-6));
    assertThat(pattern.ratio(HOUR + 29 * 60, 60)).isCloseTo(5, within(1e-6));
    assertThat(pattern.ratio(HOUR + 28 * 60, 60)).isCloseTo(1, within(1e-6));
    assertThat(pattern.ratio(HOUR + 33 * 60, 60)).isCloseTo(1, within(1e-6));
  }

  @Test
  void anOldPeakFadesToAboutHalfInADay() {
    HourPattern pattern = new HourPattern();
    pattern.observe(60, 60, 5);
    for (int hour = 1; hour <= 24; hour++) {
      pattern.observe((long) hour * HOUR + 60, 60, 0);
    }
    assertThat(pattern.ratio(0, 60)).isBetween(2.0, 3.0);
  }

  @Test
  void aStepOfAnHourHoldsEveryMinute() {
    HourPattern pattern = new HourPattern();
    pattern.observe(2L * HOUR, HOUR, 3);
    assertThat(pattern.ratio(5 * HOUR + 17 * 60, 60)).isEqualTo(3);
  }

  @Test
  void aPeakRecursFromTheThirdDayOn() {
    DailyPeaks peaks = new DailyPeaks();
    peaks.observe(0, 900);
    peaks.observe(DAY, 800);
    assertThat(peaks.recurring()).isZero();
    peaks.observe(2 * DAY, 1000);
    assertThat(peaks.recurring()).isEqualTo(800);
    assertThat(peaks.highest()).isEqualTo(1000);
  }

  @Test
  void aPeakIsForgottenAfterTwoWeeks() {
    DailyPeaks peaks = new DailyPeaks();
    peaks.observe(0, 900);
    peaks.observe(13 * DAY, 100);
    assertThat(peaks.highest()).isEqualTo(900);
    peaks.observe(14 * DAY, 100);
    assertThat(peaks.highest()).isEqualTo(100);
  }
}
