package io.productify.optimizer.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.ServiceProfile;
import io.productify.optimizer.view.baseline.Autoscaler;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares the ways to make room for a rolling update that stops replicas before it starts their
 * successors, while the orchestrator takes no order. Each seed is one service with one deploy.
 */
@Tag("slow")
class RollingUpdateTest {

  private static final int SEEDS = Integer.getInteger("seeds", 4);
  private static final int STEP_SECONDS = 15;
  private static final int BEFORE_SECONDS = 3600;
  private static final int ALL_SECONDS = 6000;

  /** The default of {@code prepare-deploy --hold}. */
  private static final int HOLD_SECONDS = 600;

  private enum Room {
    NONE,
    SPARE_REPLICAS,
    PREPARE_DEPLOY
  }

  /** One service under one kind of room. */
  private static final class Deploy {
    private final Timeline timeline = new Timeline();
    private final int parallel;
    private final int startup;
    private final Run run;
    private final Agent agent;
    private int held;
    private long heldUntil;
    private double lost;

    Deploy(int seed, Room room) {
      SplittableRandom random = new SplittableRandom(seed);
      ServiceProfile profile =
          new ServiceProfile()
              .workers(random.nextInt(3, 9), 0.3)
              .queue(random.nextBoolean() ? 10 : ServiceProfile.UNBOUNDED)
              .alwaysFails(0);
      double load = random.nextDouble(1.5, 9) * profile.throughput();
      parallel = random.nextInt(1, 3);
      startup = STEP_SECONDS * random.nextInt(1, 5);
      run =
          new Scenario()
              .seed(seed)
              .service(profile)
              .load(_ -> load)
              .loadTested()
              .earlierUtilization(0.7)
              .startup(startup)
              .withDeployments()
              .policy(Parameter.SPARE_REPLICAS, room == Room.SPARE_REPLICAS ? parallel : 0)
              .start();
      agent = new Scenario().agent(holding(run.agent().autoscaler()));

      int count = play(BEFORE_SECONDS);
      if (room == Room.PREPARE_DEPLOY) {
        held = count + parallel;
        heldUntil = run.simulation().epochSecond() + HOLD_SECONDS;
        count = play(startup + 3 * STEP_SECONDS);
      }
      replace(count);
      play(Scenario.ORIGIN + ALL_SECONDS - run.simulation().epochSecond());
    }

    private Autoscaler holding(Autoscaler plans) {
      return snapshot -> {
        OptionalInt planned = plans.decide(snapshot);
        return snapshot.epochSecond() < heldUntil
            ? OptionalInt.of(Math.max(held, planned.orElse(snapshot.asked())))
            : planned;
      };
    }

    /** A batch is out for a start, and is then healthy for a step before the next one stops. */
    private void replace(int count) {
      int batch = startup + STEP_SECONDS;
      int batches = Math.ceilDiv(count, parallel);
      double before = timeline.lost();
      run.play("0s", Fault.ROLLOUT.of(batch).lasting(batches * batch + "s"));
      for (int left = count; left > 0; left -= parallel) {
        run.simulation().cluster().lose(Math.min(left, parallel));
        play(batch);
      }
      lost = timeline.lost() - before;
    }

    private int play(long seconds) {
      for (long played = 0; played < seconds; played += STEP_SECONDS) {
        timeline.add(run.simulation().step(agent));
      }
      return timeline.lastCount();
    }
  }

  private static double lost(List<Deploy> deploys) {
    return deploys.stream().mapToDouble(deploy -> deploy.lost).sum();
  }

  private static double hours(List<Deploy> deploys) {
    return deploys.stream().mapToDouble(deploy -> deploy.timeline.replicaHours()).sum();
  }

  @Test
  void replicasThatAreAddedFirstPreventTheLossAndCostLessThanSpareOnes() {
    Map<Room, List<Deploy>> played = new EnumMap<>(Room.class);
    for (Room room : Room.values()) {
      List<Deploy> deploys =
          IntStream.rangeClosed(1, SEEDS).mapToObj(seed -> new Deploy(seed, room)).toList();
      played.put(room, deploys);
      System.out.printf(
          Locale.ROOT,
          "%s: %.0f lost in the deploys, %d of %d services below 99.9 %%, %.1f replica-hours%n",
          room,
          lost(deploys),
          deploys.stream().filter(deploy -> deploy.timeline.good() < 99.9).count(),
          SEEDS,
          hours(deploys));
    }
    List<Deploy> prepared = played.getOrDefault(Room.PREPARE_DEPLOY, List.of());

    assertThat(lost(prepared)).isLessThan(lost(played.getOrDefault(Room.NONE, List.of())) / 10);
    assertThat(hours(prepared))
        .isLessThan(hours(played.getOrDefault(Room.SPARE_REPLICAS, List.of())));
  }
}
