package io.productify.optimizer.adapters.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import io.productify.optimizer.load.source.Selector;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import java.util.function.LongToDoubleFunction;

/** Half an hour of series with constant rates, for Prometheus' remote write protocol. */
public final class RemoteWrite {

  private static final int SECONDS = 1800;

  /** Thanos refuses a large body. */
  private static final int REQUEST_BYTES = 4 << 20;

  private final List<Field> complete = new ArrayList<>();
  private final Map<String, UnknownFieldSet.Builder> samples = new TreeMap<>();
  private final Instant end;
  private int scrapeSeconds = 15;
  private boolean classic;
  private LongPredicate lost = ago -> false;

  public RemoteWrite(Instant end) {
    this.end = end;
  }

  /** Writes every histogram as a classic one if a store has no native ones. */
  RemoteWrite forStore(Store store) {
    classic = store == Store.VICTORIA_METRICS;
    return this;
  }

  /** Sets the time between the samples of the series that follow. */
  public RemoteWrite scrapedEvery(int seconds) {
    scrapeSeconds = seconds;
    return this;
  }

  /** Leaves out samples of the series that follow, by their seconds before the end. */
  public RemoteWrite without(LongPredicate secondsAgo) {
    lost = secondsAgo;
    return this;
  }

  /** Adds a counter, written as {@code metric{label=value}}. */
  public RemoteWrite counter(String series, double perSecond) {
    return add(
        series, 2, age -> message().mergeField(1, real(perSecond * age)).mergeField(2, time(age)));
  }

  public RemoteWrite gauge(String series, double value) {
    return add(series, 2, age -> message().mergeField(1, real(value)).mergeField(2, time(age)));
  }

  /** Adds a classic histogram whose observations all have one value, in a bucket of 20 % width. */
  public RemoteWrite histogram(String series, double perSecond, double value) {
    counter(series.replaceFirst("\\{", "_count{"), perSecond);
    counter(series.replaceFirst("\\{", "_sum{"), perSecond * value);
    counter(series.replaceFirst("\\{", "_bucket{le=" + 0.9 * value + ","), 0);
    counter(series.replaceFirst("\\{", "_bucket{le=" + 1.1 * value + ","), perSecond);
    return counter(series.replaceFirst("\\{", "_bucket{le=+Inf,"), perSecond);
  }

  /** Adds a native histogram whose observations are all 0.4, in the bucket from 0.25 to 0.5. */
  public RemoteWrite nativeHistogram(String series, int perSecond) {
    if (classic) {
      return histogram(series, perSecond, 0.4);
    }
    UnknownFieldSet.Builder span =
        message().mergeField(1, whole(zigZag(-1))).mergeField(2, whole(1));
    return add(
        series,
        4,
        age ->
            message()
                .mergeField(1, whole(perSecond * age))
                .mergeField(3, real(0.4 * perSecond * age))
                .mergeField(11, nested(span))
                .mergeField(12, whole(zigZag(perSecond * age)))
                .mergeField(15, time(age)));
  }

  /** Adds one sample, at a number of seconds after the end. */
  public RemoteWrite sample(String series, int second, double value) {
    samples
        .computeIfAbsent(series, RemoteWrite::labelled)
        .mergeField(
            2, nested(message().mergeField(1, real(value)).mergeField(2, time(SECONDS + second))));
    return this;
  }

  /**
   * Adds a sample for each scrape of the last half hour, by its seconds before the end. After the
   * last one that is a number, a {@code NaN} is the stale marker.
   */
  public RemoteWrite series(String series, LongToDoubleFunction value) {
    boolean present = false;
    for (long ago = SECONDS; ago >= 0; ago -= scrapeSeconds) {
      double next = value.applyAsDouble(ago);
      if ((present || !Double.isNaN(next)) && !lost.test(ago)) {
        scraped(series, end.getEpochSecond() - ago - 1, next);
      }
      present = !Double.isNaN(next);
    }
    return this;
  }

  /** Adds a sample at a whole second; for {@code NaN}, the mark that a failed scrape leaves. */
  public void scraped(String series, long epochSecond, double value) {
    double written = Double.isNaN(value) ? Double.longBitsToDouble(0x7ff0000000000002L) : value;
    samples
        .computeIfAbsent(series, RemoteWrite::labelled)
        .mergeField(
            2,
            nested(
                message().mergeField(1, real(written)).mergeField(2, whole(1000 * epochSecond))));
  }

  private static UnknownFieldSet.Builder labelled(String series) {
    Selector selector = Selector.parse(series);
    Map<String, String> labels = new TreeMap<>(Map.of("__name__", selector.metric()));
    selector.matchers().forEach(label -> labels.put(label.label(), label.value()));
    UnknownFieldSet.Builder one = message();
    labels.forEach((name, value) ->
        one.mergeField(1, nested(message().mergeField(1, text(name)).mergeField(2, text(value)))));
    return one;
  }

  private RemoteWrite add(String series, int field, LongFunction<UnknownFieldSet.Builder> sample) {
    UnknownFieldSet.Builder one = labelled(series);
    for (long age = scrapeSeconds; age <= SECONDS; age += scrapeSeconds) {
      if (!lost.test(SECONDS - age)) {
        one.mergeField(field, nested(sample.apply(age)));
      }
    }
    complete.add(nested(one));
    return this;
  }

  /** Sends all series. */
  public void to(RealPrometheus prometheus) throws IOException, InterruptedException {
    samples.values().forEach(one -> complete.add(nested(one)));
    if (complete.isEmpty()) {
      return;
    }
    ByteArrayOutputStream request = new ByteArrayOutputStream();
    for (Field series : complete) {
      if (request.size() > REQUEST_BYTES) {
        send(request.toByteArray(), prometheus);
        request.reset();
      }
      message().mergeField(1, series).build().writeTo(request);
    }
    send(request.toByteArray(), prometheus);
    prometheus.flush();
  }

  /** Sends a request as one literal of the format Snappy. */
  private static void send(byte[] data, RealPrometheus prometheus)
      throws IOException, InterruptedException {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    CodedOutputStream snappy = CodedOutputStream.newInstance(body);
    snappy.writeUInt32NoTag(data.length);
    snappy.write((byte) (63 << 2));
    snappy.writeFixed32NoTag(data.length - 1);
    snappy.writeRawBytes(data);
    snappy.flush();
    HttpResponse<String> answer =
        RealPrometheus.HTTP.send(
            HttpRequest.newBuilder(URI.create(prometheus.url() + "/api/v1/write"))
                .header("Content-Encoding", "snappy")
                .POST(HttpRequest.BodyPublishers.ofByteArray(body.toByteArray()))
                .build(),
            HttpResponse.BodyHandlers.ofString());
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(204);
  }

  private Field time(long age) {
    return whole(1000 * (end.getEpochSecond() - SECONDS + age) - 500);
  }

  private static UnknownFieldSet.Builder message() {
    return UnknownFieldSet.newBuilder();
  }

  private static long zigZag(long value) {
    return CodedOutputStream.encodeZigZag64(value);
  }

  private static Field whole(long value) {
    return Field.newBuilder().addVarint(value).build();
  }

  private static Field real(double value) {
    return Field.newBuilder().addFixed64(Double.doubleToRawLongBits(value)).build();
  }

  private static Field text(String value) {
    return Field.newBuilder().addLengthDelimited(ByteString.copyFromUtf8(value)).build();
  }

  private static Field nested(UnknownFieldSet.Builder message) {
    return Field.newBuilder().addLengthDelimited(message.build().toByteString()).build();
  }
}
