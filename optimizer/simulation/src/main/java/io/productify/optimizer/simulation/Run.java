package io.productify.optimizer.simulation;

import io.productify.optimizer.simulation.fault.Event;

/** A scenario that is being played, from the time at which the optimizer has taken over. */
public record Run(Simulation simulation, Agent agent, Installation installation) {

  public Step step() {
    return simulation.step(agent);
  }

  /** Plays for a time such as {@code 2h}, with further events whose times count from now. */
  public Timeline play(String length, Event... events) {
    for (Event event : events) {
      installation.events().add(event, simulation.epochSecond());
    }
    return simulation.play(agent, Event.seconds(length));
  }
}
