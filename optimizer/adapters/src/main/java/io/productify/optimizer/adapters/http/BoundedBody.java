package io.productify.optimizer.adapters.http;

import io.productify.optimizer.time.Scheduler;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClosedException;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.codec.BodyCodec;
import io.vertx.ext.web.codec.spi.BodyStream;
import java.io.IOException;
import java.net.SocketException;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads the whole body of an HTTP answer, with limits on size and time. All bodies that are being
 * read share a sixteenth of the heap, because parsing one takes several times its size.
 *
 * <p>After a limit is reached it accepts no more data. The client then closes the connection after
 * its idle timeout, which must therefore be set.
 *
 * <p>Either side may close an idle connection at the moment a request takes it. So a request whose
 * connection closes before any answer is sent once more, within the same time limit. It must
 * therefore only read.
 */
public final class BoundedBody implements BodyCodec<Buffer>, BodyStream<Buffer> {

  private static final int LEAST_ROOM_BYTES = 4 << 20;

  /** Bytes that all bodies together may hold. */
  private static final int ROOM_BYTES =
      (int) Math.min(1 << 30, Math.max(LEAST_ROOM_BYTES, Runtime.getRuntime().maxMemory() / 16));

  /**
   * Largest size of a body, bytes: half of the memory, so that an endless body leaves some for
   * others.
   */
  public static final int LIMIT_BYTES = ROOM_BYTES / 2;

  private static final Semaphore ROOM = new Semaphore(ROOM_BYTES);

  private final List<Buffer> parts = new ArrayList<>();
  private final Promise<Buffer> whole = Promise.promise();
  private int bytes;
  private boolean begun;
  private boolean stopped;

  private BoundedBody() {}

  /** Thrown if the answer is too large. */
  public static final class TooLargeException extends RuntimeException {
    TooLargeException() {
      super("the response is too large, more than " + (LIMIT_BYTES >> 20) + " MB at once");
    }
  }

  /**
   * Sends a request and reads its answer.
   *
   * @param sending sends a request whose answer the given codec reads
   * @param limit time limit up to the last byte of the answer
   * @param reader converts the answer while its memory is still reserved
   * @return fails with {@link TooLargeException}, {@link TimeoutException}, an exception of the
   *     reader, or a connection error of the client
   */
  public static <T> Future<T> read(
      Function<BodyCodec<Buffer>, Future<HttpResponse<Buffer>>> sending,
      Duration limit,
      Scheduler scheduler,
      Function<HttpResponse<Buffer>, T> reader) {
    BoundedBody body = new BoundedBody();
    Future<HttpResponse<Buffer>> answer =
        sending
            .apply(body)
            .recover(cause ->
                isClosed(cause) && body.isAwaited()
                    ? sending.apply(body)
                    : Future.failedFuture(cause));
    Promise<HttpResponse<Buffer>> inTime = Promise.promise();
    Scheduler.Timer timer = scheduler.schedule(limit, () -> inTime.tryFail(new TimeoutException()));
    Future.all(answer, body.whole.future())
        .onComplete(both -> inTime.tryComplete(answer.result()), inTime::tryFail);
    return inTime
        .future()
        .map(reader)
        .onComplete(done -> {
          timer.cancel();
          body.stop();
        });
  }

  /** A reset and a broken pipe are plain I/O errors; a failure to connect has a subclass. */
  private static boolean isClosed(Throwable cause) {
    return cause instanceof HttpClosedException
        || cause instanceof ClosedChannelException
        || cause.getClass() == SocketException.class
        || cause.getClass() == IOException.class;
  }

  private synchronized boolean isAwaited() {
    return !begun && !stopped;
  }

  /** Releases the memory; later data is dropped. */
  private synchronized void stop() {
    if (!stopped) {
      stopped = true;
      parts.clear();
      ROOM.release(bytes);
    }
  }

  private synchronized boolean keep(Buffer part) {
    boolean fits = !stopped && bytes + part.length() <= LIMIT_BYTES;
    if (!fits || !ROOM.tryAcquire(part.length())) {
      return false;
    }
    bytes += part.length();
    parts.add(part);
    return true;
  }

  private synchronized Buffer joined() {
    Buffer joined = Buffer.buffer(bytes);
    parts.forEach(joined::appendBuffer);
    parts.clear();
    return joined;
  }

  @Override
  public void create(Handler<AsyncResult<BodyStream<Buffer>>> handler) {
    synchronized (this) {
      begun = true;
    }
    handler.handle(Future.succeededFuture(this));
  }

  @Override
  public Future<Void> write(Buffer part) {
    if (!keep(part)) {
      whole.tryFail(new TooLargeException());
    }
    return Future.succeededFuture();
  }

  @Override
  public void write(Buffer part, @Nullable Handler<AsyncResult<Void>> handler) {
    Future<Void> written = write(part);
    if (handler != null) {
      written.onComplete(handler);
    }
  }

  @Override
  public void end(@Nullable Handler<AsyncResult<Void>> handler) {
    whole.tryComplete(joined());
    if (handler != null) {
      handler.handle(Future.succeededFuture());
    }
  }

  /** After a limit is reached, the sender has to wait until the connection is closed. */
  @Override
  public boolean writeQueueFull() {
    return whole.future().failed() || isStopped();
  }

  private synchronized boolean isStopped() {
    return stopped;
  }

  @Override
  public Future<Buffer> result() {
    return whole.future();
  }

  @Override
  public void handle(Throwable cause) {
    whole.tryFail(cause);
  }

  @Override
  public BoundedBody exceptionHandler(@Nullable Handler<Throwable> handler) {
    return this;
  }

  @Override
  public BoundedBody setWriteQueueMaxSize(int bytes) {
    return this;
  }

  @Override
  public BoundedBody drainHandler(@Nullable Handler<Void> handler) {
    return this;
  }
}
