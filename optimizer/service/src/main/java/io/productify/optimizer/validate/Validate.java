package io.productify.optimizer.validate;

import com.fasterxml.jackson.databind.JsonNode;
import io.productify.control.PolicyReader;
import io.productify.control.PolicyReader.Policy;
import io.productify.optimizer.tools.Tool;
import io.productify.optimizer.view.Excerpt;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Command {@code validate}: applies the rules of the callers and of the optimizer to files. */
@Command(
    name = "validate",
    header = "Checks the scaling policies in files before they are deployed.",
    description = {
      "Reads Nomad jobs and policy files, Compose files and Kubernetes manifests. It needs no"
          + " server, but HCL needs the program nomad. Load sources of your own and the policy file"
          + " are those of the service's configuration.",
      "Exit code: 0; 1 if there is an error; 2 if an option is wrong."
    })
public final class Validate extends Tool {
  @Parameters(
      arity = "1..*",
      paramLabel = "FILE",
      showDefaultValue = Visibility.NEVER,
      description = "HCL, YAML or JSON; - for standard input.")
  private List<String> files = new ArrayList<>();

  @Option(names = "--strict", description = "Exit with 1 after a warning too.")
  private boolean strict;

  @Option(
      names = "--var",
      paramLabel = "NAME=VALUE",
      showDefaultValue = Visibility.NEVER,
      description = "A variable of a Nomad job. Repeatable.")
  private List<String> variables = new ArrayList<>();

  @Option(
      names = "--var-file",
      paramLabel = "FILE",
      showDefaultValue = Visibility.NEVER,
      description = "A file with such variables. Repeatable.")
  private List<String> variableFiles = new ArrayList<>();

  @Option(names = "--nomad", paramLabel = "PROGRAM", description = "The program that parses HCL.")
  private String nomad = "nomad";

  private record Checked(String file, int policies, List<Finding> findings) {}

  @Override
  protected boolean takesTheServicesEnvironment() {
    return true;
  }

  @Override
  protected int run() {
    OptimizerConfig config = configuration();
    RequestRules rules = checked(() -> RequestRules.of(config));
    List<PolicyReader> readers =
        ServiceLoader.load(PolicyReader.class, Validate.class.getClassLoader()).stream()
            .map(ServiceLoader.Provider::get)
            .toList();
    List<String> options =
        Stream.concat(
                variables.stream().map("-var="::concat),
                variableFiles.stream().map("-var-file="::concat))
            .toList();
    Documents documents = new Documents(new NomadParser(nomad, options));
    return report(
        files.stream()
            .gather(
                Gatherers.mapConcurrent(
                    Runtime.getRuntime().availableProcessors(),
                    file -> check(file, documents, readers, rules)))
            .toList());
  }

  private static Checked check(
      String file, Documents documents, List<PolicyReader> readers, RequestRules rules) {
    List<JsonNode> read;
    try {
      read = documents.of(file);
    } catch (IllegalArgumentException e) {
      return new Checked(file, 0, List.of(Finding.error("", oneLine(e))));
    }
    List<Policy> policies = new ArrayList<>();
    for (JsonNode document : read) {
      String json = document.toString();
      ResourceSchema.refusal(document)
          .ifPresentOrElse(
              policies::add, () -> readers.forEach(reader -> policies.addAll(reader.read(json))));
    }
    return new Checked(
        file, policies.size(), policies.stream().flatMap(one -> findings(one, rules)).toList());
  }

  private static Stream<Finding> findings(Policy policy, RequestRules rules) {
    return Stream.of(
            policy.mistakes().stream().map(text -> Finding.error(policy.subject(), text)),
            rules.findings(policy).stream(),
            policy.warnings().stream().map(text -> Finding.warning(policy.subject(), text)))
        .flatMap(some -> some)
        .distinct();
  }

  private int report(List<Checked> all) {
    StringBuilder text = new StringBuilder();
    int errors = 0;
    int warnings = 0;
    for (Checked checked : all) {
      for (Finding finding : checked.findings()) {
        text.append(Excerpt.line(finding.line(checked.file()))).append('\n');
        errors += finding.isError() ? 1 : 0;
        warnings += finding.isError() ? 0 : 1;
      }
    }
    int policies = all.stream().mapToInt(Checked::policies).sum();
    if (policies == 0 && errors == 0) {
      warnings++;
      text.append(
          "warning: no policy was found: expected a strategy productify-scaler, labels swarmctl.*, a ProductifyAutoscaler, or labels and annotations productify.io/*\n");
    }
    print(
        "%sfiles: %d, policies: %d, errors: %d, warnings: %d\n"
            .formatted(text, all.size(), policies, errors, warnings));
    return errors > 0 || (strict && warnings > 0) ? 1 : 0;
  }
}
