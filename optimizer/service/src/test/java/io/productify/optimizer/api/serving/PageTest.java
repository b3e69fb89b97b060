package io.productify.optimizer.api.serving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.productify.optimizer.api.guard.ApiException;
import io.productify.optimizer.api.guard.Violation;
import io.productify.optimizer.api.input.QueryParameters;
import io.productify.optimizer.load.ScalingTarget;
import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PageTest {

  private static final List<ScalingTarget> ALL =
      List.of(
          ScalingTarget.of("", "b", ""),
          ScalingTarget.of("a", "a", ""),
          ScalingTarget.of("a", "b", ""),
          ScalingTarget.of("b", "a", ""));

  private static Page page(@Nullable String limit, @Nullable String after) {
    MultivaluedMap<String, String> given = new MultivaluedHashMap<>();
    given.putSingle("limit", limit);
    given.putSingle("after", after);
    return Page.of(new QueryParameters(given));
  }

  @Test
  void theFirstPageIsTheUsualHundred() {
    assertThat(page(null, null)).isEqualTo(new Page(100, Optional.empty()));
  }

  @Test
  void pagesFollowEachOtherWithoutLossOrRepetition() {
    Page.Part<ScalingTarget> first = page("3", null).partOf(ALL, app -> app);
    assertThat(first.entries()).containsExactlyElementsOf(ALL.subList(0, 3));
    assertThat(first.next()).isEqualTo("a/b");
    Page.Part<ScalingTarget> second = page("3", "a/b").partOf(ALL, app -> app);
    assertThat(second.entries()).containsExactly(ALL.get(3));
    assertThat(second.next()).isNull();
  }

  @Test
  void aPageThatIsJustFullIsTheLast() {
    assertThat(page("4", null).partOf(ALL, app -> app).next()).isNull();
  }

  @Test
  void aPlaceThatIsGoneIsStillAPlace() {
    assertThat(page(null, "a/aa").partOf(ALL, app -> app).entries())
        .containsExactlyElementsOf(ALL.subList(2, 4));
  }

  @Test
  void anEmptyGroupIsAPlace() {
    assertThat(page(null, "/b").partOf(ALL, app -> app).entries()).hasSize(3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "1001", "-1", "ten", "", "1e3", "99999999999"})
  void anotherLimitIsRefused(String limit) {
    assertThatExceptionOfType(ApiException.class)
        .isThrownBy(() -> page(limit, null))
        .satisfies(e ->
            assertThat(e.body())
                .containsEntry(
                    "violations",
                    List.of(
                        new Violation(
                            "limit", "must be a whole number from 1 to 1000, was " + limit))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"1", "1000"})
  void theLimitsOfTheLimitAreLegal(String limit) {
    assertThat(page(limit, null).limit()).isEqualTo(Integer.parseInt(limit));
  }

  @Test
  void everythingThatIsWrongIsNamedAtOnce() {
    assertThatExceptionOfType(ApiException.class)
        .isThrownBy(() -> page("no", "nowhere"))
        .withMessageEndingWith("limit, after");
  }
}
