package io.productify.optimizer.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Whether replicas may be removed while the decisions of other instances are unknown. */
class LeaseTest {

  private Lease lease = Lease.NONE;
  private Duration planned = Duration.ofSeconds(30);

  private boolean mayFall(int second, boolean storeAnswers) {
    lease =
        lease.renew(
            Instant.parse("2026-01-01T12:00:00Z").plusSeconds(second), planned, storeAnswers);
    return lease.quality().isComplete();
  }

  @Test
  void anApplicationOfUnknownPastKeepsItsReplicasForAsLongAsACooldownLasts() {
    assertThat(mayFall(0, false)).isFalse();
    assertThat(mayFall(299, false)).isFalse();
    assertThat(mayFall(300, false)).isTrue();
  }

  @Test
  void anApplicationThatIsServedHereAllAlongIsKnownWithoutTheStore() {
    assertThat(mayFall(0, true)).isTrue();
    assertThat(mayFall(299, false)).isTrue();
    assertThat(mayFall(598, false)).isTrue();
  }

  @Test
  void aLongPlanIntervalIsNoPause() {
    planned = Duration.ofMinutes(10);

    assertThat(mayFall(0, false)).isFalse();
    assertThat(mayFall(605, false)).isTrue();
    assertThat(mayFall(1210, false)).isTrue();
    assertThat(mayFall(3000, false)).isFalse();
  }

  @Test
  void anApplicationThatWasAwayIsUnknownAgain() {
    assertThat(mayFall(0, true)).isTrue();
    assertThat(mayFall(300, false)).isFalse();
    assertThat(mayFall(310, true)).isTrue();
  }
}
