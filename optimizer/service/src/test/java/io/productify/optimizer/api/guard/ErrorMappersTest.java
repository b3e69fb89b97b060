package io.productify.optimizer.api.guard;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.productify.optimizer.plan.request.OverloadedException;
import jakarta.ws.rs.container.ContainerRequestContext;
import java.lang.reflect.Proxy;
import java.util.Map;
import org.jboss.resteasy.reactive.RestResponse;
import org.junit.jupiter.api.Test;

class ErrorMappersTest {

  private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
  private final ErrorMappers mappers = new ErrorMappers(new Outcomes(meters));
  private final ContainerRequestContext request =
      (ContainerRequestContext)
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {ContainerRequestContext.class},
              (proxy, method, arguments) -> "id");

  @Test
  void anOverloadedServiceSaysWhenToComeAgain() {
    RestResponse<Map<String, Object>> response =
        mappers.failed(new OverloadedException("full"), request);
    assertThat(response.getStatus()).isEqualTo(503);
    assertThat(response.getHeaders().getFirst("Retry-After")).isEqualTo("1");
    assertThat(response.getEntity()).isEqualTo(Map.of("error", "overloaded"));
  }

  @Test
  void everyErrorIsCountedByItsCode() {
    mappers.failed(new OverloadedException("full"), request);
    assertThat(meters.counter("pfy_optimizer_requests", "outcome", "overloaded").count())
        .isEqualTo(1);
  }
}
