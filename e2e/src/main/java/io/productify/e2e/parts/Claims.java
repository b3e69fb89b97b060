package io.productify.e2e.parts;

import io.productify.e2e.process.Unchecked;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The checks of a scenario that runs as a program. It goes on after one fails. Thread-safe. */
public final class Claims {

  private final List<String> untrue = new CopyOnWriteArrayList<>();

  /** Plays a scenario in a scene, prints its verdict, and exits with 1 if a claim was not true. */
  public static void exitAfter(Scene scene, Unchecked.Work<Claims> scenario) {
    List<String> untrue;
    try (scene) {
      untrue = Unchecked.io(scenario).untrue;
    }
    System.out.println(untrue.isEmpty() ? "everything held" : "not true: " + untrue);
    System.exit(untrue.isEmpty() ? 0 : 1);
  }

  public void expect(boolean holds, String claim) {
    if (!holds) {
      System.out.println("NOT TRUE: " + claim);
      untrue.add(claim);
    }
  }
}
