package org.farkas.strategy.allpaths;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Half of a SHA-256 sum: different paths have different ones. */
public record Fingerprint(long high, long low) {
  /** Of a sequence of numbers. */
  static Fingerprint of(int[] numbers) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      ByteBuffer bytes =
          ByteBuffer.allocate(Integer.BYTES * numbers.length).order(ByteOrder.LITTLE_ENDIAN);
      bytes.asIntBuffer().put(numbers);
      ByteBuffer sum = ByteBuffer.wrap(digest.digest(bytes.array()));
      return new Fingerprint(sum.getLong(0), sum.getLong(Long.BYTES));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e); // every Java platform has it
    }
  }

  /** From its text. */
  public static Fingerprint parse(String text) {
    return new Fingerprint(
        HexFormat.fromHexDigitsToLong(text, 0, 16), HexFormat.fromHexDigitsToLong(text, 16, 32));
  }

  /** 32 hexadecimal digits. */
  @Override
  public String toString() {
    return HexFormat.of().toHexDigits(high) + HexFormat.of().toHexDigits(low);
  }
}
