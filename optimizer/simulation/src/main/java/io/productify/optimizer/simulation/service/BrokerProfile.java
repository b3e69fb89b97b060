package io.productify.optimizer.simulation.service;

/**
 * The broker of a queue. It begins as a RabbitMQ without limits, all of whose series are scraped;
 * each method changes it and returns it.
 */
public final class BrokerProfile {

  int partitions;
  int consumersEach = 1;
  int commitSeconds = 1;
  double lengthLimit = Double.POSITIVE_INFINITY;
  int timeToLiveSeconds;
  boolean countsArrivals = true;
  boolean countsDone = true;

  /** Makes it a Kafka, whose rebalance stops all consumers for ten seconds. */
  public BrokerProfile partitions(int count) {
    partitions = count;
    return this;
  }

  /** Sets the consumers of a worker on Kafka, which share its throughput. */
  public BrokerProfile consumersEach(int count) {
    consumersEach = count;
    return this;
  }

  public BrokerProfile commitsEvery(int seconds) {
    commitSeconds = seconds;
    return this;
  }

  /** Lets RabbitMQ drop the oldest items beyond so many. */
  public BrokerProfile lengthLimit(double items) {
    lengthLimit = items;
    return this;
  }

  /** Lets RabbitMQ drop the items that have waited for so long; 0 for none. */
  public BrokerProfile timeToLive(int seconds) {
    timeToLiveSeconds = seconds;
    return this;
  }

  /** Says whether RabbitMQ's counter of published items is scraped. */
  public BrokerProfile countsArrivals(boolean scraped) {
    countsArrivals = scraped;
    return this;
  }

  /** Says whether RabbitMQ's counter of acknowledged items is scraped. */
  public BrokerProfile countsDone(boolean scraped) {
    countsDone = scraped;
    return this;
  }

  public String source() {
    return partitions > 0 ? "kafka" : "rabbitmq";
  }

  @Override
  public String toString() {
    return partitions > 0
        ? "Kafka with %d partitions, %d consumers in a worker, a commit every %d s"
            .formatted(partitions, consumersEach, commitSeconds)
        : "RabbitMQ"
            + (Double.isFinite(lengthLimit)
                ? ", at most %d items".formatted((long) lengthLimit)
                : "")
            + (timeToLiveSeconds > 0 ? ", items live %d s".formatted(timeToLiveSeconds) : "")
            + (countsArrivals ? "" : ", arrivals not counted")
            + (countsDone ? "" : ", acknowledgements not counted");
  }
}
