package io.productify.optimizer.forecast.ensemble;

import io.productify.optimizer.forecast.Forecast.Cycle;
import io.productify.optimizer.forecast.ForecastTask;
import io.productify.optimizer.forecast.LoadHistory;
import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.forecast.Scale;
import io.productify.optimizer.forecast.sarimax.SarimaxFit;
import io.productify.optimizer.forecast.sarimax.SarimaxFitter;
import io.productify.optimizer.forecast.season.ProfileFitter;
import io.productify.optimizer.forecast.season.SeasonalProfile;
import io.productify.optimizer.forecast.trees.TreeModel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Fits the models of a load. It fits the daily and weekly profile and SARIMAX, and replays all
 * members over the window to get their weights and the errors of the combined forecast.
 */
public final class EnsembleFitter {

  /** Limit of a search, about a tenth of a second, so that other requests do not wait long. */
  private static final double MOST_WORK = 1e8;

  /**
   * A search near the last parameters can miss better ones, so every fourth one searches
   * everywhere.
   */
  private static final int MOST_WARM_STARTS = 3;

  /** The trees count as a daily or weekly model if the profile explains more of the variance. */
  private static final double CYCLIC_SHARE = 0.5;

  static final String PERSISTENCE = "persistence";

  private static final double[][] NO_REGRESSORS = {};

  private final ForecastSettings settings;
  private final SarimaxFitter sarimax;
  private final ScaleChoice scaleChoice;
  private final Function<ForecastTask, Optional<TreeModel>> trees;

  /** Creates a fitter without boosted trees. */
  public EnsembleFitter(ForecastSettings settings) {
    this(settings, task -> Optional.empty());
  }

  /**
   * @param trees gives the boosted trees of an application, which are fitted less often
   */
  public EnsembleFitter(
      ForecastSettings settings, Function<ForecastTask, Optional<TreeModel>> trees) {
    this.trees = trees;
    this.settings = settings;
    this.sarimax = new SarimaxFitter(settings.order()).within(MOST_WORK);
    this.scaleChoice = new ScaleChoice(settings.transform());
  }

  /**
   * Fits the models to a window.
   *
   * @param task window and past; its load holds at least one sample
   * @param previous last fit of the same application, where the search starts
   */
  public FittedEnsemble fit(ForecastTask task, Optional<FittedEnsemble> previous) {
    LoadWindow window = task.load();
    Scale scale = scaleChoice.of(window);
    SeasonalProfile profile = profile(task, scale, previous);
    int reach =
        Math.max(
            task.wanted().horizonSteps(),
            previous.map(FittedEnsemble::reachSteps).orElse(TreeModel.LONGEST_HORIZON));
    int[] horizons = Replay.horizonsFor(window, reach);
    LoadView view = new LoadView(task, scale, profile, horizons[horizons.length - 1]);
    double coefficient = view.profileCoefficient();

    int warmStarts = previous.map(FittedEnsemble::warmStarts).orElse(MOST_WARM_STARTS);
    boolean everywhere = warmStarts >= MOST_WARM_STARTS;
    Optional<SarimaxFit> plain =
        fit(view.scaled(), NO_REGRESSORS, previous.flatMap(FittedEnsemble::plain), everywhere);
    Optional<SarimaxFit> seasonal =
        seasonal(view, coefficient, previous.flatMap(FittedEnsemble::seasonal), everywhere);
    List<Member> members = members(profile, coefficient, seasonal, plain);
    members.addAll(treeMembers(task, profile));

    Replay replay = Replay.of(view, members, horizons, Replay.warmUp(settings.order().states()));
    EnsembleWeights blend = blend(replay, scale.of(window.recentMean(window.length())));
    return new FittedEnsemble(
        task.past().history(),
        profile,
        scale,
        coefficient,
        plain,
        everywhere ? 0 : warmStarts + 1,
        seasonal,
        members,
        blend,
        replay.meanRateErrors(),
        ResidualDistribution.of(replay, blend, deviations(seasonal.or(() -> plain), horizons)),
        reach);
  }

  /** Fits the profile again only if the history or the scale has changed. */
  private SeasonalProfile profile(
      ForecastTask task, Scale scale, Optional<FittedEnsemble> previous) {
    if (settings.exog() != ForecastSettings.Exog.SEASONAL_PROFILE) {
      return SeasonalProfile.NONE;
    }
    LoadHistory history = task.past().history();
    return previous
        .filter(before -> before.history() == history && before.scale() == scale)
        .map(FittedEnsemble::profile)
        .orElseGet(() -> ProfileFitter.fit(history, task.past().calendar(), scale));
  }

  /** Fits SARIMAX with Fourier terms or around the profile; empty without either. */
  private Optional<SarimaxFit> seasonal(
      LoadView view, double coefficient, Optional<SarimaxFit> before, boolean everywhere) {
    if (settings.exog() == ForecastSettings.Exog.FOURIER_ONLY) {
      return fit(view.scaled(), view.fourierTerms(), before, everywhere);
    }
    if (coefficient > 0) {
      double[] around = SarimaxMember.around(view, profilePattern(coefficient).apply(view));
      return fit(around, NO_REGRESSORS, before, everywhere);
    }
    return Optional.empty();
  }

  /**
   * Fits one SARIMAX model.
   *
   * @param before last fit of the same model, where the search starts
   * @param everywhere whether to search far from that fit, too
   */
  private Optional<SarimaxFit> fit(
      double[] series, double[][] regressors, Optional<SarimaxFit> before, boolean everywhere) {
    return before.isEmpty()
        ? sarimax.fit(series, regressors)
        : sarimax.refit(series, regressors, before.get().parameters(), everywhere);
  }

  private static Function<LoadView, double[]> profilePattern(double coefficient) {
    return view -> Arrays.stream(view.profile()).map(value -> value * coefficient).toArray();
  }

  private List<Member> members(
      SeasonalProfile profile,
      double coefficient,
      Optional<SarimaxFit> seasonal,
      Optional<SarimaxFit> plain) {
    Cycle cycle = cycle(profile);
    Function<LoadView, double[]> profilePattern = profilePattern(coefficient);
    List<Member> members = new ArrayList<>();
    if (seasonal.isPresent()) {
      members.add(
          settings.exog() == ForecastSettings.Exog.FOURIER_ONLY
              ? new SarimaxMember(
                  "sarimax with Fourier terms",
                  Cycle.DAY,
                  seasonal.get().model(),
                  LoadView::noPattern,
                  LoadView::fourierTerms)
              : new SarimaxMember(
                  "sarimax with profile",
                  cycle,
                  seasonal.get().model(),
                  profilePattern,
                  view -> NO_REGRESSORS));
    }
    if (plain.isPresent()) {
      members.add(
          new SarimaxMember(
              "sarimax",
              Cycle.NONE,
              plain.get().model(),
              LoadView::noPattern,
              view -> NO_REGRESSORS));
    }
    members.add(TrailingMean.of(PERSISTENCE, 1));
    members.add(TrailingMean.of("mean of 5", 5));
    members.add(TrailingMean.of("mean of 20", 20));
    members.add(new TrailingMean("same time yesterday", Cycle.DAY, 0, LoadView::yesterday));
    members.add(new TrailingMean("same time last week", Cycle.WEEK, 0, LoadView::lastWeek));
    members.add(new TrailingMean("yesterday at this level", Cycle.DAY, 5, LoadView::yesterday));
    members.add(new TrailingMean("last week at this level", Cycle.WEEK, 5, LoadView::lastWeek));
    if (coefficient > 0) {
      members.add(
          new TrailingMean(
              "profile at this level",
              cycle,
              20,
              (view, index) -> coefficient * view.profile()[index]));
    }
    return members;
  }

  private List<Member> treeMembers(ForecastTask task, SeasonalProfile profile) {
    if (settings.combine() == ForecastSettings.Combine.SARIMAX) {
      return List.of();
    }
    Cycle cycle = profile.explained() > CYCLIC_SHARE ? cycle(profile) : Cycle.NONE;
    return trees
        .apply(task)
        .map(model -> new TreeMember(model, cycle))
        .map(member -> List.of(member.usualDay(), member))
        .orElse(List.of());
  }

  private static Cycle cycle(SeasonalProfile profile) {
    return profile.dailyHarmonics() > 0 ? Cycle.DAY : Cycle.WEEK;
  }

  private EnsembleWeights blend(Replay replay, double level) {
    EnsembleWeights weighted = EnsembleWeights.weighted(replay, level);
    return switch (settings.combine()) {
      case WEIGHTED -> weighted;
      case BEST -> weighted.best();
      case SARIMAX -> weighted.only(0);
    };
  }

  /** Returns the model's own standard error at each horizon, on the scale; 0 without a model. */
  private static double[] deviations(Optional<SarimaxFit> sarimax, int[] horizons) {
    double[] deviations = new double[horizons.length];
    if (sarimax.isPresent()) {
      int longest = horizons[horizons.length - 1];
      double[][] noRegressors = new double[sarimax.get().parameters().beta().length][longest];
      double[] errors = sarimax.get().forecast(longest, noRegressors).standardError();
      Arrays.setAll(deviations, h -> errors[horizons[h] - 1]);
    }
    return deviations;
  }
}
