package io.productify.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class Pkcs8Test {

  /** The older form is the last element of Java's own encoding, which begins at this offset. */
  @ParameterizedTest
  @CsvSource({"RSA, 1024, 26", "EC, 256, 28", "EC, 521, 25"})
  void anOlderKeyBecomesTheOneThatJavaWrites(String algorithm, int bits, int offset)
      throws Exception {
    KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
    generator.initialize(bits);
    KeyPair pair = generator.generateKeyPair();
    byte[] whole = pair.getPrivate().getEncoded();

    assertThat(Pkcs8.of(Arrays.copyOfRange(whole, offset, whole.length), pair.getPublic()))
        .isEqualTo(whole);
  }
}
