package org.farkas.base;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.NullMarked;

/** Decodes text files that Windows tools may have saved with a byte order mark. */
@NullMarked
public final class ByteOrderMark {
  private ByteOrderMark() {}

  /** The text without the mark: UTF-16 if the mark says so, else UTF-8. */
  public static String decode(byte[] bytes) {
    return strip(new String(bytes, charset(bytes)));
  }

  static Charset charset(byte[] bytes) {
    int first = bytes.length < 2 ? 0 : (bytes[0] & 0xff) << 8 | (bytes[1] & 0xff);
    return first == 0xfffe || first == 0xfeff ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
  }

  static String strip(String text) {
    return text.startsWith("\uFEFF") ? text.substring(1) : text;
  }
}
