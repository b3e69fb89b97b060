package io.productify.optimizer.tools.backtest;

import io.productify.optimizer.adapters.file.TextFile;
import io.productify.optimizer.tools.Tool;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/**
 * Reads a properties file: {@code key=value} is a planning parameter of all engines, {@code
 * name.key=value} a setting of one engine or baseline.
 */
final class SettingsFile {

  private SettingsFile() {}

  /**
   * Returns the settings by name and key; those of all engines have an empty name.
   *
   * @throws IllegalArgumentException if the file cannot be read or has an invalid line; the message
   *     names the file
   */
  static Map<String, Map<String, String>> read(Path file) {
    Map<String, Map<String, String>> settings = new TreeMap<>();
    // Properties would ignore the first of two values.
    Properties lines =
        new Properties() {
          @Override
          public synchronized Object put(Object key, Object value) {
            Tool.require(!containsKey(key), key + " is set twice");
            return super.put(key, value);
          }
        };
    try (Reader reader = new StringReader(TextFile.read(file))) {
      lines.load(reader);
      for (String key : lines.stringPropertyNames()) {
        String value = lines.getProperty(key).strip();
        Tool.require(!value.isEmpty(), key + " has no value");
        int dot = key.lastIndexOf('.');
        settings
            .computeIfAbsent(key.substring(0, Math.max(0, dot)), name -> new TreeMap<>())
            .put(key.substring(dot + 1), value);
      }
      return settings;
    } catch (NoSuchFileException e) {
      throw new IllegalArgumentException(file + ": there is no such file", e);
    } catch (CharacterCodingException e) {
      throw new IllegalArgumentException(file + ": " + TextFile.NOT_UNICODE);
    } catch (IOException e) {
      throw new IllegalArgumentException(file + ": cannot be read", e);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(file + ": " + e.getMessage(), e);
    }
  }
}
