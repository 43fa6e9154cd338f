package org.farkas.base;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.NullMarked;

/**
 * The text of a source file in any language.
 *
 * @param text keeps the byte order mark of UTF-8, because compilers count its bytes in columns
 */
@NullMarked
public record DecodedSource(String text, Charset charset) {
  /** Decodes as UTF-16 after its byte order mark, else as UTF-8; if that fails, as Latin-1. */
  public static DecodedSource of(byte[] bytes) {
    Charset charset = ByteOrderMark.charset(bytes);
    try {
      return new DecodedSource(
          charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString(), charset);
    } catch (CharacterCodingException _) {
      charset = StandardCharsets.ISO_8859_1;
      return new DecodedSource(new String(bytes, charset), charset);
    }
  }

  public String withoutByteOrderMark() {
    return ByteOrderMark.strip(text);
  }
}
