package org.farkas.frontend.clang;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.base.Background;
import org.farkas.base.DebugLog;
import org.farkas.base.text.Include;
import org.farkas.frontend.clang.driver.ClangDriver;
import org.farkas.frontend.clang.text.LineMarkers;
import org.farkas.source.cpp.UnhashedText;
import org.jspecify.annotations.NullMarked;

/**
 * The headers at the start of an instrumented C++ text, precompiled. Most of clang's time goes into
 * them, and the text is compiled again for mutants and after a repair.
 */
@NullMarked
record Preamble(Path file) {
  private static final Pattern NO_CODE = Pattern.compile("\\s*|#(include|define|undef) .*");

  /** With less text and no header of the C++ library, precompiling costs more than it saves. */
  private static final int LEAST_BYTES = 100_000;

  /**
   * A text that is cut before the first code of its own file.
   *
   * @param headers without the declarations that Farkas puts first
   * @param rest starts with a line marker
   */
  record Split(String declarations, String headers, String rest) {
    static Split of(String text) {
      int first = -1;
      String own = "";
      String file = "";
      long line = 0;
      int at = 0;
      for (int end; (end = text.indexOf('\n', at)) >= 0; at = end + 1) {
        Matcher marker = LineMarkers.PATTERN.matcher(text).region(at, end);
        if (marker.matches()) {
          line = Long.parseLong(marker.group(1));
          file = '"' + marker.group(2) + '"';
          own = first < 0 ? file : own;
          first = first < 0 ? at : first;
        } else if (text.startsWith(UnhashedText.REST, at - 1)
            || (first >= 0
                && file.equals(own)
                && !NO_CODE.matcher(text).region(at, end).matches())) {
          break;
        } else {
          line++;
        }
      }
      return first < 0
          ? new Split("", "", text)
          : new Split(
              text.substring(0, first),
              text.substring(first, at),
              "# %d %s\n".formatted(line, file) + text.substring(at));
    }
  }

  /** Empty if that would save no time, or the headers do not compile without the rest. */
  private static Optional<Preamble> of(
      String text, ClangDriver driver, List<String> flags, Path scratch) throws IOException {
    Split split = Split.of(text);
    String headers = split.headers();
    if (headers.length() < LEAST_BYTES
        && Include.namesIn(headers).stream().allMatch(name -> name.contains("."))) {
      return Optional.empty();
    }
    Path source = scratch.resolve("preamble.h");
    Path output = scratch.resolve("preamble.pch");
    Files.writeString(source, split.declarations() + headers, StandardCharsets.ISO_8859_1);
    return Optional.of(new Preamble(output)).filter(_ -> driver.precompile(source, flags, output));
  }

  /** Precompiles in another thread, while the caller plans the entries. */
  static final class Ahead implements AutoCloseable {
    private Optional<Background<Optional<Preamble>>> started = Optional.empty();

    void start(String text, ClangDriver driver, List<String> flags, Path scratch) {
      started =
          Optional.of(
              Background.start(
                  "preamble",
                  () -> {
                    try {
                      return of(text, driver, flags, scratch);
                    } catch (IOException e) {
                      DebugLog.failure("the preamble cannot be written", e);
                      return Optional.empty();
                    }
                  }));
    }

    Optional<Preamble> result() {
      return started.flatMap(Background::result);
    }

    @Override
    public void close() {
      started.ifPresent(Background::close);
    }
  }

  /** The flags for the rest of the text. */
  List<String> addedTo(List<String> flags) {
    return Stream.concat(flags.stream(), ClangDriver.including(file).stream()).toList();
  }
}
