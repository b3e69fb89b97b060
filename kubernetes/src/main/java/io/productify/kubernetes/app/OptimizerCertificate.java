package io.productify.kubernetes.app;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.productify.client.Failure;
import io.productify.client.Log;
import io.productify.kubernetes.cluster.GeneratedSecret;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Date;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;

/**
 * The self-signed certificate of the optimizer. The controller puts it into the Secret that the
 * optimizer's pod mounts, and trusts only the certificate in that Secret.
 */
final class OptimizerCertificate {

  private static final String CERTIFICATE = "tls.crt";
  private static final int REFRESH_SECONDS = 30;

  /** By RFC 5280, this date means that a certificate does not expire. */
  private static final Instant NO_EXPIRY = Instant.parse("9999-12-31T23:59:59Z");

  private OptimizerCertificate() {}

  /**
   * Fills the Secret if it is empty, and returns a temporary file that follows its certificate. A
   * mounted copy would be missing for a minute after the first start.
   */
  static Path follow(KubernetesClient client, String secretName, String host, Log log) {
    try {
      Path file = Files.createTempFile("optimizer", ".crt");
      file.toFile().deleteOnExit();
      GeneratedSecret secret = new GeneratedSecret(client, secretName, () -> generate(host));
      copy(secret, file);
      refreshLater(secret, file, log);
      return file;
    } catch (IOException e) {
      throw new Failure("--tls-secret needs a writable temporary directory: " + e.getMessage());
    }
  }

  private static void copy(GeneratedSecret secret, Path file) throws IOException {
    String stored = secret.read(CERTIFICATE);
    if (!stored.equals(Files.readString(file))) {
      Files.writeString(file, stored);
    }
  }

  private static void refreshLater(GeneratedSecret secret, Path file, Log log) {
    CompletableFuture.delayedExecutor(REFRESH_SECONDS, TimeUnit.SECONDS)
        .execute(() -> {
          try {
            copy(secret, file);
          } catch (IOException | Failure e) {
            log.warn("--tls-secret", "the previous certificate stays in use: " + e.getMessage());
          } finally {
            refreshLater(secret, file, log);
          }
        });
  }

  /** Returns the content of a new Secret, with a certificate for this host name. */
  static Map<String, String> generate(String host) {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(256);
      KeyPair keys = generator.generateKeyPair();
      X500Name name = new X500Name("CN=productify-optimizer");
      X509CertificateHolder certificate =
          new JcaX509v3CertificateBuilder(
                  name,
                  new BigInteger(127, new SecureRandom()),
                  Date.from(Instant.EPOCH),
                  Date.from(NO_EXPIRY),
                  name,
                  keys.getPublic())
              .addExtension(
                  Extension.subjectAlternativeName,
                  false,
                  new GeneralNames(new GeneralName(GeneralName.dNSName, host)))
              .build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate()));
      return Map.of(
          CERTIFICATE,
          pem("CERTIFICATE", certificate.getEncoded()),
          "tls.key",
          pem("PRIVATE KEY", keys.getPrivate().getEncoded()));
    } catch (GeneralSecurityException | OperatorCreationException | IOException e) {
      throw new IllegalStateException("this Java runtime cannot make a certificate", e);
    }
  }

  private static String pem(String type, byte[] content) throws IOException {
    StringWriter text = new StringWriter();
    try (PemWriter writer = new PemWriter(text)) {
      writer.writeObject(new PemObject(type, content));
    }
    return text.toString();
  }
}
