package io.productify.optimizer.adapters.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.time.VirtualScheduler;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.codec.spi.BodyStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class BoundedBodyTest {

  @Test
  void aBodyThatDripsEndsAtTheTimeLimit() {
    VirtualScheduler time = new VirtualScheduler(Instant.EPOCH);
    List<BodyStream<Buffer>> streams = new ArrayList<>();
    Future<Buffer> read =
        BoundedBody.read(
            codec ->
                Future.future(never ->
                    codec.create(begun -> {
                      streams.add(begun.result());
                    })),
            Duration.ofSeconds(3),
            time,
            HttpResponse::body);

    for (int second = 0; second < 3; second++) {
      assertThat(read.isComplete()).isFalse();
      streams.get(0).write(Buffer.buffer(" "));
      time.spend(Duration.ofSeconds(1));
    }

    assertThat(read.cause()).isInstanceOf(TimeoutException.class);
    assertThat(streams.get(0).writeQueueFull()).as("it takes no more").isTrue();
  }
}
