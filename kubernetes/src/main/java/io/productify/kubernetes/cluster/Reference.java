package io.productify.kubernetes.cluster;

import io.productify.client.Json;
import java.util.Locale;

/** An object in a namespace, as an event names it. */
public record Reference(String apiVersion, String kind, String namespace, String name, String uid) {

  static Reference of(String apiVersion, String kind, Json object) {
    return new Reference(
        apiVersion,
        kind,
        object.text("metadata/namespace"),
        object.text("metadata/name"),
        object.text("metadata/uid"));
  }

  String path() {
    return collection() + "/" + Api.encoded(name);
  }

  /** Returns the path of a list that has only this object. */
  String listPath() {
    return collection() + "?fieldSelector=" + Api.encoded("metadata.name=" + name);
  }

  private String collection() {
    return "/apis/%s/namespaces/%s/%ss"
        .formatted(apiVersion, namespace, kind.toLowerCase(Locale.ROOT));
  }

  @Override
  public String toString() {
    return kind + " " + name;
  }
}
