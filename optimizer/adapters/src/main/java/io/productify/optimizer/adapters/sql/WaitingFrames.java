package io.productify.optimizer.adapters.sql;

import io.productify.optimizer.adapters.recording.FrameStore;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;

/**
 * The frames that are not written yet. They take no place of a decision. Thread-safe for one
 * writer.
 */
final class WaitingFrames {
  private static final int MAX_BYTES = 8 << 20;

  private final Queue<FrameStore.Row> rows = new ConcurrentLinkedQueue<>();
  private final Semaphore room = new Semaphore(MAX_BYTES);

  boolean offer(FrameStore.Row row) {
    return room.tryAcquire(row.body().length) && rows.add(row);
  }

  /** Frames that the store refuses are dropped, so that they cannot hold up decisions. */
  int writeTo(Store store) {
    List<FrameStore.Row> batch = List.copyOf(rows);
    batch.forEach(row -> room.release(rows.remove().body().length));
    if (!batch.isEmpty()) {
      store.writeFrames(batch);
    }
    return batch.size();
  }
}
