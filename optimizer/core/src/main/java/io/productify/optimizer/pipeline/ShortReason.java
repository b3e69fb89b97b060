package io.productify.optimizer.pipeline;

import io.productify.control.Reasons;
import io.productify.optimizer.learn.capacity.Capacity;
import io.productify.optimizer.learn.headroom.Headroom;
import io.productify.optimizer.learn.queue.QueueState;
import io.productify.optimizer.learn.resource.ModelCapacity;
import io.productify.optimizer.load.source.Orchestrator;
import io.productify.optimizer.plan.engine.Plan;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.learning.Incident;
import io.productify.optimizer.plan.learning.RequestNeed;
import io.productify.optimizer.plan.reason.Figures;
import io.productify.optimizer.plan.reason.OrderRemarks;
import io.productify.optimizer.plan.reason.RequestReason;
import io.productify.optimizer.plan.safety.Cause;
import io.productify.optimizer.plan.safety.Floor;
import io.productify.optimizer.plan.safety.SafePlan.Correction;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A decision and its one deciding cause, in at most 140 characters and four numbers: {@code Scaling
 * 10 → 4: the load is 117 requests/s, and a pod has served 31}.
 */
public final class ShortReason {

  private static final int MAX_LENGTH = 140;
  private static final int MAX_NUMBERS = 4;
  private static final Pattern NUMBER =
      Pattern.compile("(?<=deployment )\\w+|\\d+(?:[.:e+-]+\\d+)*");

  /** Room beyond this multiple of the load is what explains a count. */
  private static final double MUCH_ROOM = 1.25;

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
    Named named =
        reason
            .refusal()
            .or(reason::contention)
            .or(reason::incident)
            .or(reason::paused)
            .orElseGet(reason::cause);
    String own = named.cause.action();
    String action =
        decision
            .parameters()
            .pause()
            .text(decision.stamp().now())
            .map(text -> (own.startsWith(". No action") ? "" : own) + ". S" + text.substring(1))
            .orElse(own);
    return fitted(
            reason.change() + ": " + named.text.replaceAll("\\breplica(?=s?\\b)", reason.replica),
            MAX_LENGTH - action.length())
        + action;
  }

  private record Named(Cause cause, String text) {}

  private static Named named(Cause cause, Object... figures) {
    return new Named(cause, cause.text(figures));
  }

  /** Returns the beginning of a text that fits, up to the end of a clause or of a word. */
  static String fitted(String text) {
    return fitted(text, MAX_LENGTH);
  }

  private static String fitted(String text, int length) {
    String first = text.split("; ", 2)[0];
    int end =
        NUMBER
            .matcher(first)
            .results()
            .skip(MAX_NUMBERS)
            .mapToInt(MatchResult::start)
            .findFirst()
            .orElse(first.length());
    if (end == first.length() && end <= length) {
      return first;
    }
    String cut = first.substring(0, Math.min(end, length - 1));
    int clause = Math.max(cut.lastIndexOf(", "), cut.lastIndexOf(" ("));
    return clause > cut.indexOf(": ")
        ? cut.substring(0, clause)
        : cut.replaceFirst(" \\S*$", "") + "…";
  }

  private String change() {
    if (decision.mode() == Decision.Mode.OBSERVE) {
      return Reasons.recommendation(running, count, replica);
    }
    return decision.request().reported().assist().isPresent()
        ? Reasons.minimum(count, replica)
        : Reasons.action(running, count, replica);
  }

  private Optional<Incident> harm() {
    return decision.incident();
  }

  private Optional<Named> refusal() {
    String symptom = harm().map(harm -> harm.symptom() + ", and ").orElse("");
    return new OrderRemarks(decision.request(), count)
        .refusal()
        .filter(any -> decision.mode() == Decision.Mode.SERVE)
        .map(text -> named(Cause.BLOCKED, symptom + text));
  }

  private Optional<Named> contention() {
    return decision.plan().corrections().stream()
        .filter(one -> one.kind() == Correction.Kind.CONTENTION && count <= running)
        .map(any -> named(Cause.CONTENTION))
        .findAny();
  }

  private Optional<Named> paused() {
    return decision
        .loadProblem()
        .filter(any ->
            decision.plan().corrections().stream()
                .anyMatch(one -> one.kind() == Correction.Kind.PAUSE))
        .map(problem -> decision.served().need(problem))
        .filter(need -> need != count)
        .map(need -> named(Cause.PAUSED, "the load needs " + need));
  }

  /** A harm comes before whatever has set the count. */
  private Optional<Named> incident() {
    return harm()
        .filter(any -> decision.plan().plan().isPresent())
        .map(harm ->
            named(
                switch (harm.outlook()) {
                  case OPEN -> remedy();
                  case INEFFECTIVE -> Cause.NO_RELIEF;
                  case RETRY_STORM -> Cause.RETRY_STORM;
                },
                harm.symptom()));
  }

  private Cause remedy() {
    if (decision.parameters().pause().stopsScaleUps(decision.stamp().now())) {
      return Cause.PAUSED;
    }
    if (running >= decision.load().orElseThrow().lesson().need().mostUseful()) {
      return Cause.PARTITIONS;
    }
    if (running >= decision.problem().orElseThrow().fleet().limits().ceiling()) {
      return Cause.HARM_AT_MAXIMUM;
    }
    if (decision.mode() == Decision.Mode.OBSERVE
        || (decision.request().reported().assist().isPresent() && count <= running)) {
      return Cause.NOT_SCALED;
    }
    return decision.queue().isPresent() || decision.model().isPresent()
        ? Cause.CATCHING_UP
        : Cause.TRIAL;
  }

  private Named cause() {
    if (decision.plan().plan().isEmpty()) {
      return decision.problem().isEmpty()
          ? named(Cause.LATE)
          : named(
              Cause.NO_PLAN,
              decision.plan().corrections().stream()
                  .filter(one -> one.kind() == Correction.Kind.UNUSABLE)
                  .map(one -> "no plan, as " + one.reason())
                  .findFirst()
                  .orElse("no engine has a plan"));
    }
    return note(Plan.Note.Kind.GROUNDS)
        .map(text -> named(Cause.RULE, text))
        .or(() ->
            decision.loadProblem().map(problem -> bound(problem).orElseGet(() -> load(problem))))
        .orElseGet(
            () -> named(Cause.RULE, note(Plan.Note.Kind.NO_CHANGE).orElse("scaling is on hold")));
  }

  /** Reactive rules begin with their name and a score, and their next note has the plain cause. */
  private Optional<String> note(Plan.Note.Kind kind) {
    return decision.plan().notes().stream()
        .filter(note -> note.kind() == kind)
        .map(Plan.Note::text)
        .reduce((first, next) -> first + "; " + next)
        .map(text -> text.replaceFirst("^reactive: [^:]*: (?:[^;]*score[^;]*; )?", ""))
        .map(text -> text.replaceFirst("^(node share: .*) is \\d+", "$1"));
  }

  /** Returns the floor, the limit or the rule that has set another count than the load needs. */
  private Optional<Named> bound(PlanProblem problem) {
    int need = decision.served().needOfTheLoad(problem);
    Limits limits = problem.fleet().limits();
    Optional<Floor> floor =
        decision
            .served()
            .highestFloor()
            .filter(one -> count > need || (running == 0 && one.cause() == Cause.NEW_REQUESTS))
            .filter(one -> limits.clamp(one.replicas()) >= count);
    if (count > need && count == limits.min()) {
      return Optional.of(named(Cause.MINIMUM, need));
    }
    if (floor.isPresent()) {
      return floor.map(one ->
          switch (one.cause()) {
            case PROVEN_RATE -> named(one.cause(), loadNow(), need);
            case TRIAL -> named(Cause.OVERLOADED);
            case CATCHING_UP -> load(problem);
            default -> new Named(one.cause(), one.reason());
          });
    }
    if (count < need) {
      return Optional.of(named(count == limits.ceiling() ? Cause.MAXIMUM : Cause.STEP_UP, need));
    }
    if (decision.load().orElseThrow().lesson().need().probes()
        && count <= running
        && isProbed(problem)) {
      return Optional.of(named(Cause.PROBE));
    }
    return Optional.of(named(Cause.STEP_DOWN, need)).filter(any -> count > need && count < running);
  }

  private boolean isProbed(PlanProblem problem) {
    return problem.terms().headroom().stream()
        .flatMap(room -> room.grounds().stream())
        .anyMatch(grounds -> grounds.startsWith(RequestNeed.PROBING));
  }

  private String loadNow() {
    return rounded(decision.load().orElseThrow().collected().load().latest())
        + " "
        + decision.unit().orElseThrow();
  }

  private Named load(PlanProblem problem) {
    double now = decision.load().orElseThrow().collected().load().latest();
    double each = problem.replica().requestsPerSecond();
    if (decision.queue().isPresent()) {
      QueueState.Figures queue = decision.queue().get();
      return queue.backlog() > count * each
          ? named(Cause.BACKLOG, loadNow(), queue.backlog())
          : named(
              queue.basis() == Capacity.Basis.LOWER_BOUND ? Cause.ESTIMATED : Cause.TYPED,
              loadNow(),
              rounded(each));
    }
    double room = room(problem);
    // The long reason states this figure too.
    double stated =
        problem
            .terms()
            .headroom()
            .filter(headroom -> headroom.requestsPerSecond().length > 0)
            .map(headroom ->
                RequestReason.room(headroom, problem, Reason.explained(decision.plan())))
            .orElse(room);
    if (room > MUCH_ROOM * now && stated > now && Math.ceil(now / each) < count) {
      return named(Cause.HEADROOM, loadNow(), rounded(stated));
    }
    return Double.isFinite(each) ? serves(problem) : named(Cause.LOAD, loadNow());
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

  private Named serves(PlanProblem problem) {
    if (decision.model().isPresent()) {
      ModelCapacity model = decision.model().get();
      return busy("GPUs", model.gpu().utilization(), model.gpu().target());
    }
    if (decision.cpu().isPresent()) {
      return named(Cause.CEILING, loadNow(), rounded(decision.cpu().get().ceiling().cores()));
    }
    double each = problem.replica().requestsPerSecond();
    Optional<Capacity.Basis> basis = decision.capacity().map(Capacity::basis);
    if (basis.equals(Optional.of(Capacity.Basis.MEASURED))) {
      Capacity capacity = decision.capacity().orElseThrow();
      return capacity
          .resource()
          .map(fullest -> busy(fullest.name(), fullest.utilization(), capacity.target(fullest)))
          .orElseThrow();
    }
    if (basis.equals(Optional.of(Capacity.Basis.GUESS))) {
      return named(Cause.GUESSED, loadNow(), rounded(each));
    }
    return decision
        .capacity()
        .filter(learned -> learned.basis() != Capacity.Basis.TYPED)
        .map(learned ->
            !learned.isEstimate()
                ? named(
                    Cause.SERVED,
                    loadNow(),
                    rounded(Math.min(each, learned.evidence().provenRate())))
                : named(Cause.ESTIMATED, loadNow(), rounded(each)))
        .orElse(
            named(
                problem.replica().guessed() ? Cause.GUESSED : Cause.TYPED,
                loadNow(),
                rounded(each)));
  }

  private static Named busy(String resource, double utilization, double target) {
    return named(
        Cause.MEASURED,
        resource + (resource.endsWith("s") ? " are" : " is"),
        Math.round(100 * utilization),
        Math.round(100 * target));
  }

  /** Formats a rate in whole numbers, and below ten with two digits. */
  private static String rounded(double rate) {
    return rate >= 10 && rate < 1e9
        ? Long.toString(Math.round(rate))
        : Figures.plain(rate).replaceFirst("(\\.\\d*?)0+$", "$1").replaceFirst("\\.$", "");
  }
}
