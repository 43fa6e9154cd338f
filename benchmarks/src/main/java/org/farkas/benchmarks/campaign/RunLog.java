package org.farkas.benchmarks.campaign;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The times in what {@code farkas generate --verbose} has written. Stored results hold none. */
@NullMarked
record RunLog(List<Line> lines) {
  private static final Pattern LINE = Pattern.compile("farkas: debug: ([\\d.]+) \\[[^]]*] (\\S.*)");

  /** A message, with the seconds since the start of the run. */
  record Line(double seconds, String text) {}

  static RunLog read(Path file) throws IOException {
    try (Stream<String> all = Files.lines(file, StandardCharsets.ISO_8859_1)) {
      return new RunLog(
          all.map(LINE::matcher)
              .filter(Matcher::matches)
              .map(each -> new Line(Double.parseDouble(each.group(1)), each.group(2)))
              .toList());
    }
  }

  /** The time of the first message that matches a pattern. */
  Optional<Double> first(String pattern) {
    return matching(pattern).stream().findFirst().map(Line::seconds);
  }

  List<Line> matching(String pattern) {
    Pattern wanted = Pattern.compile(pattern);
    return lines.stream().filter(each -> wanted.matcher(each.text()).matches()).toList();
  }
}
