package io.productify.optimizer.adapters.milp;

import com.google.ortools.linearsolver.MPModelProto;
import com.google.ortools.linearsolver.MPSolutionResponse;
import com.google.ortools.linearsolver.MPSolverResponseStatus;
import io.productify.optimizer.plan.engine.CountEnvelope;
import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.plan.engine.Engine.Need;
import io.productify.optimizer.plan.engine.NoPlanException;
import io.productify.optimizer.plan.engine.Plan;
import io.productify.optimizer.plan.engine.PlanProblem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * An engine that finds the cheapest plan with the solver SCIP, through OR-Tools.
 *
 * <p>First another engine makes a starting plan. If that plan is proven to be the cheapest, it is
 * the answer. Otherwise SCIP looks for a cheaper one. SCIP runs on one thread with a fixed seed, so
 * the same problem always has the same plan.
 *
 * <p>If SCIP reaches the time limit, its best plan is used if it costs less than the starting plan.
 * If SCIP finds nothing or fails, the starting plan is used. A budget that no plan can keep is
 * raised to the smallest possible one. Each of these cases adds a note to the plan.
 */
public final class MilpEngine implements Engine {

  /** Costs that differ by less than this share count as equal: sums of many terms are rounded. */
  private static final double SAME_COST = 1e-9;

  private static final Plan.Solution OPTIMAL = new Plan.Solution("optimal", 0);

  private static final Duration LEAST_TIME = Duration.ofMillis(1);

  private static final int MOST_VARIABLES = 150_000;

  private final Optional<Engine> starter;
  private final Watchdog solver;
  private final LongSupplier nanoTime;

  /**
   * @param starter engine that makes the starting plan
   * @param nanoTime a monotonic clock, nanoseconds; the time limit includes the starting plan
   */
  public MilpEngine(Engine starter, LongSupplier nanoTime) {
    this(Optional.of(starter), new Watchdog(new Scip()), nanoTime);
  }

  MilpEngine(Optional<Engine> starter, Watchdog solver, LongSupplier nanoTime) {
    this.starter = starter;
    this.solver = solver;
    this.nanoTime = nanoTime;
  }

  /**
   * Loads the solver now. Otherwise the first search does, outside its time limit.
   *
   * @throws NoPlanException if it cannot run on this machine; plans are then those of the starter
   */
  public void loadSolver() {
    solver.load();
  }

  @Override
  public String name() {
    return "milp";
  }

  @Override
  public Set<Need> needs() {
    return Set.of(Need.LOAD);
  }

  @Override
  public Plan plan(PlanProblem problem) {
    long deadlineNanos = nanoTime.getAsLong() + problem.terms().timeLimit().toNanos();
    problem.requirePlannableDemand();
    long smallestSpend = CountEnvelope.of(problem).smallestSpend(problem);
    if (problem.terms().budgetReplicaSteps().orElse(Long.MAX_VALUE) >= smallestSpend) {
      return cheapest(problem, deadlineNanos);
    }
    PlanProblem affordable = problem.withBudget(smallestSpend);
    Plan plan = cheapest(affordable, deadlineNanos);
    return noted(plan, Plan.Note.budgetRelaxed(smallestSpend));
  }

  private Plan cheapest(PlanProblem problem, long deadlineNanos) {
    Start start = Start.of(problem, starter);
    if (isProven(start.plan())) {
      return start.plan();
    }
    try {
      Plan found = search(problem, start, deadlineNanos);
      return isNoDearer(start.plan(), found) ? asGoodAs(found, start) : found;
    } catch (NoPlanException e) {
      return noted(start.plan(), solverLate(String.valueOf(e.getMessage()), start));
    }
  }

  /** Returns the starting plan with the quality that the search has proven. */
  private static Plan asGoodAs(Plan found, Start start) {
    return new Plan(start.plan().counts(), start.plan().price(), found.solution(), found.notes());
  }

  private Plan search(PlanProblem problem, Start start, long deadlineNanos) {
    if (isTooLarge(problem)) {
      throw new NoPlanException(
          "a plan of %d steps is too large for SCIP".formatted(problem.steps()));
    }
    long beforeLoading = nanoTime.getAsLong();
    solver.load();
    long loadingNanos = nanoTime.getAsLong() - beforeLoading;
    MilpModel model = new MilpModel(problem, starter.map(engine -> start));
    MPModelProto message = model.message();
    Duration left = Duration.ofNanos(deadlineNanos + loadingNanos - nanoTime.getAsLong());
    if (left.compareTo(LEAST_TIME) < 0) {
      throw new NoPlanException("no time was left for SCIP");
    }
    MPSolutionResponse solution = solver.solve(message, left, isIntegral(problem));
    return read(problem, model, solution);
  }

  private static boolean isProven(Plan plan) {
    return plan.solution().status().equals(OPTIMAL.status());
  }

  /** Building a larger program takes longer than a request may take. */
  private static boolean isTooLarge(PlanProblem problem) {
    return problem.steps() * (2L * problem.workload().coverage()[0].length + 5) > MOST_VARIABLES;
  }

  private static Plan read(PlanProblem problem, MilpModel model, MPSolutionResponse solution) {
    boolean optimal = solution.getStatus() == MPSolverResponseStatus.MPSOLVER_OPTIMAL;
    if (!optimal && solution.getStatus() != MPSolverResponseStatus.MPSOLVER_FEASIBLE) {
      throw new NoPlanException("SCIP found no plan (%s)".formatted(inWords(solution.getStatus())));
    }
    int[] counts = model.countsOf(solution);
    double gap = optimal ? 0 : relativeGap(solution);
    return Plan.priced(
        problem,
        counts,
        optimal ? OPTIMAL : new Plan.Solution("feasible", gap),
        optimal ? List.of() : List.of(stopped(gap)));
  }

  private static Plan.Note stopped(double gap) {
    return Plan.Note.solverLate(
        Double.isNaN(gap)
            ? "SCIP ran out of time, and it is unknown how close its plan is to the cheapest"
            : String.format(
                Locale.ROOT,
                "SCIP ran out of time, its plan costs at most %.3g %% more than the cheapest",
                100 * gap));
  }

  private static Plan.Note solverLate(String why, Start start) {
    return Plan.Note.solverLate("%s, planned %s".formatted(why, start.manner()));
  }

  private static String inWords(MPSolverResponseStatus status) {
    return status.name().replace("MPSOLVER_", "").toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  /**
   * Without a budget and a separate queue, the linear relaxation has a solution in whole numbers.
   */
  private static boolean isIntegral(PlanProblem problem) {
    return problem.terms().budgetReplicaSteps().isEmpty()
        && problem.workload().deferrable().isEmpty();
  }

  /** Returns the gap; unknown if the lower bound is 0, which is true for every plan. */
  private static double relativeGap(MPSolutionResponse solution) {
    double bound = solution.getBestObjectiveBound();
    return bound > 0 ? Math.max(0, solution.getObjectiveValue() - bound) / bound : Double.NaN;
  }

  private static boolean isNoDearer(Plan plan, Plan other) {
    double cost = total(plan);
    return cost - total(other) <= SAME_COST * Math.max(1, Math.abs(cost));
  }

  private static double total(Plan plan) {
    return plan.price().orElseThrow().total();
  }

  private static Plan noted(Plan plan, Plan.Note note) {
    List<Plan.Note> notes = new ArrayList<>(plan.notes());
    notes.add(note);
    return new Plan(plan.counts(), plan.price(), plan.solution(), notes);
  }
}
