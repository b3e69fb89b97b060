package io.productify.strategy.nomad;

import io.productify.client.Failure;
import io.productify.client.Http;
import io.productify.client.Json;
import io.productify.client.RenewedHttpClient;
import io.productify.client.Tls;
import io.productify.timeout.FixedTimeout;
import java.io.IOException;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/** Nomad at the address and with the credentials that the agent passes on to its plugins. */
public final class HttpNomad implements NomadApi {

  public static final String ADDRESS = "nomad_address";

  private static final Duration LIMIT = FixedTimeout.ofSeconds(5);
  private static final String SOCKET = "unix://";
  private static final Pattern RESPONSE =
      Pattern.compile("(?s)HTTP/1\\.\\d (\\d{3}).*?\r\n\r\n(.*)");
  private static final Tls.Names FILES =
      new Tls.Names("nomad_ca-cert", "nomad_client-cert", "nomad_client-key");

  private final String address;
  private final String region;
  private final Map<String, String> headers = new TreeMap<>();
  private final Supplier<HttpClient> http;

  /**
   * Sends nothing yet, and throws a {@link Failure} for a setting that cannot be used.
   *
   * @param config the agent-level keys
   */
  public HttpNomad(Map<String, String> config, Executor threads, Consumer<String> warn) {
    Function<String, Optional<String>> value =
        key ->
            Optional.ofNullable(config.get(key)).map(String::strip).filter(text -> !text.isEmpty());
    String given = value.apply(ADDRESS).orElse("").replaceFirst("/+$", "");
    this.address = given.startsWith(SOCKET) ? given : Http.url(ADDRESS, given).toString();
    this.region =
        value.apply("nomad_region").map(name -> "&region=" + NomadApi.escaped(name)).orElse("");
    value.apply("nomad_token").ifPresent(token -> headers.put("X-Nomad-Token", token));
    value
        .apply("nomad_http-auth")
        .map(pair -> Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8)))
        .ifPresent(pair -> headers.put("Authorization", "Basic " + pair));
    if (!headers.values().stream().allMatch(text -> text.matches("[\\x20-\\x7e]+"))) {
      throw new Failure("nomad_token must be visible ASCII");
    }
    Function<String, Optional<Path>> file = key -> value.apply(key).map(Path::of);
    Optional<Tls.Client> own =
        file.apply(FILES.clientCert())
            .flatMap(cert -> file.apply(FILES.clientKey()).map(key -> new Tls.Client(cert, key)));
    this.http =
        new RenewedHttpClient(
            new Tls(file.apply(FILES.caFile()), own, FILES, value.apply("nomad_tls-server-name")),
            LIMIT,
            threads,
            warn);
  }

  @Override
  public Http.Answer get(String path) {
    try {
      return address.startsWith(SOCKET) ? overSocket(path + region) : overNetwork(path + region);
    } catch (ExecutionException e) {
      throw new Failure(
          e.getCause() instanceof SSLException
              ? "TLS has failed: the plugin needs ca_cert, and takes neither ca_path nor skip_verify"
              : "it is unreachable",
          Objects.requireNonNullElse(e.getCause(), e));
    } catch (IOException | TimeoutException e) {
      throw new Failure("it does not respond", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Failure("the plugin stops", e);
    }
  }

  private Http.Answer overNetwork(String path)
      throws ExecutionException, InterruptedException, TimeoutException {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(address + path));
    headers.forEach(request::header);
    CompletableFuture<HttpResponse<String>> exchange =
        http.get().sendAsync(request.build(), Http.boundedText());
    try {
      HttpResponse<String> response = exchange.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
      return new Http.Answer(response.statusCode(), Json.parse(response.body()));
    } finally {
      exchange.cancel(true);
    }
  }

  /** The Task API is a UNIX socket. */
  private Http.Answer overSocket(String path) throws IOException {
    StringBuilder request = new StringBuilder("GET " + path + " HTTP/1.0\r\nHost: localhost\r\n");
    headers.forEach((name, value) -> request.append(name + ": " + value + "\r\n"));
    byte[] answer =
        Http.overSocket(
            UnixDomainSocketAddress.of(address.substring(SOCKET.length())),
            request + "\r\n",
            LIMIT,
            in -> in.readNBytes(Http.LONGEST_ANSWER_BYTES));
    Matcher response = RESPONSE.matcher(new String(answer, StandardCharsets.UTF_8));
    if (!response.matches()) {
      throw new IOException("no HTTP");
    }
    return new Http.Answer(Integer.parseInt(response.group(1)), Json.parse(response.group(2)));
  }
}
