package io.productify.e2e.stand;

import java.util.function.LongConsumer;

/** A real broker with one durable queue, whose items are numbers. */
interface Broker {
  String QUEUE = "orders";

  /** The items that a worker holds at once. */
  int PREFETCH = 5;

  /** One connection. Each call fails while the broker is away. */
  interface Client extends AutoCloseable {
    void publish(long item) throws Exception;

    /** Works on the next items, if any come soon, and acknowledges each. */
    void take(LongConsumer work) throws Exception;

    @Override
    void close();
  }

  String source();

  int metricsPort();

  Client connect() throws Exception;
}
