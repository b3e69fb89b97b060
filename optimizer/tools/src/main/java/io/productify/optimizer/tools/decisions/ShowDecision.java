package io.productify.optimizer.tools.decisions;

import io.productify.optimizer.adapters.json.DecisionBody;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.tools.Tool;
import io.productify.optimizer.view.decisions.LogUnavailableException;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Command {@code decisions show}: shows one decision with all its details. */
@Command(
    name = "show",
    description = {
      "Shows one decision with all its details.",
      "Exit code: 0; 1 if it does not exist or the log cannot be read, 2 if an option is wrong."
    })
final class ShowDecision extends Tool {

  @Parameters(
      paramLabel = "ID",
      showDefaultValue = Visibility.NEVER,
      description = "decision_id of a response, or id from the list.")
  private String id = "";

  @Mixin private final StoreOption store = new StoreOption();

  @Override
  public Integer call() {
    try {
      Optional<DecisionSummary> found = checked(store::log).decision(id);
      if (found.isEmpty()) {
        return failed("there is no decision " + id);
      }
      print(DecisionText.details(DecisionBody.of(found.get())));
      return 0;
    } catch (LogUnavailableException e) {
      return failed(e.getMessage());
    }
  }
}
