package io.productify.optimizer.adapters.prometheus.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.client.SampleSeries;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.load.ScalingTarget;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Counters that grow by 10 requests a second and are scraped every 15 s: up to 300 requests may lie
 * between two scrapes, and a counter must have reached 3000.
 */
class DoubleScrapesTest {

  private static final Map<String, String> WEB_1 =
      Map.of("app", "shop", "instance", "web-1:80", "job", "web");
  private static final Map<String, String> SAME_BY_ANOTHER_JOB =
      Map.of("app", "shop", "instance", "10.0.0.1:80", "job", "web-copy");
  private static final Map<String, String> WEB_2 =
      Map.of("app", "shop", "instance", "web-2:80", "job", "web");

  private final List<SampleSeries> series = new ArrayList<>();
  private List<String> warnings = List.of();

  private void add(String query, Map<String, String> labels, double value) {
    Map<String, String> all = new HashMap<>(labels);
    all.put(PromQl.SERIES, query);
    series.add(new SampleSeries(all, new double[] {0}, new double[] {value}));
  }

  private DoubleScrapesTest counter(Map<String, String> labels, double requests) {
    add(DoubleScrapes.COUNT, labels, requests);
    add(DoubleScrapes.RATE, labels, 10);
    return this;
  }

  private DoubleScrapesTest replicas(int count) {
    add(DoubleScrapes.REPLICAS, Map.of(), count);
    return this;
  }

  private String remedy() {
    return DoubleScrapes.remedy(new PrometheusAnswer(List.of(), series, warnings), 15).orElse("");
  }

  @ParameterizedTest(name = "{0} and {1}: {2}")
  @CsvSource({
    "9000, 9300, job!=web-copy",
    "9300, 9000, job!=web-copy",
    "9000, 9301, ''",
    "3000, 3000, job!=web-copy",
    "2999, 2999, ''"
  })
  void aTargetAtTwoAddressesHasTwoSeriesThatCountTheSame(double one, double other, String remedy) {
    assertThat(counter(WEB_1, one).counter(SAME_BY_ANOTHER_JOB, other).replicas(1).remedy())
        .isEqualTo(remedy);
  }

  @Test
  void replicasBehindOneLoadBalancerAreNotTheSame() {
    assertThat(counter(WEB_1, 9000).counter(WEB_2, 9001).replicas(2).remedy()).isEmpty();
  }

  /** Two groups may share the name of an application, and then its load balancer. */
  @Test
  void replicasOfAllGroupsCount() {
    assertThat(
            DoubleScrapes.replicas(
                DoubleScrapes.inAllGroups(new ScalingTarget("web-a", "shop", "server"))))
        .contains("server")
        .doesNotContain("web-a");
  }

  @Test
  void aSecondAddressIsTheSameTargetIfThereIsOnlyOneReplica() {
    assertThat(counter(WEB_1, 9000).counter(WEB_2, 9001).replicas(1).remedy())
        .isEqualTo("instance!=web-2:80");
  }

  @Test
  void instancesAreNotComparedIfTheNumberOfReplicasIsUnknown() {
    assertThat(counter(WEB_1, 9000).counter(WEB_2, 9001).remedy()).isEmpty();
    warnings = List.of("one store is down");
    assertThat(replicas(1).remedy()).isEmpty();
  }

  @Test
  void seriesOfOneTargetThatCountDifferentRequestsAreNotTheSame() {
    Map<String, String> errors =
        Map.of("app", "shop", "instance", "web-1:80", "job", "web", "code", "500");
    assertThat(counter(WEB_1, 9000).counter(errors, 9000).replicas(1).remedy()).isEmpty();
  }

  @Test
  void aCounterThatStandsStillIsNotCompared() {
    add(DoubleScrapes.COUNT, WEB_1, 9000);
    add(DoubleScrapes.COUNT, SAME_BY_ANOTHER_JOB, 9000);
    assertThat(replicas(1).remedy()).isEmpty();
  }
}
