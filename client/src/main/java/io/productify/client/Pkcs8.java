package io.productify.client;

import java.io.ByteArrayOutputStream;
import java.security.PublicKey;
import java.util.Arrays;

/**
 * Converts the older forms of a private key, such as {@code nomad tls} writes, to the one that Java
 * reads.
 */
final class Pkcs8 {

  private static final int SEQUENCE = 0x30;
  private static final int OCTET_STRING = 0x04;
  private static final int LONG_LENGTH = 0x80;
  private static final byte[] VERSION = {0x02, 1, 0};

  private Pkcs8() {}

  /**
   * Returns the PrivateKeyInfo of RFC 5208. Its algorithm is the first element of the public key.
   *
   * @param key DER of PKCS #1 or SEC 1
   */
  static byte[] of(byte[] key, PublicKey owner) {
    byte[] info = owner.getEncoded();
    int first = Byte.toUnsignedInt(info[1]);
    int from = 2 + Math.max(0, first - LONG_LENGTH);
    byte[] algorithm = Arrays.copyOfRange(info, from, from + 2 + info[from + 1]);
    return element(SEQUENCE, VERSION, algorithm, element(OCTET_STRING, key));
  }

  private static byte[] element(int tag, byte[]... parts) {
    int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
    ByteArrayOutputStream der = new ByteArrayOutputStream();
    der.write(tag);
    if (length > 0xff) {
      der.write(LONG_LENGTH + 2);
      der.write(length >> Byte.SIZE);
    } else if (length >= LONG_LENGTH) {
      der.write(LONG_LENGTH + 1);
    }
    der.write(length);
    Arrays.stream(parts).forEach(der::writeBytes);
    return der.toByteArray();
  }
}
