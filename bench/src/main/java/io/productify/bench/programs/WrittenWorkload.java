package io.productify.bench.programs;

/** A workload of a {@link WrittenFleet}. */
interface WrittenWorkload {

  /** Adds the samples up to a time to the writer. */
  void scrapeUntil(long epochSecond);

  /** Follows a plan, and returns whether that has changed the count. */
  boolean order(int count);

  /** Returns the query that a reactive autoscaler would send. */
  String plainQuery();

  /** Returns the body of its request for a plan. */
  String request();
}
