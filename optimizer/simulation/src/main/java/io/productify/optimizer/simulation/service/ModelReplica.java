package io.productify.optimizer.simulation.service;

import io.productify.optimizer.load.source.ModelSeries;
import io.productify.optimizer.simulation.service.ModelProfile.Lengths;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * A model server with continuous batching. Each iteration generates one token of every response,
 * and fills the rest of its batch with parts of prompts, in the order of their arrival.
 */
final class ModelReplica {

  private record Request(double sentAt, Lengths lengths) {}

  private record Response(long lastIteration, Lengths lengths) {}

  /**
   * The properties that a release changes.
   *
   * @param speed as a multiple of the usual one
   */
  record Release(double speed, int slots) {}

  private final ModelProfile profile;
  private final ModelCounters counters;
  private final double readyAt;
  private final ArrayDeque<Request> waiting = new ArrayDeque<>();
  private final PriorityQueue<Response> responses =
      new PriorityQueue<>(Comparator.comparingLong(Response::lastIteration));

  /** The requests with a slot and without a first token. Only the last may be unfinished. */
  private final List<Request> prefilling = new ArrayList<>();

  private int unfinishedTokens;
  private double busyUntil;
  private long iterations;
  private long cachedTokens;

  ModelReplica(ModelProfile profile, ModelCounters counters, double readyAt) {
    this.profile = profile;
    this.counters = counters;
    this.readyAt = readyAt;
  }

  int waiting() {
    return waiting.size();
  }

  int running() {
    return prefilling.size() + responses.size();
  }

  int open() {
    return waiting() + running();
  }

  double usedCache() {
    return (double) cachedTokens / ModelProfile.CACHE_TOKENS;
  }

  /** Takes a request. The replica must have been advanced to its time. */
  void accept(double now, Lengths lengths) {
    busyUntil = Math.max(busyUntil, now);
    waiting.add(new Request(now, lengths));
    counters.arrived();
  }

  /** Plays the iterations that begin before a time. */
  void advanceTo(double time, Release release) {
    while (busyUntil < time && open() > 0) {
      int promptTokens = batchPrompts(release.slots());
      if (running() == 0) {
        return;
      }
      double seconds =
          profile.iterationSeconds(responses.size() + promptTokens, cachedTokens) / release.speed();
      // Without prompts, the iterations are alike until a response ends.
      long alike =
          promptTokens > 0
              ? 1
              : Math.min(
                  responses.element().lastIteration() - iterations,
                  (long) Math.ceil((time - busyUntil) / seconds));
      iterations += alike;
      busyUntil += (double) alike * seconds;
      cachedTokens += alike * responses.size();
      counters.generated(alike * responses.size(), seconds);
      beginResponses();
      while (!responses.isEmpty() && responses.element().lastIteration() <= iterations) {
        Lengths ended = responses.remove().lengths();
        cachedTokens -= ended.prompt() + ended.answer() - 1;
      }
    }
  }

  /**
   * Gives slots to waiting requests while the batch has room, and returns its tokens of prompts.
   */
  private int batchPrompts(int slots) {
    int room = ModelProfile.BATCH_TOKENS - responses.size();
    while (!waiting.isEmpty() && waiting.element().sentAt() + profile.timeoutSeconds < busyUntil) {
      waiting.remove();
      counters.gaveUp();
    }
    while (unfinishedTokens < room
        && running() < slots
        && !waiting.isEmpty()
        && cachedTokens + waiting.element().lengths().prompt() <= ModelProfile.CACHE_TOKENS) {
      Request admitted = waiting.remove();
      prefilling.add(admitted);
      cachedTokens += admitted.lengths().prompt();
      unfinishedTokens += uncachedTokens(admitted);
    }
    int batched = Math.min(room, unfinishedTokens);
    unfinishedTokens -= batched;
    return batched;
  }

  private int uncachedTokens(Request request) {
    double warmth = Math.min(1, (request.sentAt() - readyAt) / Math.max(1, profile.warmUpSeconds));
    return (int) Math.ceil(request.lengths().prompt() * (1 - warmth * profile.cachedShare));
  }

  private void beginResponses() {
    while (prefilling.size() > (unfinishedTokens > 0 ? 1 : 0)) {
      Request read = prefilling.remove(0);
      int computed = uncachedTokens(read);
      int prompt = read.lengths().prompt();
      counters.firstToken(busyUntil - read.sentAt(), computed);
      counters.cached(prompt - computed, prompt, busyUntil - readyAt < ModelSeries.WARM_UP_SECONDS);
      responses.add(new Response(iterations + read.lengths().answer() - 1, read.lengths()));
    }
  }
}
