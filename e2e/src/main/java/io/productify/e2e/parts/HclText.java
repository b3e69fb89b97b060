package io.productify.e2e.parts;

import io.productify.e2e.process.Unchecked;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A shipped HCL file with changed values. A change that matches nothing fails, so a test always
 * runs the shipped file.
 */
public record HclText(String name, String text) {
  public static HclText read(Path file) {
    return new HclText(file.getFileName().toString(), Unchecked.io(() -> Files.readString(file)));
  }

  /** Sets every attribute of this name to a value that is written as it is. */
  public HclText set(String attribute, String value) {
    Pattern assignment =
        Pattern.compile("(?m)^(\\s*" + Pattern.quote(attribute) + "\\s*=\\s*)[^\\n#]*$");
    Matcher matcher = assignment.matcher(text);
    if (!matcher.find()) {
      throw new IllegalArgumentException(name + " has no attribute " + attribute);
    }
    return new HclText(
        name, matcher.replaceAll(found -> Matcher.quoteReplacement(found.group(1) + value)));
  }

  /** Sets every attribute of this name to a string. */
  public HclText setText(String attribute, String value) {
    return set(attribute, '"' + value + '"');
  }

  /** Leaves out the reactive guard, so that the plan stands alone. */
  public HclText withoutGuard() {
    int guard = text.indexOf("    check \"reactive-guard\"");
    int target = text.indexOf("    target \"nomad-target\"");
    if (guard < 0) {
      throw new IllegalArgumentException(name + " has no reactive guard");
    }
    return new HclText(name, text.substring(0, guard) + text.substring(target));
  }

  /** Replaces every occurrence of a text. */
  public HclText replace(String old, String replacement) {
    if (!text.contains(old)) {
      throw new IllegalArgumentException(name + " does not contain " + old);
    }
    return new HclText(name, text.replace(old, replacement));
  }
}
