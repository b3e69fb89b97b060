package io.productify.optimizer.tools.selectorder;

import io.productify.optimizer.forecast.Scale;
import io.productify.optimizer.forecast.sarimax.OrderGrid;
import io.productify.optimizer.forecast.sarimax.OrderScore;
import io.productify.optimizer.forecast.sarimax.OrderSelection;
import io.productify.optimizer.forecast.sarimax.OrderTrial;
import io.productify.optimizer.forecast.sarimax.SarimaxOrder;
import io.productify.optimizer.simulation.service.Trace;
import io.productify.optimizer.tools.Tool;
import io.productify.optimizer.tools.options.TraceReader;
import io.productify.optimizer.tools.output.Json;
import io.productify.optimizer.tools.output.Progress;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Command {@code select-order}: finds the SARIMAX order that forecasts a recorded load best. */
@Command(
    name = "select-order",
    header = "Compares settings of one forecast model on a recorded load.",
    description = {
      "Compares SARIMAX orders on a recorded load by their forecast error on its held-out end and"
          + " by AIC, AICc and BIC, and prints the setting of the best.",
      "Exit code: 0; 1 if the trace cannot be used, 2 if an option is wrong."
    })
public final class SelectOrder extends Tool {

  @Option(
      names = "--trace",
      required = true,
      paramLabel = "FILE",
      description = "Export of the load, as for backtest; - for standard input.")
  private @Nullable Path trace;

  @Mixin private final TraceReader files = new TraceReader();

  @Option(names = "--last", paramLabel = "N", description = "Number of newest points to use.")
  private int last = 10_000;

  @Option(names = "--max-p", paramLabel = "P", description = "Largest p to try, 0 to 5.")
  private int maxP = 2;

  @Option(names = "--max-d", paramLabel = "D", description = "Largest d to try, 0 to 2.")
  private int maxD = 1;

  @Option(names = "--max-q", paramLabel = "Q", description = "Largest q to try, 0 to 5.")
  private int maxQ = 2;

  @Option(
      names = "--seasonal-period",
      paramLabel = "N",
      description = "Steps in a season, 2 to 400, to try seasonal orders too; 0 for none.")
  private int seasonalPeriod = 0;

  @Option(
      names = "--horizons",
      split = ",",
      defaultValue = "1,4,20",
      paramLabel = "H",
      description = "Steps ahead to compare, ascending; the last one decides.")
  private int[] horizons = {};

  @Option(
      names = "--holdout",
      paramLabel = "SHARE",
      description = "Share of the load, its end, that is held out.")
  private double holdout = 0.3;

  @Option(names = "--transform", description = "Scale of the models: sqrt, log1p or none.")
  private String transform = "sqrt";

  @Option(names = "--top", paramLabel = "N", description = "Number of orders to show.")
  private int top = 20;

  @Option(names = "--json", description = "Print JSON and no progress.")
  private boolean json;

  @Option(
      names = "--progress",
      description = "Show progress on standard error even if it is no terminal.")
  private boolean progress;

  /** Compares the orders and prints the result; returns 1 if the trace cannot be used. */
  @Override
  protected int run() {
    OrderGrid grid = checked(this::orders);
    Path file = Objects.requireNonNull(trace, "a required option");
    Trace used = files.read(file, this::tell).last(last);
    OrderTrial trial =
        named(
            file + ": ",
            () -> new OrderTrial(used.requestsPerSecond(), scale(), holdout, horizons));
    OrderReport report =
        new OrderReport(file.toString(), used, trial, compare(trial, grid.orders()), top);
    print(json ? Json.text(report.json()) : report.text());
    return 0;
  }

  /** Checks all options, and returns the orders to compare. */
  private OrderGrid orders() {
    require(last >= 1, "--last must be at least 1, was " + last);
    require(top >= 1, "--top must be at least 1, was " + top);
    require(holdout > 0 && holdout < 1, "--holdout must be above 0 and below 1, was " + holdout);
    boolean ascending = horizons.length > 0 && horizons[0] >= 1;
    for (int i = 1; i < horizons.length; i++) {
      ascending &= horizons[i] > horizons[i - 1];
    }
    require(ascending, "--horizons must ascend from at least 1, were " + Arrays.toString(horizons));
    files.stepSeconds();
    scale();
    return named("--", () -> new OrderGrid(maxP, maxD, maxQ, seasonalPeriod));
  }

  private Scale scale() {
    return switch (transform) {
      case "sqrt" -> Scale.SQRT;
      case "log1p" -> Scale.LOG1P;
      case "none" -> Scale.NONE;
      default ->
          throw new IllegalArgumentException(
              "--transform must be sqrt, log1p or none, was " + transform);
    };
  }

  private List<OrderScore> compare(OrderTrial trial, List<SarimaxOrder> orders) {
    boolean shown = !json && (progress || Progress.isSeen());
    try (Progress bar = new Progress(command().getErr(), shown, orders.size())) {
      bar.show(0);
      return new OrderSelection(trial, System::nanoTime)
          .compare(orders, (done, total) -> bar.show(done));
    }
  }
}
