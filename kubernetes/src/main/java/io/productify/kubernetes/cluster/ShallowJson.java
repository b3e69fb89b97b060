package io.productify.kubernetes.cluster;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.productify.client.Failure;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import tools.jackson.core.type.TypeReference;

/**
 * Reads the API server's answers down to a fixed depth. It stores free-form fields far deeper than
 * the parsers read, and one such object would fail the list and the watch of its whole kind.
 */
public final class ShallowJson extends KubernetesSerialization {

  /** The managed fields of a Deployment in a list have a depth of about 20. */
  private static final int DEPTH = 50;

  @Override
  public <T> T unmarshal(InputStream json, TypeReference<T> type) {
    try (json) {
      return super.unmarshal(new ByteArrayInputStream(cut(json.readAllBytes())), type);
    } catch (IOException e) {
      throw new Failure("the response of the API server cannot be read", e);
    }
  }

  /** Overwrites the content of the deepest lists and objects with spaces, and returns the array. */
  static byte[] cut(byte[] json) {
    int depth = 0;
    boolean inText = false;
    boolean escaped = false;
    for (int i = 0; i < json.length; i++) {
      byte next = json[i];
      if (!inText && (next == '}' || next == ']')) {
        depth--;
      }
      if (depth >= DEPTH) {
        json[i] = ' ';
      }
      if (!inText && (next == '{' || next == '[')) {
        depth++;
      }
      inText ^= next == '"' && !escaped;
      escaped = next == '\\' && !escaped;
    }
    return json;
  }
}
