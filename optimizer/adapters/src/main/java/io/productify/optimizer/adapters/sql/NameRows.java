package io.productify.optimizer.adapters.sql;

import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.ScalingTarget.Placement;
import io.productify.optimizer.state.StateRecord.Name;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The names in the table {@code last_known}. The column {@code task} has the load, and {@code
 * document} one line for each other value.
 */
final class NameRows {
  static final String KIND = "name";
  private static final int LINES = 11;

  private NameRows() {}

  static String document(Name name) {
    Name.Check check = name.check();
    Placement place = check.place();
    return String.join(
        "\n",
        name.target().task(),
        place.policyId(),
        place.namespace(),
        place.job(),
        place.group(),
        place.task(),
        check.name(),
        check.matchers(),
        check.stated(),
        name.formerPolicy(),
        String.valueOf(name.namespaced()));
  }

  /** Missing lines are empty, so a damaged row keeps no other from being read. */
  static Name of(String group, String app, String load, @Nullable String document) {
    String[] line =
        Stream.concat(Objects.requireNonNullElse(document, "").lines(), Stream.generate(() -> ""))
            .limit(LINES)
            .toArray(String[]::new);
    Placement place = new Placement(line[1], line[2], line[3], line[4], line[5]);
    return new Name(
        new ScalingTarget(group, app, line[0]),
        load,
        new Name.Check(place, line[6], line[7], line[8]),
        line[9],
        line[10].equals("true"));
  }
}
