package io.productify.e2e.parts;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnknownFieldSet;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Collects samples, and sends them to Prometheus by remote write. */
public final class SampleWriter {

  /** The value that ends a series. */
  public static final double STALE = Double.longBitsToDouble(0x7ff0000000000002L);

  /** The tag of a literal in Snappy whose length follows in four bytes. */
  private static final byte LITERAL = (byte) (63 << 2);

  private final URI address;
  private final List<Series> changed = new ArrayList<>();

  /** One series, with its samples since the last write. */
  public final class Series {
    private final byte[] labels;
    private long[] millis = {};
    private double[] values = {};
    private int size;

    private Series(byte[] labels) {
      this.labels = labels;
    }

    public void add(long epochSecond, double value) {
      if (size == 0) {
        changed.add(this);
      }
      if (size == millis.length) {
        millis = Arrays.copyOf(millis, 2 * size + 1);
        values = Arrays.copyOf(values, millis.length);
      }
      millis[size] = 1000 * epochSecond;
      values[size++] = value;
    }

    /** The times of some decades all take as many bytes. */
    private void writeTo(CodedOutputStream out) throws IOException {
      int sampleBytes =
          CodedOutputStream.computeDoubleSize(1, 0)
              + CodedOutputStream.computeInt64Size(2, millis[0]);
      out.writeTag(1, 2);
      out.writeUInt32NoTag(labels.length + size * (2 + sampleBytes));
      out.writeRawBytes(labels);
      for (int i = 0; i < size; i++) {
        out.writeTag(2, 2);
        out.writeUInt32NoTag(sampleBytes);
        out.writeDouble(1, values[i]);
        out.writeInt64(2, millis[i]);
      }
      size = 0;
      millis = new long[1];
      values = new double[1];
    }
  }

  public SampleWriter(String prometheus) {
    this.address = URI.create(prometheus + "/api/v1/write");
  }

  /**
   * Begins a series.
   *
   * @param labels as in {@code a=1,b=2}
   */
  public Series series(String metric, String labels) {
    UnknownFieldSet.Field.Builder all = UnknownFieldSet.Field.newBuilder();
    Stream.of(("__name__=" + metric + "," + labels).split(",", -1))
        .map(label -> label.split("=", 2))
        .sorted(Comparator.comparing(label -> label[0]))
        .forEach(label ->
            all.addLengthDelimited(
                UnknownFieldSet.newBuilder()
                    .mergeLengthDelimitedField(1, ByteString.copyFromUtf8(label[0]))
                    .mergeLengthDelimitedField(2, ByteString.copyFromUtf8(label[1]))
                    .build()
                    .toByteString()));
    return new Series(all.build().toByteString(1).toByteArray());
  }

  public void write() throws IOException, InterruptedException {
    ByteArrayOutputStream request = new ByteArrayOutputStream();
    CodedOutputStream out = CodedOutputStream.newInstance(request);
    for (Series series : changed) {
      series.writeTo(out);
    }
    changed.clear();
    out.flush();
    if (request.size() > 0) {
      send(request.toByteArray());
    }
  }

  private void send(byte[] data) throws IOException, InterruptedException {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    CodedOutputStream snappy = CodedOutputStream.newInstance(body);
    snappy.writeUInt32NoTag(data.length);
    snappy.write(LITERAL);
    snappy.writeFixed32NoTag(data.length - 1);
    snappy.writeRawBytes(data);
    snappy.flush();
    HttpResponse<String> answer =
        Http.CLIENT.send(
            HttpRequest.newBuilder(address)
                .header("Content-Encoding", "snappy")
                .POST(HttpRequest.BodyPublishers.ofByteArray(body.toByteArray()))
                .build(),
            HttpResponse.BodyHandlers.ofString());
    if (answer.statusCode() >= 300) {
      throw new IOException("Prometheus refuses the samples: " + answer.body());
    }
  }
}
