package io.productify.optimizer.tls;

import io.productify.optimizer.wiring.ReloadedFiles;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import io.productify.timeout.FixedTimeout;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.tls.CertificateUpdatedEvent;
import io.quarkus.tls.KeyStoreAndKeyCertOptions;
import io.quarkus.tls.KeyStoreProvider;
import io.quarkus.tls.TlsConfiguration;
import io.quarkus.tls.TlsConfigurationRegistry;
import io.quarkus.tls.TrustStoreAndTrustOptions;
import io.quarkus.tls.TrustStoreProvider;
import io.quarkus.vertx.http.HttpServerOptionsCustomizer;
import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServerOptions;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Gives the certificates to the HTTP server, and again when their files change. Without certificate
 * files it does nothing.
 *
 * <p>The timer of the Quarkus registry ({@code quarkus.tls.reload-period}) is not used: it takes a
 * new certificate beside the old key, after which every handshake fails.
 */
@Singleton
class TlsWiring implements KeyStoreProvider, TrustStoreProvider, HttpServerOptionsCustomizer {

  private static final Logger LOG = Logger.getLogger(TlsWiring.class);
  private static final Duration PERIOD = Duration.ofSeconds(2);

  private final Optional<TlsFiles> files;
  private final Event<CertificateUpdatedEvent> updated;
  private Optional<ReloadedFiles<TlsStores>> stores = Optional.empty();
  private Optional<TlsStores> shown = Optional.empty();

  TlsWiring(OptimizerConfig config, Event<CertificateUpdatedEvent> updated) {
    this.files = TlsFiles.of(config.tls());
    this.updated = updated;
  }

  @Override
  public @Nullable KeyStoreAndKeyCertOptions getKeyStore(Vertx vertx) {
    return stores(vertx).map(TlsStores::own).orElse(null);
  }

  @Override
  public @Nullable TrustStoreAndTrustOptions getTrustStore(Vertx vertx) {
    return stores(vertx).flatMap(TlsStores::clientCa).orElse(null);
  }

  private synchronized Optional<TlsStores> stores(Vertx vertx) {
    if (stores.isEmpty()) {
      stores = files.map(on -> new ReloadedFiles<>(on.all(), () -> TlsStores.read(on, vertx)));
    }
    return stores.map(ReloadedFiles::get);
  }

  @Override
  public void customizeHttpsServer(HttpServerOptions options) {
    options.setSslHandshakeTimeout(FixedTimeout.ofSeconds(10).toSeconds());
    if (files.flatMap(TlsFiles::clientCa).isPresent()) {
      options.setClientAuth(ClientAuth.REQUIRED);
    }
  }

  void start(@Observes StartupEvent started, TlsConfigurationRegistry registry, Vertx vertx) {
    if (files.isPresent()) {
      Callable<Boolean> update = () -> update(registry.getDefault().orElseThrow(), vertx);
      vertx.setPeriodic(0, PERIOD.toMillis(), timer -> vertx.executeBlocking(update, true));
    }
  }

  /** Updates the server if the files have changed, and returns whether they have. */
  private boolean update(TlsConfiguration configuration, Vertx vertx) {
    Optional<TlsStores> now = stores(vertx);
    if (now.equals(shown) || !configuration.reload()) {
      return false;
    }
    shown = now;
    updated.fire(new CertificateUpdatedEvent("<default>", configuration));
    X509Certificate certificate = now.orElseThrow().certificate();
    LOG.infof(
        "TLS shows %s, valid until %s; clients need %s",
        certificate.getSubjectX500Principal().getName(),
        certificate.getNotAfter().toInstant(),
        now.orElseThrow().clientCa().isPresent() ? "a certificate" : "none");
    return true;
  }
}
