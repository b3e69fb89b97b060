package io.productify.client;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;

/**
 * A JSON value that keeps every field and digit. A path such as {@code Spec/Name} leads to a part;
 * a part that is missing reads as empty.
 */
public record Json(JsonElement tree) {

  private static final Gson GSON =
      new GsonBuilder().disableHtmlEscaping().serializeNulls().create();

  /** Reads a text; one that is not JSON reads as missing. */
  public static Json parse(String text) {
    try {
      return new Json(JsonParser.parseString(text));
    } catch (JsonParseException e) {
      return new Json(JsonNull.INSTANCE);
    }
  }

  /** Reads a text that must be nothing but standard JSON; any other reads as missing. */
  static Json parseStrictly(String text) {
    JsonReader reader = new JsonReader(new StringReader(text));
    reader.setStrictness(Strictness.STRICT);
    try {
      JsonElement tree = JsonParser.parseReader(reader);
      return new Json(reader.peek() == JsonToken.END_DOCUMENT ? tree : JsonNull.INSTANCE);
    } catch (JsonParseException | IOException e) {
      return new Json(JsonNull.INSTANCE);
    }
  }

  /** Converts maps, lists, texts and numbers. */
  public static Json of(Object value) {
    return new Json(GSON.toJsonTree(value));
  }

  public Json at(String path) {
    JsonElement part = tree;
    for (String name : path.split("/", -1)) {
      part =
          part instanceof JsonObject object && object.has(name)
              ? object.get(name)
              : JsonNull.INSTANCE;
    }
    return new Json(part);
  }

  public boolean has(String path) {
    return !at(path).tree.isJsonNull();
  }

  public String text() {
    return tree.isJsonPrimitive() ? tree.getAsString() : "";
  }

  public String text(String path) {
    return at(path).text();
  }

  /** Returns a part only if it is a string, and else an empty text. */
  String string(String path) {
    return at(path).tree instanceof JsonPrimitive value && value.isString()
        ? value.getAsString()
        : "";
  }

  /** Returns a whole number; 0 if it is missing, because Docker and Kubernetes leave out zeros. */
  public long number(String path) {
    return at(path).tree instanceof JsonPrimitive value && value.isNumber() ? value.getAsLong() : 0;
  }

  /** Returns a number; empty if it is missing. */
  public OptionalDouble decimal(String path) {
    return at(path).tree instanceof JsonPrimitive value && value.isNumber()
        ? OptionalDouble.of(value.getAsDouble())
        : OptionalDouble.empty();
  }

  public boolean is(String path) {
    return text(path).equals("true");
  }

  public List<Json> list(String path) {
    return at(path).list();
  }

  public List<Json> list() {
    return tree instanceof JsonArray array
        ? array.asList().stream().map(Json::new).toList()
        : List.of();
  }

  /** Returns the fields of an object by name. */
  public Map<String, Json> fields() {
    Map<String, Json> fields = new TreeMap<>();
    if (tree instanceof JsonObject object) {
      object.asMap().forEach((name, value) -> fields.put(name, new Json(value)));
    }
    return fields;
  }

  /** Returns a new map with the texts of an object. */
  public Map<String, String> texts(String path) {
    return at(path).texts();
  }

  public Map<String, String> texts() {
    Map<String, String> texts = new TreeMap<>();
    fields().forEach((name, value) -> texts.put(name, value.text()));
    return texts;
  }

  /** Returns a copy with one part set. */
  public Json with(String path, Object value) {
    String[] names = path.split("/", 2);
    JsonObject copy = tree instanceof JsonObject object ? object.deepCopy() : new JsonObject();
    copy.add(
        names[0], names.length == 1 ? of(value).tree : at(names[0]).with(names[1], value).tree);
    return new Json(copy);
  }

  @Override
  public String toString() {
    return tree.toString();
  }
}
