package io.productify.client;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Reads the certificates and the key for https to the optimizer. */
public final class TlsFiles {

  /** Several times the size of all public authorities' certificates. */
  private static final int MAX_BYTES = 1024 * 1024;

  private static final String CERTIFICATES = "must hold certificates in PEM form, in at most 1 MB";
  private static final String KEY =
      "must hold one private key in PEM form without a password: PKCS #8, PKCS #1 or SEC 1;"
          + " openssl pkcs8 -topk8 -nocrypt makes it from others";
  private static final Pattern KEY_BLOCK =
      Pattern.compile(
          "-----BEGIN (EC |RSA |)PRIVATE KEY-----([A-Za-z0-9+/=\\s]+)-----END \\1PRIVATE KEY-----");
  // Signature algorithm for each key algorithm.
  private static final Map<String, String> SIGNATURES =
      Map.of("RSA", "SHA256withRSA", "EC", "SHA256withECDSA", "EdDSA", "EdDSA");
  // Without a valid certificate, the key is tried with each algorithm.
  private static final Set<String> ANY = SIGNATURES.keySet();
  private static final char[] NO_PASSWORD = {};

  /** Some files cannot be used. */
  public static final class InvalidException extends Failure {

    private final List<String> mistakes;

    InvalidException(List<String> mistakes) {
      super(String.join("; ", mistakes));
      this.mistakes = List.copyOf(mistakes);
    }

    /** Returns the mistakes, each with its setting. */
    public List<String> mistakes() {
      return mistakes;
    }
  }

  private TlsFiles() {}

  /** Returns the mistakes in the files, each with its key; empty if all are valid. */
  public static List<String> mistakes(Tls tls) {
    try {
      var _ = context(tls);
      return List.of();
    } catch (InvalidException e) {
      return e.mistakes();
    }
  }

  /** Returns the TLS context for the files, or nothing if the machine's certificates apply. */
  public static Optional<SSLContext> context(Tls tls) {
    if (tls.files().isEmpty()) {
      return Optional.empty();
    }
    try {
      List<String> mistakes = new ArrayList<>();
      Optional<KeyStore> trusted = Optional.empty();
      if (tls.caFile().isPresent()) {
        trusted = trusted(tls.names().caFile(), tls.caFile().get(), mistakes);
      }
      KeyStore own = emptyStore();
      if (tls.client().isPresent()) {
        putOwn(own, tls.client().get(), tls.names(), mistakes);
      }
      if (!mistakes.isEmpty()) {
        throw new InvalidException(mistakes);
      }
      return Optional.of(context(trusted, own));
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException("this Java runtime cannot set up TLS", e);
    }
  }

  private static SSLContext context(Optional<KeyStore> trusted, KeyStore own)
      throws GeneralSecurityException {
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    // Null means the machine's own certificates.
    trust.init(trusted.orElse(null));
    KeyManagerFactory identity =
        KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    identity.init(own, NO_PASSWORD);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(identity.getKeyManagers(), trust.getTrustManagers(), null);
    return context;
  }

  private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, NO_PASSWORD);
    return store;
  }

  private static Optional<KeyStore> trusted(String key, Path file, List<String> mistakes)
      throws GeneralSecurityException, IOException {
    KeyStore store = emptyStore();
    for (Certificate certificate : certificates(key, file, mistakes)) {
      store.setCertificateEntry("ca-" + store.size(), certificate);
    }
    return Optional.of(store);
  }

  private static void putOwn(
      KeyStore store, Tls.Client client, Tls.Names names, List<String> mistakes)
      throws GeneralSecurityException {
    Collection<? extends Certificate> found =
        certificates(names.clientCert(), client.certFile(), mistakes);
    Certificate[] chain = found.toArray(Certificate[]::new);
    Optional<PrivateKey> key =
        privateKey(client.keyFile(), found.stream().findFirst().map(Certificate::getPublicKey));
    if (key.isEmpty()) {
      mistakes.add(mistake(names.clientKey(), client.keyFile(), KEY));
    } else if (chain.length > 0 && !belongTogether(chain[0], key.get())) {
      mistakes.add(
          mistake(
              names.clientKey(),
              client.keyFile(),
              "is not the key of the first certificate in " + names.clientCert()));
    } else if (chain.length > 0) {
      store.setKeyEntry("client", key.get(), NO_PASSWORD, chain);
    }
  }

  private static String mistake(String key, Path file, String rule) {
    return key + " = \"" + file + "\" " + rule;
  }

  // Adds a mistake if the file has no certificates.
  private static Collection<? extends Certificate> certificates(
      String key, Path file, List<String> mistakes) {
    try {
      Collection<? extends Certificate> certificates =
          CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(SmallFiles.read(file, MAX_BYTES)));
      if (!certificates.isEmpty()) {
        return certificates;
      }
    } catch (GeneralSecurityException | IOException e) {
      // Reported below.
    }
    mistakes.add(mistake(key, file, CERTIFICATES));
    return List.of();
  }

  private static Optional<PrivateKey> privateKey(Path file, Optional<PublicKey> owner) {
    Set<String> algorithms = owner.map(key -> Set.of(key.getAlgorithm())).orElse(ANY);
    try {
      String pem = new String(SmallFiles.read(file, MAX_BYTES), StandardCharsets.US_ASCII);
      Matcher block = KEY_BLOCK.matcher(pem);
      if (block.find()) {
        byte[] written = Base64.getMimeDecoder().decode(block.group(2));
        byte[] der =
            owner
                .filter(any -> !block.group(1).isEmpty())
                .map(key -> Pkcs8.of(written, key))
                .orElse(written);
        return algorithms.stream().flatMap(algorithm -> key(der, algorithm).stream()).findFirst();
      }
    } catch (IOException | IllegalArgumentException e) {
      // Reported by the caller, because the exception's message could show the key.
    }
    return Optional.empty();
  }

  private static Optional<PrivateKey> key(byte[] der, String algorithm) {
    try {
      return Optional.of(
          KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(der)));
    } catch (GeneralSecurityException e) {
      return Optional.empty();
    }
  }

  private static boolean belongTogether(Certificate certificate, PrivateKey key)
      throws GeneralSecurityException {
    Signature signature =
        Signature.getInstance(SIGNATURES.getOrDefault(key.getAlgorithm(), "SHA256withRSA"));
    byte[] probe = {1, 2, 3};
    signature.initSign(key);
    signature.update(probe);
    byte[] signed = signature.sign();
    signature.initVerify(certificate.getPublicKey());
    signature.update(probe);
    return signature.verify(signed);
  }
}
