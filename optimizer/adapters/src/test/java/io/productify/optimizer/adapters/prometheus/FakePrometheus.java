package io.productify.optimizer.adapters.prometheus;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.any;
import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.containing;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static com.github.tomakehurst.wiremock.core.WireMockConfiguration.options;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import com.github.tomakehurst.wiremock.client.WireMock;
import com.github.tomakehurst.wiremock.verification.LoggedRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** A stand-in for Prometheus that can misbehave. Answers every query with nothing until told. */
public final class FakePrometheus implements AutoCloseable {

  static final String RANGE = "/api/v1/query_range";
  static final String INSTANT = "/api/v1/query";
  private static final String EMPTY_MATRIX =
      "{\"status\":\"success\",\"data\":{\"resultType\":\"matrix\",\"result\":[]}}";
  private static final String EMPTY_VECTOR =
      "{\"status\":\"success\",\"data\":{\"resultType\":\"vector\",\"result\":[]}}";

  final WireMockServer server =
      new WireMockServer(options().dynamicPort().bindAddress("127.0.0.1"));
  private final String prefix;
  private final List<String> load = new ArrayList<>();
  private final List<String> allocations = new ArrayList<>();

  public FakePrometheus(String prefix) {
    this.prefix = prefix;
    server.start();
    server.stubFor(get(urlPathEqualTo(prefix + RANGE)).willReturn(okJson(EMPTY_MATRIX)));
    server.stubFor(any(urlPathEqualTo(prefix + INSTANT)).willReturn(okJson(EMPTY_VECTOR)));
  }

  public String url() {
    return "http://127.0.0.1:" + server.port() + prefix;
  }

  /** Answers range queries with one metric more: its series, each a list of JSON pairs. */
  void load(String metric, String... series) {
    for (String pairs : series) {
      load.add(series(metric, load.size(), pairs));
    }
    load(metric, okJson(answer("matrix", load)));
  }

  void load(String metric, ResponseDefinitionBuilder answer) {
    server.stubFor(
        get(urlPathEqualTo(prefix + RANGE))
            .withQueryParam("query", containing(metric))
            .willReturn(answer));
  }

  /** Answers instant queries with one metric more: its value for each allocation. */
  void allocations(String metric, double... values) {
    for (int i = 0; i < values.length; i++) {
      allocations.add(
          "{\"metric\":{\"series\":\"%s\",\"alloc_id\":\"%d\"},\"value\":[1700000000,\"%s\"]}"
              .formatted(metric, i, values[i]));
    }
    server.stubFor(
        get(urlPathEqualTo(prefix + INSTANT))
            .withQueryParam("query", containing(metric))
            .willReturn(okJson(answer("vector", allocations))));
  }

  public void everything(ResponseDefinitionBuilder answer) {
    server.resetMappings();
    server.stubFor(any(anyUrl()).willReturn(answer));
  }

  public List<LoggedRequest> requests() {
    return server.findAll(WireMock.anyRequestedFor(anyUrl()));
  }

  /** Returns an answer with series of the request rate. */
  static String matrix(String... series) {
    return answer(
        "matrix",
        IntStream.range(0, series.length)
            .mapToObj(i -> series("pfy_total_requests", i, series[i]))
            .toList());
  }

  private static String series(String metric, int number, String pairs) {
    return "{\"metric\":{\"app\":\"a%d\",\"series\":\"%s\"},\"values\":[%s]}"
        .formatted(number, metric, pairs);
  }

  private static String answer(String type, List<String> result) {
    return "{\"status\":\"success\",\"data\":{\"resultType\":\"%s\",\"result\":[%s]}}"
        .formatted(type, String.join(",", result));
  }

  public static ResponseDefinitionBuilder status(int code) {
    return aResponse().withStatus(code);
  }

  @Override
  public void close() {
    server.stop();
  }
}
