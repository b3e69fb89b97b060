package io.productify.optimizer.simulation.fault;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;

/** The events of a run. Its methods take epoch seconds. */
public final class Events {

  private final long originEpochSecond;
  private final Map<Fault, List<Event>> byFault = new EnumMap<>(Fault.class);

  /**
   * @param originEpochSecond the time from which events count their seconds
   */
  public Events(long originEpochSecond, List<Event> events) {
    this.originEpochSecond = originEpochSecond;
    events.forEach(event -> add(event, originEpochSecond));
  }

  /** Adds an event whose time counts from now. */
  public void add(Event event, long now) {
    List<Event> alike = byFault.computeIfAbsent(event.fault(), none -> new ArrayList<>());
    alike.add(
        new Event(
            event.fault(),
            event.amount(),
            event.second() + now - originEpochSecond,
            event.lengthSeconds()));
    alike.sort(Comparator.comparingLong(Event::second));
  }

  private List<Event> of(Fault fault) {
    return byFault.getOrDefault(fault, List.of());
  }

  /** Returns the amount of the newest event that goes on; empty if there is none. */
  public OptionalDouble amount(Fault fault, long now) {
    long second = now - originEpochSecond;
    OptionalDouble amount = OptionalDouble.empty();
    for (Event event : of(fault)) {
      if (event.second() <= second && second < event.endSecond()) {
        amount = OptionalDouble.of(event.amount());
      }
    }
    return amount;
  }

  public boolean has(Fault fault, long now) {
    return amount(fault, now).isPresent();
  }

  /** Returns the highest mean amount of an event in a step, of which it may cover only a part. */
  public double mean(Fault fault, long now, int seconds) {
    long from = now - originEpochSecond;
    double highest = 0;
    for (Event event : of(fault)) {
      long covered = Math.min(from + seconds, event.endSecond()) - Math.max(from, event.second());
      highest = Math.max(highest, event.amount() * covered / seconds);
    }
    return highest;
  }

  /** Returns the sum of the amounts of the events that began in some seconds up to now. */
  public double begun(Fault fault, long now, long seconds) {
    double sum = 0;
    for (Event event : of(fault)) {
      long age = now - originEpochSecond - event.second();
      sum += age >= 0 && age < seconds ? event.amount() : 0;
    }
    return sum;
  }

  /** Returns how often events have begun or ended up to now. */
  public int changes(Fault fault, long now) {
    long second = now - originEpochSecond;
    return of(fault).stream()
        .mapToInt(
            event -> (event.second() <= second ? 1 : 0) + (event.endSecond() <= second ? 1 : 0))
        .sum();
  }
}
