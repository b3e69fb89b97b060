package io.productify.optimizer.adapters.recording;

import io.productify.optimizer.forecast.LoadHistory;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Makes values of what {@link TreeWriter} has written. Only declared types are created, so a file
 * names no class. A number, flag, list or optional that the tree lacks is empty; any other misfit
 * throws a {@code RuntimeException}.
 */
final class TreeReader {
  private static final Map<Class<?>, Function<Object, Object>> SCALARS =
      Map.ofEntries(
          Map.entry(boolean.class, Boolean.class::cast),
          Map.entry(int.class, tree -> number(tree).intValue()),
          Map.entry(Integer.class, tree -> number(tree).intValue()),
          Map.entry(long.class, tree -> number(tree).longValue()),
          Map.entry(Long.class, tree -> number(tree).longValue()),
          Map.entry(float.class, tree -> number(tree).floatValue()),
          Map.entry(double.class, tree -> number(tree).doubleValue()),
          Map.entry(Double.class, tree -> number(tree).doubleValue()),
          Map.entry(OptionalInt.class, tree -> OptionalInt.of(number(tree).intValue())),
          Map.entry(OptionalDouble.class, tree -> OptionalDouble.of(number(tree).doubleValue())),
          Map.entry(String.class, String.class::cast),
          Map.entry(Instant.class, tree -> Instant.parse((String) tree)),
          Map.entry(LocalDate.class, tree -> LocalDate.parse((String) tree)),
          Map.entry(LocalDateTime.class, tree -> LocalDateTime.parse((String) tree)),
          Map.entry(ZoneId.class, tree -> ZoneId.of((String) tree)),
          Map.entry(Duration.class, TreeReader::setting),
          Map.entry(Object.class, TreeReader::setting),
          Map.entry(LoadHistory.class, tree -> read(tree, Fields.History.class).packed()));

  private static final Map<Class<?>, Object> EMPTY =
      Map.of(
          boolean.class,
          false,
          int.class,
          0,
          long.class,
          0L,
          double.class,
          0.0,
          Optional.class,
          Optional.empty(),
          OptionalInt.class,
          OptionalInt.empty(),
          OptionalDouble.class,
          OptionalDouble.empty(),
          List.class,
          List.of());

  private TreeReader() {}

  static <T> T read(Object tree, Class<T> type) {
    return type.cast(value(tree, type, null));
  }

  /** JSON has NaN and infinity only as texts. */
  private static Number number(Object tree) {
    return tree instanceof String text ? Double.valueOf(text) : (Number) tree;
  }

  private static Object setting(Object tree) {
    return tree instanceof Map<?, ?> map && map.get(TreeWriter.DURATION) instanceof String text
        ? Duration.parse(text)
        : tree;
  }

  /**
   * Reads a value. An object that its owner has created, and may share with its other parts, is
   * filled in place.
   */
  private static Object value(@Nullable Object tree, Type type, @Nullable Object created) {
    Class<?> raw =
        (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
    if (tree == null) {
      return Objects.requireNonNull(
          created == null ? EMPTY.get(raw) : created,
          () -> "a " + raw.getSimpleName() + " is missing");
    }
    Function<Object, Object> scalar = SCALARS.get(raw);
    if (scalar != null) {
      return scalar.apply(tree);
    }
    if (type instanceof ParameterizedType generic) {
      return container(tree, raw, generic.getActualTypeArguments());
    }
    if (raw.isEnum()) {
      return Arrays.stream(raw.getEnumConstants())
          .filter(each -> ((Enum<?>) each).name().equals(tree))
          .findAny()
          .orElseThrow();
    }
    try {
      return raw.isArray()
          ? array((List<?>) tree, raw.getComponentType(), created)
          : object((Map<?, ?>) tree, raw, created);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("a " + raw.getSimpleName() + " is not valid", e);
    }
  }

  private static Object container(Object tree, Class<?> raw, Type[] parts) {
    if (raw == Optional.class) {
      return Optional.of(value(tree, parts[0], null));
    }
    if (raw == Map.class) {
      Map<Object, Object> map = new TreeMap<>();
      ((Map<?, ?>) tree)
          .forEach((key, each) -> map.put(value(key, parts[0], null), value(each, parts[1], null)));
      return map;
    }
    List<Object> all = ((List<?>) tree).stream().map(each -> value(each, parts[0], null)).toList();
    return raw == Set.class ? Set.copyOf(all) : all;
  }

  private static Object array(List<?> tree, Class<?> element, @Nullable Object created) {
    if (element == double.class) {
      return tree.stream().mapToDouble(each -> number(each).doubleValue()).toArray();
    }
    Object array = Array.newInstance(element, tree.size());
    for (int i = 0; i < tree.size(); i++) {
      Array.set(
          array,
          i,
          value(
              tree.get(i),
              element,
              created instanceof Object[] own && i < own.length ? own[i] : null));
    }
    return array;
  }

  private static Object object(Map<?, ?> tree, Class<?> type, @Nullable Object created)
      throws ReflectiveOperationException {
    List<Field> fields = Fields.of(type);
    Set<String> names = fields.stream().map(Field::getName).collect(Collectors.toSet());
    if (!names.containsAll(tree.keySet())) {
      throw new IllegalArgumentException("a " + type.getSimpleName() + " has an unknown field");
    }
    for (Constructor<?> constructor : type.getDeclaredConstructors()) {
      if (constructor.getParameterCount() == names.size()
          && Arrays.stream(constructor.getParameters())
              .allMatch(each -> names.contains(each.getName()))) {
        constructor.setAccessible(true);
        return constructor.newInstance(
            Arrays.stream(constructor.getParameters())
                .map(each -> value(tree.get(each.getName()), each.getParameterizedType(), null))
                .toArray());
      }
    }
    Object object = created == null ? empty(type) : created;
    for (Field field : fields) {
      Object first = Fields.get(field, object);
      field.set(
          object,
          value(
              tree.get(field.getName()),
              field.getGenericType(),
              first instanceof Optional ? null : first));
    }
    return object;
  }

  private static Object empty(Class<?> type) throws ReflectiveOperationException {
    Constructor<?> constructor = type.getDeclaredConstructor();
    constructor.setAccessible(true);
    return constructor.newInstance();
  }
}
