package io.productify.kubernetes.cluster;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.BasicItemStore;
import io.productify.client.Failure;
import io.productify.client.Json;
import io.productify.client.Log;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The objects of one kind, kept current by an informer. Only a small value of each is kept, and an
 * update that leaves this value equal is no event. Thread-safe.
 */
final class Cache<T> extends BasicItemStore<GenericKubernetesResource> {

  private static final long PAGE = 200;

  /** The time after which a kind that was not served is asked for again. */
  private static final Duration RETRY = Duration.ofMinutes(1);

  private final KubernetesClient client;
  private final Log log;
  private final Function<Json, T> parser;
  private final Function<T, Object> indexer;
  private final Function<T, Object> watched;
  private final Map<String, T> values = new HashMap<>();
  private final Map<Object, Set<T>> index = new HashMap<>();
  private volatile Consumer<T> listener = value -> {};
  private volatile BinaryOperator<T> heir = (next, before) -> next;
  private volatile Optional<String> unread = Optional.empty();

  /** The API server, and the log for what cannot be read of it. */
  record Source(KubernetesClient client, Log log) {}

  /**
   * @param indexer returns what {@link #indexedBy} finds a value by
   */
  Cache(Source source, Function<Json, T> parser, Function<T, Object> indexer) {
    this(source, parser, indexer, value -> value);
  }

  /**
   * @param watched returns the part of a value whose change is an event
   */
  Cache(
      Source source,
      Function<Json, T> parser,
      Function<T, Object> indexer,
      Function<T, Object> watched) {
    super(object -> key(object.getMetadata()));
    this.client = source.client();
    this.log = source.log();
    this.parser = parser;
    this.indexer = indexer;
    this.watched = watched;
  }

  private static String key(ObjectMeta metadata) {
    return Objects.requireNonNullElse(metadata.getNamespace(), "") + "/" + metadata.getName();
  }

  /**
   * Lists the objects of all namespaces, and then watches them.
   *
   * @param kind as in a path: {@code VERSION/PLURAL}, after the group if there is one
   * @return completes when the watch has ended for good
   */
  CompletionStage<Void> start(String kind) {
    List<String> parts = List.of(kind.split("/", -1));
    SharedIndexInformer<GenericKubernetesResource> informer =
        client
            .genericKubernetesResources(
                new ResourceDefinitionContext.Builder()
                    .withGroup(parts.size() == 3 ? parts.get(0) : "")
                    .withVersion(parts.get(parts.size() - 2))
                    .withPlural(parts.getLast())
                    .build())
            .inAnyNamespace()
            .withLimit(PAGE)
            .runnableInformer(0)
            .itemStore(this)
            .removeNamespaceIndex();
    try {
      informer.run();
    } catch (KubernetesClientException e) {
      throw new Failure(
          "%s cannot be watched at %s: %s".formatted(kind, client.getMasterUrl(), remedy(e)));
    }
    return informer.stopped();
  }

  /**
   * Starts like {@link #start}, but waits in the background for a kind that is not installed, that
   * the role may not list, or whose list fails, as it does without its conversion webhook.
   */
  CompletionStage<Void> startOnceServed(String kind) {
    CompletableFuture<Void> ended = new CompletableFuture<>();
    attempt(kind, ended);
    return ended;
  }

  private void attempt(String kind, CompletableFuture<Void> ended) {
    if (ended.isDone()) {
      return;
    }
    try {
      requireServed(kind);
      var _ = start(kind).whenComplete((done, failure) -> ended.complete(null));
      unread = Optional.empty();
      log.mended(kind);
    } catch (Failure failure) {
      note(kind, failure);
      CompletableFuture.delayedExecutor(RETRY.toSeconds(), TimeUnit.SECONDS)
          .execute(() -> attempt(kind, ended));
    }
  }

  private void note(String kind, Failure failure) {
    boolean absent = failure instanceof ApiFailure refusal && refusal.isNotFound();
    boolean forbidden = failure instanceof ApiFailure refusal && refusal.isForbidden();
    String cause = Failure.explain(failure);
    unread = Optional.of(kind + " cannot be listed: " + cause).filter(any -> !absent && !forbidden);
    if (!absent) {
      log.warn(kind, "they are left out until they can be listed: " + cause);
    }
  }

  /** Says why it is empty although there may be objects for it. */
  Optional<String> unread() {
    return unread;
  }

  private void requireServed(String kind) {
    new Api(client).get((kind.startsWith("v1/") ? "/api/" : "/apis/") + kind + "?limit=1");
  }

  private static String remedy(KubernetesClientException failure) {
    Throwable cause = failure;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    return switch (cause instanceof KubernetesClientException refusal ? refusal.getCode() : 0) {
      case 404 -> "install the chart, which defines this resource";
      case 401, 403 -> "run with the chart's service account, which may list and watch it";
      default -> cause.toString();
    };
  }

  /** Passes the old and the new value of each later change to a listener. */
  void onChange(Consumer<T> next) {
    listener = next;
  }

  /** Has a function make each kept value of the new one and the one before. */
  Cache<T> inheriting(BinaryOperator<T> function) {
    heir = function;
    return this;
  }

  Optional<T> find(String namespace, String name) {
    return find(namespace + "/" + name);
  }

  private synchronized Optional<T> find(String key) {
    return Optional.ofNullable(values.get(key));
  }

  synchronized List<T> all() {
    return List.copyOf(values.values());
  }

  synchronized List<T> indexedBy(Object key) {
    return List.copyOf(index.getOrDefault(key, Set.of()));
  }

  @Override
  public GenericKubernetesResource put(String key, GenericKubernetesResource object) {
    parse(key, object).ifPresent(parsed -> keep(key, parsed));
    // The informer itself needs no more than this.
    GenericKubernetesResource stub = new GenericKubernetesResource();
    stub.setMetadata(
        new ObjectMetaBuilder()
            .withNamespace(object.getMetadata().getNamespace())
            .withName(object.getMetadata().getName())
            .withUid(object.getMetadata().getUid())
            .withResourceVersion(object.getMetadata().getResourceVersion())
            .build());
    return super.put(key, stub);
  }

  /** An exception would end the watch of all objects. */
  private Optional<T> parse(String key, GenericKubernetesResource object) {
    try {
      return Optional.of(
          parser.apply(Json.parse(client.getKubernetesSerialization().asJson(object))));
    } catch (RuntimeException e) {
      log.warn(
          object.getKind() + " " + key,
          "it cannot be read, so its changes are ignored: " + Failure.explain(e));
      return Optional.empty();
    }
  }

  private void keep(String key, T parsed) {
    T value = find(key).map(old -> heir.apply(parsed, old)).orElse(parsed);
    Optional<T> before = replace(key, Optional.of(value));
    if (!before.map(watched).equals(Optional.of(watched.apply(value)))) {
      before.ifPresent(listener);
      listener.accept(value);
    }
  }

  @Override
  public GenericKubernetesResource remove(String key) {
    replace(key, Optional.empty()).ifPresent(listener);
    return super.remove(key);
  }

  private synchronized Optional<T> replace(String key, Optional<T> next) {
    Optional<T> before = Optional.ofNullable(values.remove(key));
    before.ifPresent(old ->
        index.computeIfPresent(
            indexer.apply(old), (any, same) -> same.remove(old) && same.isEmpty() ? null : same));
    next.ifPresent(value -> {
      values.put(key, value);
      index.computeIfAbsent(indexer.apply(value), any -> new HashSet<>()).add(value);
    });
    return before;
  }
}
