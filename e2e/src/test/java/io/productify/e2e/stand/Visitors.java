package io.productify.e2e.stand;

import io.productify.e2e.process.Await;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** The users of a job: evenly spaced requests, at a rate that a test changes. */
final class Visitors implements AutoCloseable {

  /** Longer than the queues of the tests can hide an overload. */
  private static final int SERVED_SECONDS = 10;

  private final Client client;
  private volatile int requestsPerSecond;

  /** Waits until the job answers, and begins. */
  Visitors(NomadStand stand, Job job, int requestsPerSecond) {
    this.requestsPerSecond = requestsPerSecond;
    stand.awaitAnswer(job);
    this.client = stand.client(job, Stream.iterate(Instant.now(), this::after).iterator());
  }

  /** After a stall of this machine, overdue requests would all come at once. */
  private Instant after(Instant due) {
    return Collections.max(
        List.of(
            due.plus(Duration.ofSeconds(1).dividedBy(requestsPerSecond)),
            Instant.now().minusSeconds(1)));
  }

  void rate(int perSecond) {
    requestsPerSecond = perSecond;
  }

  /** Returns the answers to the requests that were due from a time on. */
  List<Answer> since(Instant from) {
    return client.answers().stream().filter(answer -> !answer.due().isBefore(from)).toList();
  }

  /** Waits for the answers to the requests of ten seconds from a time on, and returns them. */
  List<Answer> awaitAnswers(Instant from) {
    int wanted = SERVED_SECONDS * requestsPerSecond;
    Await.until(wanted + " answers", () -> since(from).size() >= wanted);
    return since(from).subList(0, wanted);
  }

  /** Waits until every request of ten seconds in a row was served, counted from now. */
  void awaitAllServed() {
    Instant from = Instant.now();
    int wanted = SERVED_SECONDS * requestsPerSecond;
    Await.until(
        wanted + " served requests in a row",
        () -> {
          List<Answer> answers = since(from);
          return answers.size() >= wanted
              && answers.stream().skip(answers.size() - wanted).allMatch(Answer::isServed);
        });
  }

  @Override
  public void close() {
    client.close();
  }
}
