package org.farkas.library.engine;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.jspecify.annotations.NullMarked;

/**
 * A passable fault at a place, or all of its kind in a file or in the project.
 *
 * @param file empty for any file
 * @param line 0 for any line
 */
@NullMarked
public record FaultSite(PassableFault fault, String file, int line) {
  private static final Pattern FORM =
      Pattern.compile("([a-z-]+)(?::([^:\\p{Cntrl}]+)(?::([1-9]\\d{0,7}))?)?");

  /** Reads {@code KIND}, {@code KIND:FILE} or {@code KIND:FILE:LINE}. */
  public static FaultSite parse(String text) {
    Matcher parts = FORM.matcher(text);
    Optional<PassableFault> fault =
        Stream.of(PassableFault.values())
            .filter(it -> parts.matches() && it.word().equals(parts.group(1)))
            .findFirst();
    if (fault.isEmpty()) {
      throw DiagnosticException.user(
          "bad-option",
          "a tolerated fault must be KIND, KIND:FILE or KIND:FILE:LINE, not '" + text + "'",
          Stream.of(PassableFault.values())
              .filter(it -> !it.isAlwaysTolerated())
              .map(PassableFault::word)
              .collect(Collectors.joining(", ", "the kinds are ", "")));
    }
    return new FaultSite(
        fault.get(),
        parts.group(2) == null ? "" : Path.of(parts.group(2)).normalize().toString(),
        parts.group(3) == null ? 0 : Integer.parseInt(parts.group(3)));
  }

  /** The same site, with its file named from the root. */
  public FaultSite within(Path root) {
    return new FaultSite(fault, root.relativize(root.resolve(file).normalize()).toString(), line);
  }

  /** Whether it is tolerated, by the user or always. Its file is named from the root. */
  public boolean isTolerated(List<FaultSite> tolerated) {
    return fault.isAlwaysTolerated()
        || tolerated.stream()
            .anyMatch(
                it ->
                    it.fault == fault
                        && (it.file.isEmpty() || it.file.equals(file))
                        && (it.line == 0 || it.line == line));
  }

  /** As {@link #parse} reads it. */
  public String text() {
    return fault.word() + (file.isEmpty() ? "" : ":" + file) + (line == 0 ? "" : ":" + line);
  }
}
