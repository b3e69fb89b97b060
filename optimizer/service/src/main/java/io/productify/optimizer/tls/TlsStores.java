package io.productify.optimizer.tls;

import io.quarkus.tls.KeyStoreAndKeyCertOptions;
import io.quarkus.tls.TrustStoreAndTrustOptions;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.X509KeyManager;

/**
 * The contents of the TLS files. Messages about an invalid file name its key and its path, and
 * never repeat the message of a parser, which could contain a part of the file.
 *
 * @param certificate certificate of the service
 * @param own this certificate with its chain and its private key
 * @param clientCa certificate authorities of clients, if clients need a certificate
 */
record TlsStores(
    X509Certificate certificate,
    KeyStoreAndKeyCertOptions own,
    Optional<TrustStoreAndTrustOptions> clientCa) {

  /** Algorithm of a signature for each type of key. */
  private static final Map<String, String> SIGNATURES =
      Map.of("RSA", "SHA256withRSA", "EC", "SHA256withECDSA");

  /**
   * Reads the files.
   *
   * @throws IllegalArgumentException if a file is invalid, or the key does not match the
   *     certificate
   */
  static TlsStores read(TlsFiles files, Vertx vertx) {
    Buffer cert = read(TlsFiles.CERT_FILE, files.cert());
    Buffer key = read(TlsFiles.KEY_FILE, files.key());
    // The certificate is parsed alone first, so that a message names the right file.
    certificates(TlsFiles.CERT_FILE, files.cert(), cert, vertx);
    PemKeyCertOptions options = new PemKeyCertOptions().addCertValue(cert).addKeyValue(key);
    KeyStore store;
    X509Certificate first;
    PrivateKey secret;
    try {
      store = options.loadKeyStore(vertx);
      String alias = store.aliases().nextElement();
      first = (X509Certificate) store.getCertificate(alias);
      secret =
          ((X509KeyManager) options.getKeyManagerFactory(vertx).getKeyManagers()[0])
              .getPrivateKey(alias);
    } catch (Exception e) {
      throw invalid(
          TlsFiles.KEY_FILE,
          files.key(),
          "must hold the private key of the certificate, RSA or EC, in PEM form without a password;"
              + " openssl pkcs8 -topk8 -nocrypt converts other forms");
    }
    if (!belongTogether(first, secret)) {
      throw invalid(
          TlsFiles.KEY_FILE,
          files.key(),
          "is not the key of the first certificate in " + TlsFiles.CERT_FILE);
    }
    String ca = TlsFiles.CLIENT_CA_FILE;
    return new TlsStores(
        first,
        new KeyStoreAndKeyCertOptions(store, options),
        files.clientCa().map(file -> certificates(ca, file, read(ca, file), vertx)));
  }

  private static TrustStoreAndTrustOptions certificates(
      String key, Path file, Buffer pem, Vertx vertx) {
    PemTrustOptions options = new PemTrustOptions().addCertValue(pem);
    try {
      return new TrustStoreAndTrustOptions(options.loadKeyStore(vertx), options);
    } catch (Exception e) {
      throw invalid(key, file, "must hold certificates in PEM form");
    }
  }

  private static Buffer read(String key, Path file) {
    try {
      return Buffer.buffer(Files.readAllBytes(file));
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "%s cannot be read: %s (%s)".formatted(key, file, e.getClass().getSimpleName()));
    }
  }

  private static boolean belongTogether(X509Certificate certificate, PrivateKey key) {
    byte[] probe = {1, 2, 3};
    try {
      Signature signature = Signature.getInstance(SIGNATURES.get(key.getAlgorithm()));
      signature.initSign(key);
      signature.update(probe);
      byte[] signed = signature.sign();
      signature.initVerify(certificate.getPublicKey());
      signature.update(probe);
      return signature.verify(signed);
    } catch (GeneralSecurityException e) {
      // The key has another algorithm than the certificate.
      return false;
    }
  }

  private static IllegalArgumentException invalid(String key, Path file, String rule) {
    return new IllegalArgumentException("%s %s: %s".formatted(key, rule, file));
  }
}
