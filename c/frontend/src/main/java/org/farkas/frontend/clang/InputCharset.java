package org.farkas.frontend.clang;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.farkas.base.DiagnosticException;
import org.farkas.base.SourceSpan;
import org.jspecify.annotations.NullMarked;

/** Converts source files to UTF-8, as gcc does for {@code -finput-charset}. */
@NullMarked
final class InputCharset {
  private InputCharset() {}

  /**
   * Converts a file's text. Both texts hold one byte per char.
   *
   * @param name the value of the flag
   * @throws DiagnosticException if the character set is unknown, or the text is not in it
   */
  static String toUtf8(Path file, String text, String name) {
    CharsetDecoder decoder = charset(name).newDecoder();
    ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.ISO_8859_1));
    try {
      byte[] converted = decoder.decode(bytes).toString().getBytes(StandardCharsets.UTF_8);
      return new String(converted, StandardCharsets.ISO_8859_1);
    } catch (CharacterCodingException _) {
      long line = text.chars().limit(bytes.position()).filter(c -> c == '\n').count() + 1;
      throw DiagnosticException.user(
          "compile-error",
          new SourceSpan(file.toString(), Math.toIntExact(line), 0),
          "this line is not valid " + name,
          "give the file's encoding with -finput-charset, or remove the flag for UTF-8");
    }
  }

  private static Charset charset(String name) {
    try {
      // For iconv these are Microsoft's code pages; Java gives the names to IBM's.
      return Charset.forName(name.replaceFirst("(?i)^cp(874|932|936|949|950)$", "ms$1"));
    } catch (IllegalArgumentException _) {
      throw DiagnosticException.user(
          "bad-flag",
          "-finput-charset names an unknown character set: '" + name + "'",
          "use a name such as CP932, GBK, CP1252 or ISO-8859-1");
    }
  }
}
