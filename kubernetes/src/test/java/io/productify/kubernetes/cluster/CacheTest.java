package io.productify.kubernetes.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.productify.client.Log;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CacheTest {

  @AutoClose private final StubApi api = new StubApi();
  private final List<String> log = new ArrayList<>();
  private final Cache<Integer> cache =
      new Cache<>(
          new Cache.Source(api.client, new Log(log::add)),
          object -> Integer.parseInt(object.text("count")),
          count -> count % 2);

  CacheTest() throws IOException {}

  private void put(String name, String count, String other) {
    String json =
        "{'kind':'Thing','metadata':{'name':'%s'},'other':%s,'count':'%s'}"
            .formatted(name, other, count)
            .replace('\'', '"');
    cache.put("prod/" + name, new ShallowJson().unmarshal(json, GenericKubernetesResource.class));
  }

  @Test
  void anObjectThatCannotBeReadIsNamedOnceKeepsItsValueAndHidesNoOther() {
    put("odd", "1", "0");
    put("odd", "many", "0");
    put("odd", "many", "0");
    put("even", "2", "0");

    assertThat(cache.all()).containsExactlyInAnyOrder(1, 2);
    assertThat(log).singleElement().asString().contains("Thing prod/odd", "cannot be read");
  }

  @Test
  void aFieldOfAnyDepthHidesNoOther() {
    String texts = "'\\\\','\\']}',";
    put("deep", "7", ("[" + texts + "{'a':").repeat(4000) + 0 + "}]".repeat(4000));

    assertThat(cache.all()).containsExactly(7);
  }

  @Test
  void aDeletedObjectLeavesNothing() {
    put("odd", "1", "0");
    put("odd", "3", "0");

    cache.remove("prod/odd");

    assertThat(cache.all()).isEmpty();
    assertThat(cache.indexedBy(1)).isEmpty();
    assertThat(cache.size()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"404, 0, false", "403, 1, false", "500, 1, true"})
  void aKindThatCannotBeListedEndsNothing(int code, int warnings, boolean unread) {
    api.answer("things", code, "{message:why}");

    CompletableFuture<Void> watch =
        cache.startOnceServed("example.org/v1/things").toCompletableFuture();

    assertThat(watch.cancel(false)).as("it had not ended").isTrue();
    assertThat(log).hasSize(warnings).allMatch(line -> line.matches(".*things.*why"));
    assertThat(cache.unread().isPresent()).isEqualTo(unread);
  }
}
