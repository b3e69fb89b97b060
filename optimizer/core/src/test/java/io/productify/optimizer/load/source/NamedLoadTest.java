package io.productify.optimizer.load.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NamedLoadTest {

  @Test
  void theNameIsEverythingAfterTheFirstColon() {
    assertThat(NamedLoad.parse(" Caddy: shop.example:8443 ", "up"))
        .isEqualTo(new NamedLoad("caddy", "shop.example:8443"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"shop", "traefik:", ":shop", "query:up", "a b:shop"})
  void refusesALoadWithoutSourceOrName(String text) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> NamedLoad.parse(text, "up"))
        .withMessageContaining("SOURCE:NAME");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "sum(x) or vector(0);sum(x)",
        "sum(x)OR on() vector( 0.0 );sum(x)",
        "(sum(x) or vector(0));(sum(x))",
        "sum(x or (vector(0)));sum(x)",
        "x or vector(0) or vector(0) # none;x",
        "x{a=\"#) or vector(0)\"};x{a=\"#) or vector(0)\"}",
        "(x or vector(0)) + y;(x or vector(0)) + y",
        "x or vector(5);x or vector(5)"
      })
  void aTrailingZeroIsNoPartOfTheQuery(String given, String read) {
    assertThat(NamedLoad.parse("query", given).name()).isEqualTo(read);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "sum by (app) (rate(a_total [1m] offset 1d));a_total",
        "rate(a{path=~\"/[0-9]{2}|b[1m]\"}[1m]) / 2;a{path=~\"/[0-9]{2}|b[1m]\"}",
        "max_over_time(sum(rate(a {x=\"y\"}[1m]))[5m:1m]) OR {job=\"b\"};a {x=\"y\"}#{job=\"b\"}",
        "rate(a:b[1m]) + irate(a:b[5m]) + rate(order[1m]);a:b#order"
      })
  void findsTheSelectorsOfAQuery(String query, String selectors) {
    assertThat(NamedLoad.parse("query", query).selectors())
        .containsExactly(selectors.split("#", -1));
  }

  @Test
  void refusesAQueryThatIsEmptyTooLongOrCouldLeaveItsSum() {
    for (String query : List.of(" ", "# nothing", "x".repeat(2049), "a) or (b", "(a")) {
      assertThatIllegalArgumentException()
          .as(query)
          .isThrownBy(() -> NamedLoad.parse("query", query));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"vector(0)", " vector( 1 ) or vector(0)"})
  void thePlaceholderOfACheckIsNoLoad(String query) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> NamedLoad.parse("query", query))
        .withMessageContaining("constant");
  }

  @Test
  void aQueryCanBeTurnedOff() {
    assertThatIllegalArgumentException()
        .isThrownBy(
            () -> new LoadSources(List.of(), false).requireReadable(NamedLoad.parse("query", "up")))
        .withMessageContaining("optimizer.load-query");
  }
}
