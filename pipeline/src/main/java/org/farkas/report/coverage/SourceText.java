package org.farkas.report.coverage;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.farkas.base.DecodedSource;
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

  public static SourceText of(String hash, byte[] bytes) {
    DecodedSource source = DecodedSource.of(bytes);
    return new SourceText(hash, source.text().lines().toList(), source.charset(), "");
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
