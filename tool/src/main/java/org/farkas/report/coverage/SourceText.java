package org.farkas.report.coverage;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * A source file as it is now.
 *
 * @param hash SHA-256 of the file that was tested; empty if the results do not record it
 * @param lines empty if the file is missing or has changed, because the places would be wrong
 * @param problem why there are no lines; or empty
 */
@NullMarked
public record SourceText(String hash, List<String> lines, Charset charset, String problem) {
  public static SourceText unavailable(String hash, String problem) {
    return new SourceText(hash, List.of(), StandardCharsets.UTF_8, problem);
  }

  /** Decodes a file as UTF-8, or as Latin-1 if it is not valid UTF-8. */
  public static SourceText of(String hash, byte[] bytes) {
    String text = new String(bytes, StandardCharsets.UTF_8);
    Charset charset =
        Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes)
            ? StandardCharsets.UTF_8
            : StandardCharsets.ISO_8859_1;
    return new SourceText(hash, new String(bytes, charset).lines().toList(), charset, "");
  }

  /** The text of a line, counted from 1; empty if there is no such line. */
  public String line(int number) {
    return number >= 1 && number <= lines.size() ? lines.get(number - 1) : "";
  }

  /** The index in a line's text of a column, which counts bytes from 1. */
  public int index(int line, int column) {
    byte[] bytes = line(line).getBytes(charset);
    return new String(bytes, 0, Math.clamp(column - 1L, 0, bytes.length), charset).length();
  }
}
