package io.productify.optimizer.api.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.api.guard.Violation;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.PluginSamples;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.PlanRequest;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoadSettingsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          rabbitmq:orders | service_level=99 max_wait=2m                      | ''
          rabbitmq:orders | service_level=99                                  | overrides.max_wait
          kafka:orders    | max_wait=30                                       | overrides.service_level
          nats:orders     | service_level=99 max_wait=2m latency_ms=300       | overrides.latency_ms
          nats:orders     | service_level=99 max_wait=2m learn_capacity=false | overrides.learn_capacity
          nats:orders     | service_level=99 max_wait=2m two_stream=true      | overrides.two_stream
          vllm:chat       | latency_ms=5000 latency_percent=95 inter_token_latency_ms=80 concurrency_per_replica=64 | ''
              sglang:chat     | service_level=99 latency_percent=99               | ''
              vllm:chat       | service_level=99.9 latency_percent=99             | overrides.service_level
              vllm:chat       | requests_per_second_per_replica=2                 | overrides.requests_per_second_per_replica
              traefik:shop    | service_level=99 inter_token_latency_ms=80        | overrides.inter_token_latency_ms
              cpu             | max_cpu_utilization=80                            | ''
          cpu             | service_level=0                                   | overrides.service_level
          cpu             | requests_per_second_per_replica=10                | overrides.requests_per_second_per_replica
          cpu             | cpu_witness=false                                 | overrides.cpu_witness
          traefik:shop    | target_cpu_utilization=70                         | overrides.target_cpu_utilization
          traefik:shop    | service_level=99 max_cpu_utilization=80           | ''
          micrometer:shop | service_level=99 target_cpu_utilization=70        | ''
          traefik:shop    | service_level=99 concurrency_per_replica=8 replica_matchers=job=shop | ''
          traefik:shop    | service_level=99 concurrency_per_replica=8 cpu_witness=false   | ''
          traefik:shop    | service_level=99 max_cpu_utilization=80 cpu_witness=false      | overrides.max_cpu_utilization
          traefik:shop    | service_level=99 replica_matchers=job=a learn_capacity=false   | overrides.replica_matchers
          traefik:shop    | concurrency_per_replica=8                         | overrides.concurrency_per_replica
          default:shop    | service_level=99 concurrency_per_replica=8        | overrides.concurrency_per_replica
          cpu             | concurrency_per_replica=8                         | overrides.concurrency_per_replica
          cpu             | replica_matchers=job=shop                         | overrides.replica_matchers
          nats:orders     | service_level=99 max_wait=2m concurrency_per_replica=8 | overrides.concurrency_per_replica
          nats:orders     | service_level=99 max_wait=2m max_cpu_utilization=80    | overrides.max_cpu_utilization
          traefik:shop    | service_level=99 max_wait=2m                      | overrides.max_wait
          """)
  void aSettingThatIsMissingOrWouldHaveNoEffectIsRefused(
      String load, String settings, String field) {
    assertThat(refused("", request(load, "shop", settings))).isEqualTo(field);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          cpu          | concurrency_per_replica=8             | service_level=99
          default:shop | max_cpu_utilization=80                | service_level=99
          traefik:shop | service_level=99                      | concurrency_per_replica=8
          traefik:shop | learn_capacity=false cpu_witness=false | service_level=99 target_cpu_utilization=70
          """)
  void aDefaultForAllApplicationsFailsNoRequest(String load, String configured, String settings) {
    assertThat(refused(configured, request(load, "shop", settings))).isEmpty();
  }

  @Test
  void aCeilingOfCpuNeedsTheJobOfTheReplicas() {
    assertThat(refused("", request("traefik:shop", "", "service_level=99 max_cpu_utilization=80")))
        .isEqualTo("overrides.max_cpu_utilization");
  }

  private static Map<Parameter, Object> parsed(String settings) {
    Map<Parameter, Object> typed = new EnumMap<>(Parameter.class);
    for (String setting : settings.split(" ", -1)) {
      String[] parts = setting.split("=", 2);
      Parameter.of(parts[0])
          .ifPresent(parameter -> typed.put(parameter, parameter.accept(parts[1])));
    }
    return typed;
  }

  private static PlanRequest request(String load, String job, String settings) {
    return new PlanRequest(
        ScalingTarget.of(
            "web",
            new Identity("app", "", job, Optional.of(NamedLoad.parse(load, "")), List.of()),
            ""),
        new PlanRequest.Check("load", "prometheus", new PluginSamples("", List.of())),
        new PlanRequest.Counts(1, 0, Limits.NONE),
        new PlanRequest.Options(10, Optional.empty(), parsed(settings)),
        new PlanRequest.Reported(Optional.empty(), Optional.empty(), false, 0, false));
  }

  private static String refused(String configured, PlanRequest request) {
    return new LoadSettings(SeriesSettings.defaults().sources(), parsed(configured))
        .violations(request).stream().map(Violation::field).collect(Collectors.joining());
  }
}
