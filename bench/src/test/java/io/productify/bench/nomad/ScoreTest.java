package io.productify.bench.nomad;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.e2e.stand.Answer;
import io.productify.e2e.stand.Job.Life;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScoreTest {

  private static Instant at(int second) {
    return Instant.ofEpochSecond(second);
  }

  @Test
  void aGoodRequestGot2xx() {
    List<Answer> answers =
        List.of(
            new Answer(at(9), 200),
            new Answer(at(10), 200),
            new Answer(at(11), 200),
            new Answer(at(12), 503),
            new Answer(at(13), 0),
            new Answer(at(20), 200));

    Score score = Score.between(answers, List.of(), at(10), at(20));

    assertThat(score).isEqualTo(new Score(4, 2, 0));
    assertThat(score.goodPercent()).isEqualTo(50);
  }

  @Test
  void aHarmEndsWithAMinuteThatLosesOnePercentOrOneRequest() {
    Score harm = new Score(1000, 989, 0);
    Score onePercent = new Score(1000, 990, 0);
    Score oneRequest = new Score(10, 9, 0);

    assertThat(Score.longestHarm(List.of(harm, onePercent, harm, harm, oneRequest, harm)))
        .isEqualTo(2);
  }

  @Test
  void tenGoodMinutesEndAnIncident() {
    List<Score> minutes = new ArrayList<>(Collections.nCopies(30, new Score(1000, 990, 0)));
    assertThat(Score.incidents(minutes)).isZero();

    List.of(0, 1, 11, 22).forEach(minute -> minutes.set(minute, new Score(1000, 989, 0)));
    assertThat(Score.incidents(minutes)).isEqualTo(2);
  }

  @Test
  void aReplicaCostsThePartOfItsLifeThatLiesInTheTime() {
    List<Life> lives =
        List.of(new Life(at(0), at(5)), new Life(at(5), at(13)), new Life(at(16), Instant.MAX));

    Score whole = Score.between(List.of(), lives, at(10), at(20));
    Score part = Score.between(List.of(), lives, at(12), at(17));

    assertThat(whole.replicaSeconds()).isEqualTo(3 + 4);
    assertThat(part.replicaSeconds()).isEqualTo(1 + 1);
  }
}
