package io.productify.optimizer.adapters.nomad;

import io.productify.optimizer.adapters.nomad.NomadClient.RefusedException;
import io.productify.optimizer.load.NodeSource.ClusterNode;
import io.productify.timeout.FixedTimeout;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** HTTP client of Nomad's node API. No message holds a token or text from the server. */
final class NodeApi implements AutoCloseable {

  /** Time after which Nomad answers even if no node has changed. */
  private static final Duration WAIT = Duration.ofMinutes(1);

  /** Nomad adds up to a sixteenth of the wait; the rest is for the network. */
  private static final Duration PATIENCE = FixedTimeout.ofSeconds(75);

  private final NomadAccess access;
  private final NomadClient web;

  /** Nodes with their meta data, by id. */
  private final Map<String, Entry> known = new ConcurrentHashMap<>();

  NodeApi(Vertx vertx, NomadAccess access) {
    this.access = access;
    this.web = new NomadClient(vertx, access, PATIENCE);
  }

  /**
   * A node of a list.
   *
   * @param id the node's id
   * @param modifyIndex changes whenever the node does
   * @param node the node; the list does not hold its meta data
   */
  record Entry(String id, long modifyIndex, ClusterNode node) {

    Entry with(Optional<Map<String, String>> meta) {
      return new Entry(
          id, modifyIndex, new ClusterNode(node.name(), node.schedulable(), node.place(), meta));
    }
  }

  /**
   * A list of nodes.
   *
   * @param entries the nodes
   * @param index version of the cluster state; 0 if the answer has none
   */
  record Listed(List<Entry> entries, long index) {}

  /**
   * Lists the nodes.
   *
   * @param index version of the known state: Nomad answers when it changes; 0 asks for an immediate
   *     answer
   */
  Future<Listed> list(long index) {
    String wait = index > 0 ? "?index=" + index + "&wait=" + WAIT.toSeconds() + "s" : "";
    return web.send(
        HttpMethod.GET,
        "/v1/nodes" + wait,
        response -> new Listed(entries(body(response)), indexOf(response)));
  }

  /**
   * Returns the nodes of a list, with their meta data if the settings ask for it; fails if one
   * cannot be read. The meta data of a node is read again when the node changes.
   */
  Future<List<ClusterNode>> nodes(List<Entry> entries) {
    if (!access.meta()) {
      return Future.succeededFuture(entries.stream().map(Entry::node).toList());
    }
    known.keySet().retainAll(entries.stream().map(Entry::id).toList());
    List<Future<ClusterNode>> nodes = entries.stream().map(this::withMeta).toList();
    return Future.all(nodes).map(all -> nodes.stream().map(Future::result).toList());
  }

  private Future<ClusterNode> withMeta(Entry entry) {
    Entry before = known.get(entry.id());
    if (before != null && before.modifyIndex() == entry.modifyIndex()) {
      return Future.succeededFuture(entry.with(before.node().meta()).node());
    }
    return web.send(HttpMethod.GET, "/v1/node/" + entry.id(), response -> meta(body(response)))
        .map(meta -> {
          Entry read = entry.with(Optional.of(meta));
          known.put(entry.id(), read);
          return read.node();
        });
  }

  private static String body(HttpResponse<Buffer> response) {
    return NomadClient.body(response, "node { policy = \"read\" }");
  }

  private static long indexOf(HttpResponse<Buffer> response) {
    try {
      return Long.parseLong(String.valueOf(response.getHeader("X-Nomad-Index")));
    } catch (NumberFormatException e) {
      return 0;
    }
  }

  private static List<Entry> entries(String body) {
    try {
      List<Entry> nodes = new ArrayList<>();
      for (Object element : new JsonArray(body)) {
        if (!(element instanceof JsonObject node)) {
          throw new RefusedException("an entry is not a node");
        }
        nodes.add(new Entry(node.getString("ID", ""), node.getLong("ModifyIndex", 0L), node(node)));
      }
      return nodes;
    } catch (DecodeException | ClassCastException e) {
      // The cause would quote the body.
      throw new RefusedException("the response is not a list of nodes");
    }
  }

  private static ClusterNode node(JsonObject node) {
    boolean schedulable =
        "ready".equals(node.getString("Status"))
            && "eligible".equals(node.getString("SchedulingEligibility"))
            && !node.getBoolean("Drain", false);
    return new ClusterNode(
        node.getString("Name", ""),
        schedulable,
        new ClusterNode.Place(
            node.getString("NodeClass", ""),
            node.getString("NodePool", ""),
            node.getString("Datacenter", "")),
        Optional.empty());
  }

  private static Map<String, String> meta(String body) {
    try {
      Map<String, String> meta = new HashMap<>();
      JsonObject given = new JsonObject(body).getJsonObject("Meta");
      if (given != null) {
        given.forEach(entry -> meta.put(entry.getKey(), String.valueOf(entry.getValue())));
      }
      return meta;
    } catch (DecodeException | ClassCastException e) {
      throw new RefusedException("the response is not a node");
    }
  }

  @Override
  public void close() {
    web.close();
  }
}
