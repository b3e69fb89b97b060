package io.productify.optimizer.adapters.recording;

import io.productify.optimizer.adapters.prometheus.settings.LoadSourceFile;
import io.productify.optimizer.adapters.prometheus.settings.ResourceFile;
import io.productify.optimizer.adapters.prometheus.settings.ResourceSeries;
import io.productify.optimizer.load.source.LoadSource;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.load.source.Orchestrator;
import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.plan.engine.policy.PolicyField;
import io.productify.optimizer.plan.request.Parameter;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replaces every text of a recording that is not known to be the product's own. A reason may quote
 * any of them, so each is made anew by a replay; the recorded counts stay.
 */
final class Pseudonyms {
  private static final Pattern OWN_FIELDS =
      Pattern.compile(
          "Model\\..*|Settings\\.(engine|configured.*)|Options\\.(engine|overrides.*)|LabelMatcher\\.operator|DecisionStamp\\..*");
  private static final Set<String> OWN_WORDS =
      Stream.of(
              Stream.of(
                  "", "deployment", "statefulset", NamedLoad.cpu(Orchestrator.NOMAD).source()),
              NamedLoad.BUILT_IN.stream(),
              PolicyField.keys().stream(),
              Arrays.stream(Orchestrator.values()).map(Orchestrator::label),
              ResourceFile.SHIPPED.stream().map(ResourceSeries::name),
              LoadSourceFile.SHIPPED.stream().map(LoadSource::name))
          .flatMap(Function.identity())
          .collect(Collectors.toUnmodifiableSet());

  private final Map<String, String> given = new HashMap<>();
  private final Player player;
  private @Nullable Object read;
  private @Nullable Object written;

  Pseudonyms(List<Engine> engines) {
    this.player = new Player(engines);
  }

  String of(String text) {
    return OWN_WORDS.contains(text)
        ? text
        : given.computeIfAbsent(text, any -> "name" + (given.size() + 1) + "x");
  }

  /** Returns the next line of a segment without its names. */
  Map<String, Object> replaced(Map<String, Object> line) {
    Map<String, Object> next = new LinkedHashMap<>(line);
    if (line.containsKey(Lines.DOCUMENT)) {
      // Its frames are written anew, with the fields of this release.
      next.put(Lines.VERSION, Lines.NEWEST_VERSION);
      read = null;
      written = null;
    }
    Object tree = Patch.apply(read, line.getOrDefault(Lines.FRAME, Map.of()));
    read = tree;
    Frame frame = Frame.read(tree);
    TreeWriter writer = new TreeWriter((field, text) -> of(field, text, frame));
    next.remove(Lines.STATE);
    Player.stateOf(line).ifPresent(state -> next.put(Lines.STATE, writer.write(state)));
    Frame unexplained = frame.with(new Frame.Answer(frame.answer().counts(), "", ""));
    next.put(Lines.FRAME, Patch.between(written, writer.write(unexplained)));
    Player.Played played = player.play(next);
    Object whole =
        TreeWriter.PLAIN.write(
            played
                .frame()
                .with(
                    new Frame.Answer(
                        frame.answer().counts(),
                        played.answer().shortReason(),
                        played.answer().reason())));
    next.put(Lines.FRAME, Patch.between(written, whole));
    written = whole;
    return next;
  }

  String of(String field, String text, Frame frame) {
    String counter = frame.settings().rules().requestRateMetric();
    // The samples of a check count only if its query names the counter of requests.
    if (field.equals("PluginSamples.checkQuery") && text.contains(counter)) {
      return of(counter);
    }
    // These settings are the user's text, and their replacements must be valid too.
    String setting = field.substring(field.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
    if (setting.equals(Parameter.REPLICA_MATCHERS.key())
        || setting.equals(PolicyField.NODE_META.key())) {
      return "job=" + of(text);
    }
    boolean namesNothing =
        PolicyField.of(setting).filter(known -> known.isAnonymous(text)).isPresent();
    return namesNothing || OWN_FIELDS.matcher(field).matches() ? text : of(text);
  }
}
