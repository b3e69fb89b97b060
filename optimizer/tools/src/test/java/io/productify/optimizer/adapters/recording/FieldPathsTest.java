package io.productify.optimizer.adapters.recording;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.forecast.LoadHistory;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * The keys of a recording are the names of the core's fields, so a rename in the core would make
 * the files of users unreadable. The kept recordings have only a part of the fields.
 */
class FieldPathsTest {

  private static final Path LISTED = Path.of("src/test/resources/recordings/fields.txt");

  private final Set<String> paths = new TreeSet<>();
  private final Set<Class<?>> enclosing = new HashSet<>();

  @Test
  void theFieldsAreThoseOfTheNewestVersion() throws IOException {
    add("frame", Frame.class);
    add("summary", Summary.class);
    List<String> lines = new ArrayList<>(List.of("version " + Lines.NEWEST_VERSION));
    lines.addAll(paths);
    Path actual = Files.write(Path.of("target/fields.txt"), lines);

    assertThat(LISTED)
        .as(
            "The format of recordings has changed. Raise Lines.NEWEST_VERSION if this one was released, convert"
                + " a renamed or removed field in Frame.read, and copy %s to %s",
            actual, LISTED)
        .hasSameTextualContentAs(actual);
  }

  private void add(String path, Type type) {
    if (type instanceof ParameterizedType generic) {
      Type[] parts = generic.getActualTypeArguments();
      if (parts.length > 1) {
        add(path + "{key}", parts[0]);
      }
      add(
          path + "<" + ((Class<?>) generic.getRawType()).getSimpleName() + ">",
          parts[parts.length - 1]);
      return;
    }
    Class<?> raw = type.equals(LoadHistory.class) ? Fields.History.class : (Class<?>) type;
    if (raw.isArray()) {
      add(path + "[]", raw.getComponentType());
    } else if (raw.isEnum()) {
      Arrays.stream(raw.getEnumConstants())
          .forEach(constant -> paths.add(path + " = " + ((Enum<?>) constant).name()));
    } else if (!raw.getName().startsWith("io.productify.")) {
      paths.add(path + " " + raw.getSimpleName());
    } else if (enclosing.add(raw)) {
      for (Field field : Fields.of(raw)) {
        add(path + "." + field.getName(), field.getGenericType());
      }
      enclosing.remove(raw);
    } else {
      paths.add(path + " as above");
    }
  }
}
