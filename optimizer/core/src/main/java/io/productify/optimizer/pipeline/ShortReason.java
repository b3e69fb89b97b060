package io.productify.optimizer.pipeline;

import io.productify.optimizer.learn.capacity.Capacity;
import io.productify.optimizer.learn.cpu.CpuFigures;
import io.productify.optimizer.learn.headroom.Headroom;
import io.productify.optimizer.learn.queue.QueueState;
import io.productify.optimizer.load.source.Orchestrator;
import io.productify.optimizer.plan.engine.Plan;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.learning.RequestNeed;
import io.productify.optimizer.plan.reason.Figures;
import io.productify.optimizer.plan.safety.Floor;
import io.productify.optimizer.plan.safety.SafePlan.Correction;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A decision and its one deciding cause, in at most 140 characters and four numbers: {@code 10 to 4
 * pods: 117 requests/s, and a pod has served 31}.
 */
public final class ShortReason {

  private static final int MAX_LENGTH = 140;
  private static final int MAX_NUMBERS = 4;
  private static final Pattern NUMBER =
      Pattern.compile("(?<=deployment )\\w+|\\d+(?:[.:e+-]+\\d+)*");

  /** Room beyond this multiple of the load is what explains a count. */
  private static final double MUCH_ROOM = 1.25;

  /** A capacity within this factor of the proven rate is explained by that rate. */
  private static final double NEAR = 1.1;

  private final Decision decision;
  private final int running;
  private final int count;
  private final String replica;

  private ShortReason(Decision decision) {
    this.decision = decision;
    this.running = decision.request().counts().current();
    this.count =
        decision.mode() == Decision.Mode.OBSERVE
            ? decision.recommended()
            : decision.plan().desired()[0];
    this.replica =
        Orchestrator.ofSource(decision.request().check().source()) == Orchestrator.KUBERNETES
            ? "pod"
            : "replica";
  }

  public static String of(Decision decision) {
    ShortReason reason = new ShortReason(decision);
    return fitted(reason.change() + ": " + reason.refusal().orElseGet(reason::cause));
  }

  /** Returns the beginning of a text that fits, up to the end of a clause or of a word. */
  static String fitted(String text) {
    String first = text.split("; ", 2)[0];
    int end =
        NUMBER
            .matcher(first)
            .results()
            .skip(MAX_NUMBERS)
            .mapToInt(MatchResult::start)
            .findFirst()
            .orElse(first.length());
    if (end == first.length() && end <= MAX_LENGTH) {
      return first;
    }
    String cut = first.substring(0, Math.min(end, MAX_LENGTH - 1));
    int clause = Math.max(cut.lastIndexOf(", "), cut.lastIndexOf(" ("));
    return clause > cut.indexOf(": ")
        ? cut.substring(0, clause)
        : cut.replaceFirst(" \\S*$", "") + "…";
  }

  private String change() {
    String counted = count + " " + replica + (count == 1 ? "" : "s");
    if (decision.mode() == Decision.Mode.OBSERVE) {
      return count == running
          ? "would stay at " + counted
          : "would go from %d to %s".formatted(running, counted);
    }
    if (decision.request().reported().assist().isPresent()) {
      return "a minimum of " + counted;
    }
    return count == running ? "stays at " + counted : running + " to " + counted;
  }

  private Optional<String> refusal() {
    return new OrderRemarks(decision.request(), count)
        .refusal()
        .filter(any -> decision.mode() == Decision.Mode.SERVE);
  }

  private String cause() {
    if (decision.plan().plan().isEmpty()) {
      return decision.problem().isEmpty()
          ? "the plan was late"
          : decision.plan().corrections().stream()
              .filter(one -> one.kind() == Correction.Kind.UNUSABLE)
              .map(one -> "no plan, as " + one.reason())
              .findFirst()
              .orElse("no engine has a plan");
    }
    return decision
        .loadProblem()
        .map(
            problem ->
                note(Plan.Note.Kind.GROUNDS)
                    .or(() -> bound(problem))
                    .orElseGet(() -> load(problem)))
        .or(() -> note(Plan.Note.Kind.GROUNDS))
        .or(() -> note(Plan.Note.Kind.NO_CHANGE))
        .orElse("scaling is on hold");
  }

  /** The rules of an engine begin their note with their name and their verdict. */
  private Optional<String> note(Plan.Note.Kind kind) {
    return decision.plan().notes().stream()
        .filter(note -> note.kind() == kind)
        .map(note -> note.text().replaceFirst("^reactive: [^:]*: (?:[^;]*score[^;]*; )?", ""))
        .map(text -> text.replaceFirst("^(node share: .*) is \\d+", "$1"))
        .findFirst();
  }

  /** Returns the floor, the limit or the rule that has set another count than the load needs. */
  private Optional<String> bound(PlanProblem problem) {
    int need = decision.served().needOfTheLoad(problem);
    Limits limits = problem.fleet().limits();
    Optional<Floor> floor =
        decision
            .served()
            .highestFloor()
            .filter(one -> count > need && limits.clamp(one.replicas()) >= count);
    if (count > need && count == limits.min()) {
      return Optional.of("that is the minimum, and the load needs " + need);
    }
    if (floor.isPresent()) {
      return floor.map(Floor::reason);
    }
    if (count < need) {
      return Optional.of(
          count == limits.ceiling()
              ? "that is the maximum, and the load needs " + need
              : "the ramp or the budget allows no more, and the load needs " + need);
    }
    if (decision.load().orElseThrow().lesson().need().probes()
        && count <= running
        && isProbed(problem)) {
      return Optional.of("a probe tries whether so few are enough");
    }
    return Optional.of("one step on the way to the %d that the load needs".formatted(need))
        .filter(any -> count > need && count < running);
  }

  private boolean isProbed(PlanProblem problem) {
    return problem.terms().headroom().stream()
        .flatMap(room -> room.grounds().stream())
        .anyMatch(grounds -> grounds.startsWith(RequestNeed.PROBING));
  }

  private String load(PlanProblem problem) {
    double now = decision.load().orElseThrow().collected().load().latest();
    double each = problem.replica().requestsPerSecond();
    if (decision.queue().isPresent()) {
      QueueState.Figures queue = decision.queue().get();
      return queue.backlog() > count * each
          ? "%s items/s, and a backlog of %d".formatted(rounded(now), queue.backlog())
          : "%s items/s, and a %s does %s".formatted(rounded(now), replica, rounded(each));
    }
    String load = rounded(now) + " " + decision.cpu().map(CpuFigures::unit).orElse("requests/s");
    double room = room(problem);
    if (room > MUCH_ROOM * now && Math.ceil(now / each) < count) {
      return "%s now, and room is kept for %s".formatted(load, rounded(room));
    }
    return Double.isFinite(each)
        ? "%s, and a %s %s".formatted(load, replica, serves(problem))
        : load;
  }

  /** Returns the highest load of the plan that the count is enough for. */
  private double room(PlanProblem problem) {
    double[] loads =
        problem
            .terms()
            .headroom()
            .map(Headroom::requestsPerSecond)
            .orElse(decision.load().orElseThrow().forecast().upper());
    return Math.min(
        Arrays.stream(loads).max().orElse(0), count * problem.replica().requestsPerSecond());
  }

  private String serves(PlanProblem problem) {
    if (decision.cpu().isPresent()) {
      return "may use " + rounded(decision.cpu().get().ceiling().cores());
    }
    double each = problem.replica().requestsPerSecond();
    return decision
        .capacity()
        .filter(learned -> learned.basis() == Capacity.Basis.LOWER_BOUND)
        .map(learned -> learned.evidence().provenRate())
        .map(
            proven ->
                each <= NEAR * proven
                    ? "has served " + rounded(Math.min(each, proven))
                    : "is taken to serve " + rounded(each))
        .orElse((problem.replica().guessed() ? "is guessed to serve " : "serves ") + rounded(each));
  }

  /** Formats a rate in whole numbers, and below ten with two digits. */
  private static String rounded(double rate) {
    return rate >= 10 && rate < 1e9
        ? Long.toString(Math.round(rate))
        : Figures.plain(rate).replaceFirst("(\\.\\d*?)0+$", "$1").replaceFirst("\\.$", "");
  }
}
