package io.productify.optimizer.tools.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.simulation.service.PlayedTrace;
import io.productify.optimizer.tools.replay.ReplayReport.Row;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Rules on a load of 50 replicas in each of two steps. */
class ReplayReportTest {

  private static final PlayedTrace FIFTY = PlayedTraces.of(60, new double[] {50, 50, 50}, 1);

  private static Row row(PlayedTrace played, int... counts) {
    Ledger ledger = new Ledger(played, Replays.setup(60, 0));
    for (int i = 0; i < counts.length; i++) {
      ledger.served(played.first() + i, counts[i], 1);
    }
    return new Row("rule " + counts[counts.length - 1], ledger, Optional.empty());
  }

  private static ReplayReport report(PlayedTrace played, Row... rules) {
    return new ReplayReport(
        played, List.of(), Optional.empty(), List.of(rules), new ForecastScore(played));
  }

  @Test
  void theBestRuleIsTheCheapestThatKeptTheServiceLevel() {
    ReplayReport report =
        report(
            FIFTY, row(FIFTY, 50, 60), row(FIFTY, 50, 50), row(FIFTY, 50, 49), row(FIFTY, 50, 48));
    assertThat(report.bestRule(98).map(Row::name)).hasValue("rule 48");
    assertThat(report.bestRule(99).map(Row::name)).as("exactly 99 of 100").hasValue("rule 49");
    assertThat(report.bestRule(99.1).map(Row::name)).hasValue("rule 50");
  }

  @Test
  void whereNoRuleKeptTheServiceLevelThereIsNoBestOne() {
    ReplayReport report = report(FIFTY, row(FIFTY, 50, 48), row(FIFTY, 49, 49));
    assertThat(report.bestRule(99)).isEmpty();
  }

  /** 2, 3 and 1 replicas serve loads of 2, 2.1 and 0; where nothing was recorded, 1 is enough. */
  @Test
  void replicaHoursAreComparedWithTheFewestThatServeEverything() {
    PlayedTrace played = PlayedTraces.of(60, new double[] {1, 2, 2.1, 0, Double.NaN}, 1);
    Row twiceAsMany = row(played, 4, 4, 4, 2);
    assertThat(played.fewestReplicaHours()).isEqualTo(7 / 60.0, within(1e-12));
    assertThat(report(played).replicaHoursOverFewest(twiceAsMany)).isEqualTo(2, within(1e-12));
  }
}
