package io.productify.e2e.parts;

import io.productify.e2e.goplugin.PluginProcess;
import io.productify.e2e.nomad.GroupId;
import io.productify.e2e.process.Await;
import io.productify.e2e.process.ChildProcess;
import io.productify.e2e.process.FreePorts;
import io.productify.e2e.process.NotInTimeException;
import io.productify.e2e.process.ProcessLog;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** The real Nomad Autoscaler agent with the real plugin, configured by the shipped example. */
public final class AutoscalerAgent {

  private final ChildProcess process;

  private AutoscalerAgent(ChildProcess process) {
    this.process = process;
  }

  /**
   * The servers that an agent calls.
   *
   * @param nomad address of the Nomad API
   * @param prometheus address of the Prometheus that answers the checks' own queries
   * @param optimizer address given to the plugin
   * @param token given to the plugin through the environment
   */
  public record Addresses(String nomad, String prometheus, String optimizer, String token) {}

  /**
   * Changes to the shipped configuration.
   *
   * @param blocks further blocks, HCL
   * @param environment further variables
   * @param changes what else is set in it
   */
  public record Additions(
      String blocks, Map<String, String> environment, UnaryOperator<HclText> changes) {
    public static final Additions NONE = new Additions("", Map.of());

    public Additions(String blocks, Map<String, String> environment) {
      this(blocks, environment, UnaryOperator.identity());
    }
  }

  /** Starts the agent with these scaling policies in its policy directory. */
  public static AutoscalerAgent start(Scene scene, Addresses to, List<HclText> policies) {
    return start(scene, to, policies, Additions.NONE);
  }

  /** Starts the agent with further changes to the shipped configuration. */
  public static AutoscalerAgent start(
      Scene scene, Addresses to, List<HclText> policies, Additions more) {
    policies.forEach(policy -> scene.write("agent/policies/" + policy.name(), policy.text()));
    int port = FreePorts.next();
    HclText configuration =
        HclText.read(scene.parts().policies().resolve("agent.hcl"))
            .setText("log_level", "TRACE")
            .setText("plugin_dir", scene.parts().pluginDirectory().toString())
            .setText("dir", scene.path("agent/policies").toString())
            .setText("state_dir", scene.path("agent/state").toString())
            .set("bind_port", Integer.toString(port))
            .setText("bind_address", "127.0.0.1")
            .replace("http://127.0.0.1:4646", to.nomad())
            .replace("http://127.0.0.1:9090", to.prometheus())
            .replace("http://127.0.0.1:8080", to.optimizer());
    String text = more.changes().apply(configuration).text() + more.blocks();
    String file = scene.write("agent/agent.hcl", text).toString();
    Map<String, String> environment = new TreeMap<>(more.environment());
    environment.putAll(Map.of("OPTIMIZER_TOKEN", to.token(), "NOMAD_ADDR", ""));
    environment.putIfAbsent("NOMAD_TOKEN", "");
    ChildProcess process =
        scene.start(
            "agent",
            List.of(scene.parts().agent().toString(), "agent", "-config", file),
            environment);
    process.awaitReady(
        "answered that it is healthy",
        () -> Http.answers("http://127.0.0.1:" + port + "/v1/health"));
    RealParts.ran("nomad-autoscaler", scene.parts().agent().toString(), "version");
    return new AutoscalerAgent(process);
  }

  public ChildProcess process() {
    return process;
  }

  /** Returns the launcher of the strategy, not that of the source. The agent starts it once. */
  public ProcessHandle plugin() {
    return process
        .children()
        .filter(ProcessHandle::isAlive)
        .filter(child -> !child.info().commandLine().orElse("").endsWith(" source"))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("the agent runs no plugin"));
  }

  /** Returns the plugin's JVM. The launcher starts another one after a crash. */
  public ProcessHandle pluginJvm() {
    return PluginProcess.jvm(plugin())
        .orElseThrow(() -> new IllegalStateException("the plugin runs no JVM"));
  }

  public ProcessLog log() {
    return process.log();
  }

  /** Waits for a line after the mark that contains the pattern. */
  public String awaitLine(int mark, String pattern) {
    return process.awaitLine(mark, pattern);
  }

  /** Returns the evaluations of a group after the mark, oldest first. */
  public List<EvaluationLine> evaluations(GroupId group, int mark) {
    return log().linesSince(mark).stream()
        .map(EvaluationLine::parse)
        .flatMap(Optional::stream)
        .filter(line -> line.job().equals(group.job()))
        .toList();
  }

  /** Waits for an evaluation of a group after the mark. */
  public EvaluationLine awaitEvaluation(GroupId group, int mark, Predicate<EvaluationLine> wanted) {
    Predicate<EvaluationLine> ofGroup = line -> line.job().equals(group.job());
    return log()
        .await(
            mark,
            Await.LIMIT,
            line -> EvaluationLine.parse(line).filter(ofGroup.and(wanted)).isPresent())
        .flatMap(EvaluationLine::parse)
        .orElseThrow(() ->
            new NotInTimeException(
                "the agent made no such evaluation of %s within %d s; the last ones were %s"
                    .formatted(group, Await.LIMIT.toSeconds(), lastOf(evaluations(group, mark)))));
  }

  /**
   * Waits for an answer of the plugin after the mark, whether its check wins or not. An evaluation
   * shows only the first of equal counts, and the agent orders the checks inside a job at random.
   *
   * @param source where the count comes from, such as {@code fresh} or {@code fallback}
   */
  public void awaitPluginAnswer(String app, int mark, String source) {
    // The agent also orders the fields of the plugin's lines at random.
    awaitLine(
        mark, " evaluated:(?=.* app=%s )(?=.* source=%s )".formatted(Pattern.quote(app), source));
  }

  private static List<EvaluationLine> lastOf(List<EvaluationLine> all) {
    return all.subList(Math.max(0, all.size() - 3), all.size());
  }
}
