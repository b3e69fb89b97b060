package io.productify.optimizer.view.serving;

import io.productify.optimizer.forecast.accuracy.AccuracyTracker;
import io.productify.optimizer.load.BoundedMap;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.pipeline.DecisionListener;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.pipeline.ErrorCode;
import io.productify.optimizer.pipeline.ShadowPlan;
import io.productify.optimizer.state.ApplicationRegistry;
import io.productify.optimizer.view.ApplicationName;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The newest decisions of every application that is served, for operators. No count depends on
 * them. When it is full, the least recently served application is dropped. Thread-safe.
 */
public final class ServingStates implements DecisionListener {

  private static final Duration SAME_EVALUATION = Duration.ofSeconds(3);

  private static final Duration WEEK_LIFETIME = Duration.ofHours(6);

  private final Map<Key, Application> applications;
  private final ApplicationRegistry registry;

  /** The time of the newest request of any application. */
  private volatile Instant newestRequest = Instant.EPOCH;

  private record Key(String group, String app) {}

  /** One application. Thread-safe. */
  private static final class Application {

    private final Map<String, ShadowPlan> shadows = new TreeMap<>();
    private ScalingTarget target;
    private volatile AccuracyTracker accuracy = new AccuracyTracker();
    private @Nullable DecisionSummary answer;
    private @Nullable DecisionSummary load;
    private @Nullable DecisionSummary failure;
    private @Nullable ApplicationView view;
    private @Nullable Instant askedAt;
    private Duration pause = Duration.ZERO;
    private OptionalDouble goodLastWeek = OptionalDouble.empty();
    private Instant weekReadAt = Instant.EPOCH;

    Application(ScalingTarget target) {
      this.target = target;
    }

    /** Keeps an answer, unless a newer one came first. */
    synchronized void decided(Decision decision, DecisionSummary newest) {
      if (answer == null || !newest.stamp().now().isBefore(answer.stamp().now())) {
        target = newest.target();
        answer = newest;
        asked(newest.stamp().now());
        view =
            view == null
                ? ApplicationView.of(decision, new Timeline(decision.stepSeconds()))
                : view.then(decision);
        load = newest.load().isPresent() ? newest : load;
      }
    }

    synchronized void failed(DecisionSummary newest) {
      failure = newest;
      asked(newest.stamp().now());
    }

    /** A second attempt, or a second check of the policy, belongs to the request before it. */
    private void asked(Instant now) {
      Duration since = askedAt == null ? Duration.ZERO : Duration.between(askedAt, now);
      pause = since.compareTo(SAME_EVALUATION) > 0 ? since : pause;
      askedAt = now;
      goodLastWeek =
          Duration.between(weekReadAt, now).abs().compareTo(WEEK_LIFETIME) < 0
              ? goodLastWeek
              : OptionalDouble.empty();
    }

    synchronized void read(LastWeek week, Instant now) {
      goodLastWeek = week.goodPercent();
      weekReadAt = now;
    }

    synchronized void shadowed(ShadowPlan shadow) {
      shadows.put(shadow.engine(), shadow);
    }

    /**
     * An application is in the map a moment before its first request is. One that has never had a
     * plan leaves soon after its last request, because the corrected policy may name another
     * application.
     */
    synchronized boolean isShown(Instant now) {
      return askedAt != null
          && (answer != null
              || Duration.between(askedAt, now).toSeconds() <= ServingState.LONGEST_WAIT_SECONDS);
    }

    synchronized ServingState state() {
      return new ServingState(
          target,
          accuracy.regime(),
          accuracy.quality(),
          Optional.ofNullable(answer),
          Optional.ofNullable(load),
          Optional.ofNullable(failure),
          List.copyOf(shadows.values()),
          Optional.ofNullable(view),
          pause,
          goodLastWeek);
    }
  }

  /**
   * @param capacity largest number of applications, at least 1
   */
  public ServingStates(int capacity, ApplicationRegistry registry) {
    this.registry = registry;
    this.applications = BoundedMap.leastRecentlyUsed(capacity);
  }

  private Application application(ScalingTarget target) {
    AccuracyTracker accuracy = registry.accuracy(target);
    synchronized (applications) {
      Application application =
          applications.computeIfAbsent(
              new Key(target.group(), target.app()), absent -> new Application(target));
      application.accuracy = accuracy;
      return application;
    }
  }

  private Optional<Application> known(String group, String app) {
    synchronized (applications) {
      return Optional.ofNullable(applications.get(new Key(group, app)));
    }
  }

  @Override
  public void decided(Decision decision) {
    newestRequest = decision.stamp().now();
    application(decision.request().target()).decided(decision, DecisionSummary.of(decision));
  }

  @Override
  public void failed(DecisionSummary failure) {
    newestRequest = failure.stamp().now();
    application(failure.target()).failed(failure);
  }

  @Override
  public void forgotten(String group, String app) {
    synchronized (applications) {
      applications.remove(new Key(group, app));
    }
  }

  /** A shadow plan does not bring back an application that was dropped. */
  @Override
  public void shadowed(ShadowPlan shadow) {
    known(shadow.target().group(), shadow.target().app())
        .ifPresent(application -> application.shadowed(shadow));
  }

  /**
   * Keeps the good share of a week that was read, so that the overview judges a promise as its page
   * does.
   */
  public void read(ScalingTarget target, LastWeek week, Instant now) {
    known(target.group(), target.app()).ifPresent(application -> application.read(week, now));
  }

  /** Returns the state of an application; empty if it is not served. */
  public Optional<ServingState> state(String group, String app) {
    return known(group, app)
        .filter(application -> application.isShown(newestRequest))
        .map(Application::state);
  }

  /**
   * Returns the state of the application with a key, else of the only one that {@link
   * ApplicationName} finds.
   *
   * @param inPath its group; {@code -} stands for the empty one
   */
  public Optional<ServingState> find(String inPath, String keyOrName) {
    String group = inPath.equals("-") ? "" : inPath;
    return state(group, keyOrName)
        .or(() -> {
          List<ServingState> named =
              new ApplicationName(Optional.of(group), keyOrName)
                  .among(states(), ServingState::target);
          return named.size() == 1 ? Optional.of(named.get(0)) : Optional.empty();
        });
  }

  /** Returns the state of every application, by group and name. */
  public List<ServingState> states() {
    List<Application> all;
    synchronized (applications) {
      all = List.copyOf(applications.values());
    }
    return all.stream()
        .filter(application -> application.isShown(newestRequest))
        .map(Application::state)
        .sorted(
            Comparator.comparing((ServingState state) -> state.target().group())
                .thenComparing(state -> state.target().app()))
        .toList();
  }

  /** Returns the applications whose newest request failed without metrics, by group and name. */
  public List<ScalingTarget> withoutMetrics() {
    return states().stream()
        .filter(state ->
            state
                .openFailure()
                .flatMap(DecisionSummary::error)
                .filter(ErrorCode.METRICS_UNAVAILABLE::equals)
                .isPresent())
        .map(ServingState::target)
        .toList();
  }
}
