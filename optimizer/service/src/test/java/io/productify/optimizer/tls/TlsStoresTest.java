package io.productify.optimizer.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.optimizer.adapters.http.OwnCertificate;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Valid and invalid TLS files. */
class TlsStoresTest {

  @TempDir private static Path certificates;
  private static OwnCertificate own;
  private static OwnCertificate other;
  private static OwnCertificate rsa;

  @TempDir private Path folder;
  private final Vertx vertx = Vertx.vertx();

  @BeforeAll
  static void make() throws Exception {
    own = OwnCertificate.make(certificates, "own", "EC");
    other = OwnCertificate.make(certificates, "other", "EC");
    rsa = OwnCertificate.make(certificates, "rsa", "RSA");
  }

  @AfterEach
  void stop() {
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }

  private TlsStores read(Path cert, Path key) {
    return TlsStores.read(new TlsFiles(cert, key, Optional.empty()), vertx);
  }

  private TlsStores read(OwnCertificate own, Path clientCa) {
    return TlsStores.read(new TlsFiles(own.cert(), own.key(), Optional.of(clientCa)), vertx);
  }

  @Test
  void aCertificateAndItsKeyAreTaken() {
    for (OwnCertificate pair : List.of(own, rsa)) {
      assertThat(read(pair.cert(), pair.key()).certificate().getSubjectX500Principal().getName())
          .startsWith("CN=");
    }
  }

  @Test
  void theKeyOfAnotherCertificateIsRefused() throws Exception {
    assertThatThrownBy(() -> read(own.cert(), other.key()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage(
            "optimizer.tls.key-file is not the key of the first certificate in"
                + " optimizer.tls.cert-file: "
                + other.key());
  }

  @Test
  void aKeyOfAnotherAlgorithmThanTheCertificateIsRefused() throws Exception {
    assertThatThrownBy(() -> read(own.cert(), rsa.key()))
        .hasMessageStartingWith("optimizer.tls.key-file must hold the private key");
  }

  @Test
  void aMissingFileIsNamedByItsKeyAndPath() throws Exception {
    Path missing = folder.resolve("missing");
    assertThatThrownBy(() -> read(missing, own.key()))
        .hasMessage("optimizer.tls.cert-file cannot be read: " + missing + " (NoSuchFileException)")
        .hasNoCause();
    assertThatThrownBy(() -> read(own.cert(), folder))
        .hasMessage("optimizer.tls.key-file cannot be read: " + folder + " (IOException)");
    assertThatThrownBy(() -> read(own, missing))
        .hasMessage(
            "optimizer.tls.client-ca-file cannot be read: " + missing + " (NoSuchFileException)");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "hush",
        "-----BEGIN CERTIFICATE-----\nhush\n-----END CERTIFICATE-----\n",
        "-----BEGIN PRIVATE KEY-----\nhush\n-----END PRIVATE KEY-----\n",
        "-----BEGIN ENCRYPTED PRIVATE KEY-----\nhush\n-----END ENCRYPTED PRIVATE KEY-----\n"
      })
  void aFileOfNoUseIsNamedAndNothingOfItIsRepeated(String text) throws Exception {
    Path useless = Files.writeString(folder.resolve("useless"), text);
    assertThatThrownBy(() -> read(useless, own.key()))
        .hasMessage("optimizer.tls.cert-file must hold certificates in PEM form: " + useless)
        .hasNoCause();
    assertThatThrownBy(() -> read(own.cert(), useless))
        .hasMessageStartingWith(
            "optimizer.tls.key-file must hold the private key of the certificate")
        .hasMessageEndingWith(useless.toString())
        .hasNoCause();
    assertThatThrownBy(() -> read(own, useless))
        .hasMessage("optimizer.tls.client-ca-file must hold certificates in PEM form: " + useless)
        .hasNoCause();
  }

  @Test
  void certificateAndKeyNeedEachOther() throws IOException {
    assertThat(TlsFiles.of(keys(Optional.empty(), Optional.empty(), Optional.empty()))).isEmpty();
    Optional<Path> some = Optional.of(folder);
    assertThat(TlsFiles.of(keys(some, some, Optional.empty()))).isPresent();
    assertThatThrownBy(() -> TlsFiles.of(keys(some, Optional.empty(), Optional.empty())))
        .hasMessageStartingWith("optimizer.tls.key-file is unset");
    assertThatThrownBy(() -> TlsFiles.of(keys(Optional.empty(), some, Optional.empty())))
        .hasMessageStartingWith("optimizer.tls.cert-file is unset");
    assertThatThrownBy(() -> TlsFiles.of(keys(Optional.empty(), Optional.empty(), some)))
        .hasMessageStartingWith("optimizer.tls.cert-file is unset");
  }

  @Test
  void aPortForTlsNeedsACertificateAndExcludesMutualTls() {
    Optional<Path> some = Optional.of(folder);
    Optional<Path> none = Optional.empty();
    Optional<Integer> port = Optional.of(8443);
    assertThat(TlsFiles.of(keys(some, some, none, port))).isPresent();
    assertThatThrownBy(() -> TlsFiles.of(keys(none, none, none, port)))
        .hasMessageStartingWith("optimizer.tls.cert-file is unset");
    assertThatThrownBy(() -> TlsFiles.of(keys(some, some, some, port)))
        .hasMessageStartingWith("optimizer.tls.port leaves a port that asks for no certificate");
  }

  private static OptimizerConfig.TlsKeys keys(
      Optional<Path> cert, Optional<Path> key, Optional<Path> clientCa) {
    return keys(cert, key, clientCa, Optional.empty());
  }

  private static OptimizerConfig.TlsKeys keys(
      Optional<Path> cert, Optional<Path> key, Optional<Path> clientCa, Optional<Integer> port) {
    return new OptimizerConfig.TlsKeys() {
      @Override
      public Optional<Integer> port() {
        return port;
      }

      @Override
      public Optional<Path> certFile() {
        return cert;
      }

      @Override
      public Optional<Path> keyFile() {
        return key;
      }

      @Override
      public Optional<Path> clientCaFile() {
        return clientCa;
      }
    };
  }
}
