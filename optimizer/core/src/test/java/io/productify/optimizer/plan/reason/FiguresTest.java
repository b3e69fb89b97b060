package io.productify.optimizer.plan.reason;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.learn.headroom.Headroom;
import io.productify.optimizer.learn.headroom.SloStatus;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FiguresTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          0      | 0.4 % lost, the error budget
          0.3    | 0.4 % lost (0.3 % after the optimizer's own scale-down tests), the error budget
          0.0001 | 0.4 % lost (under 0.001 % after the optimizer's own scale-down tests), the
          """)
  void lossesAfterAScaleDownTestAreNamedIfThereAreAny(double percent, String text) {
    SloStatus slo =
        new SloStatus(99.9, 7, 99.5, -4, false, 1000, 5, 3, 1000, 3600, Optional.empty())
            .measuredAs(new SloStatus.Counted(0.4, percent, Optional.empty(), 100));
    Headroom headroom = new Headroom(new double[0], slo, List.of(), "", new double[0], 0);

    assertThat(Figures.kept(headroom, "good", "lost", "served")).contains(text);
  }
}
