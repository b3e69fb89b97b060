package io.productify.optimizer.tls;

import io.quarkus.tls.KeyStoreAndKeyCertOptions;
import io.quarkus.tls.TrustStoreAndTrustOptions;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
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
    byte[] cert = read(TlsFiles.CERT_FILE, files.cert());
    byte[] key = read(TlsFiles.KEY_FILE, files.key());
    X509Certificate first = certificates(TlsFiles.CERT_FILE, files.cert(), cert).get(0);
    PemKeyCertOptions options =
        new PemKeyCertOptions().addCertValue(Buffer.buffer(cert)).addKeyValue(Buffer.buffer(key));
    if (!belongTogether(first, privateKey(options, files.key(), vertx))) {
      throw invalid(
          TlsFiles.KEY_FILE,
          files.key(),
          "is not the key of the first certificate in " + TlsFiles.CERT_FILE);
    }
    Optional<TrustStoreAndTrustOptions> clientCa =
        files.clientCa().map(authorities -> trusted(authorities, vertx));
    try {
      return new TlsStores(
          first, new KeyStoreAndKeyCertOptions(options.loadKeyStore(vertx), options), clientCa);
    } catch (Exception e) {
      throw new IllegalStateException("this Java runtime cannot set up TLS", e);
    }
  }

  private static TrustStoreAndTrustOptions trusted(Path clientCa, Vertx vertx) {
    byte[] authorities = read(TlsFiles.CLIENT_CA_FILE, clientCa);
    certificates(TlsFiles.CLIENT_CA_FILE, clientCa, authorities);
    PemTrustOptions options = new PemTrustOptions().addCertValue(Buffer.buffer(authorities));
    try {
      return new TrustStoreAndTrustOptions(options.loadKeyStore(vertx), options);
    } catch (Exception e) {
      throw invalid(TlsFiles.CLIENT_CA_FILE, clientCa, "must hold certificates in PEM form");
    }
  }

  private static byte[] read(String key, Path file) {
    try {
      return Files.readAllBytes(file);
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "%s cannot be read: %s (%s)".formatted(key, file, e.getClass().getSimpleName()));
    }
  }

  private static List<X509Certificate> certificates(String key, Path file, byte[] pem) {
    try {
      List<X509Certificate> found =
          CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(pem))
              .stream()
              .map(X509Certificate.class::cast)
              .toList();
      if (!found.isEmpty()) {
        return found;
      }
    } catch (CertificateException e) {
      // The exception below is for every kind of invalid file.
    }
    throw invalid(key, file, "must hold certificates in PEM form");
  }

  private static PrivateKey privateKey(PemKeyCertOptions options, Path file, Vertx vertx) {
    try {
      X509KeyManager keys =
          (X509KeyManager) options.getKeyManagerFactory(vertx).getKeyManagers()[0];
      PrivateKey key = keys.getPrivateKey(options.loadKeyStore(vertx).aliases().nextElement());
      if (key != null) {
        return key;
      }
    } catch (Exception e) {
      // The exception below is for every kind of invalid file.
    }
    throw invalid(
        TlsFiles.KEY_FILE,
        file,
        "must hold the private key of the certificate, RSA or EC, in PEM form without a password;"
            + " openssl pkcs8 -topk8 -nocrypt converts other forms");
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
