package io.productify.optimizer.tools.decisions;

import io.productify.optimizer.adapters.json.DecisionBody;
import io.productify.optimizer.tools.Tool;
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
  protected int run() {
    print(DecisionText.details(DecisionBody.of(StoreOption.decision(checked(store::log), id))));
    return 0;
  }
}
