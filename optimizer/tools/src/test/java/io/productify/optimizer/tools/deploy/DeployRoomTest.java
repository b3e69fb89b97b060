package io.productify.optimizer.tools.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeployRoomTest {

  private static final Instant NOW = Instant.EPOCH.plus(Duration.ofDays(1));

  /** An event has its age in minutes and its two counts. That of an earlier run has a third. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          an old scale-down is proven                 | 4 | 30 6 4           | 4
          a recent one may be a test                  | 4 | 3 6 4            | 6
          the room of a run is not added again        | 5 | 2 4 5 4          | 4
          nor is a room that has just been removed    | 4 | 2 5 4; 14 4 5 4  | 4
          a room that has stayed is needed            | 5 | 60 4 5 4         | 5
          """)
  void theReplicasThatMustServe(String name, int count, String events, int serving) {
    ArrayNode newestFirst = JsonNodeFactory.instance.arrayNode();
    for (String text : events.split("; ", -1)) {
      String[] number = text.split(" ", -1);
      Instant time = NOW.minus(Duration.ofMinutes(Long.parseLong(number[0])));
      ObjectNode event =
          newestFirst
              .addObject()
              .put("Time", Duration.between(Instant.EPOCH, time).toNanos())
              .put("PreviousCount", Integer.parseInt(number[1]))
              .put("Count", Integer.parseInt(number[2]));
      if (number.length > 3) {
        event.putObject("Meta").put("productify_serving", Integer.parseInt(number[3]));
      }
    }

    assertThat(DeployRoom.serving(count, newestFirst, NOW)).as(name).isEqualTo(serving);
  }
}
