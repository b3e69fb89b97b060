package io.productify.optimizer.plan.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScheduleTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "mon-fri 8:00-20:00 MIN 4 | Mon-Fri 08:00-20:00 min 4",
        "Monday to Friday, 8am - 8pm: min=4 | Mon-Fri 08:00-20:00 min 4",
        "Mon\u2013Fri\u00a008.00 \u2013 20.00 at least 4 replicas; | Mon-Fri 08:00-20:00 min 4",
        "8-20 weekdays min 4 europe/berlin | Mon-Fri 08:00-20:00 min 4; Europe/Berlin",
        "Mon,Tue, Wed 0800-2000 max 12 min 9 | Mon-Wed 08:00-20:00 min 9 max 12",
        "weekends max 2; UTC-05:00 | Sat-Sun 00:00-24:00 max 2; UTC-05:00",
        "daily 22:00 to 6:00 max 3; +02:00 | 22:00-06:00 max 3; +0200"
      })
  void readsTheUsualSpellings(String typed, String plain) {
    assertThat(ScheduleParser.parse(typed)).isEqualTo(ScheduleParser.parse(plain));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Mon-Fry 08:00-20:00 min 4 | \"Fry\" is no weekday",
        "Sat max 2; Mon 08:00-25:00 min 4 | in \"Mon 08:00-25:00 min 4\", 25:00 is no time of day",
        "Mon 08:60-20:00 min 4 | 08:60 is no time of day",
        "Mon 08:00 min 4 | \"08:00\" is no range of times",
        "Mon 9-5 min 4 | 9-5 is ambiguous",
        "Mon 1-5pm min 4 | 1-5pm is ambiguous",
        "Mon 08:00-20:00 | min or max is missing",
        "min 4 | days or times such as 08:00-20:00 are missing",
        "08:00-20:00 min four | min needs a count, had \"four\"",
        "08:00-20:00 min 4.5 | min needs a count, had \"4.5\"",
        "08:00-20:00 min 4 min 5 | min is there twice",
        "08:00-20:00 min 5 max 4 | min 5 is above max 4",
        "08:00-12:00 min 4, 13:00-18:00 min 2 | put ; between windows",
        "08:00-20:00 min 4; Europe/Berln | \"Europe/Berln\" is no time zone"
      })
  void anErrorNamesTheWrongPart(String typed, String message) {
    assertThatThrownBy(() -> Parameter.SCHEDULE.accept(typed)).hasMessageContaining(message);
  }
}
