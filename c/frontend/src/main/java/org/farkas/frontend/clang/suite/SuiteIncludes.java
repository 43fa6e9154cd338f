package org.farkas.frontend.clang.suite;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.farkas.base.text.Include;
import org.farkas.frontend.clang.instrument.Site;
import org.farkas.frontend.clang.text.LineMarkers;
import org.jspecify.annotations.NullMarked;

/** The files that a suite includes, found in the output of {@code cc -E -dD} for the suite. */
@NullMarked
final class SuiteIncludes {
  private static final Pattern MACRO = Pattern.compile("(?md)^#(define|undef) ([\\w$]+)(.*)$");

  private final String expanded;
  private final List<Inclusion> includes;

  /** The text between two offsets comes from the {@code #include} in a line of the suite. */
  private record Inclusion(int start, int end, int line) {
    boolean contains(int offset) {
      return start <= offset && offset < end;
    }
  }

  SuiteIncludes(String expanded, String suite) {
    this.expanded = expanded;
    this.includes = find(expanded, suite);
  }

  private static List<Inclusion> find(String text, String suite) {
    List<Inclusion> found = new ArrayList<>();
    String file = "";
    int start = -1;
    for (LineTable.Marker marker : new LineTable(text).markers()) {
      if (start < 0 && marker.enters() && file.equals(suite) && !marker.file().startsWith("<")) {
        start = marker.offset();
      } else if (start >= 0 && marker.returns() && marker.file().equals(suite)) {
        found.add(new Inclusion(start, marker.offset(), marker.line() - 1));
        start = -1;
      }
      file = marker.file();
    }
    return found;
  }

  /** Whether an offset lies in an included file. Those of {@code -include} do not count. */
  boolean contains(int offset) {
    return includes.stream().anyMatch(each -> each.contains(offset));
  }

  /** The text with spaces in place of its macro definitions. */
  String withoutMacros() {
    return MACRO.matcher(expanded).replaceAll(each -> " ".repeat(each.group().length()));
  }

  /** The value of a macro that the compiler predefines. */
  Optional<String> predefined(String name) {
    Matcher definition = Pattern.compile("(?md)^#define " + name + " (.*)$").matcher(expanded);
    return definition.find() ? Optional.of(definition.group(1).strip()) : Optional.empty();
  }

  /**
   * Writes a copy of the suite that includes instrumented text.
   *
   * @param marked the expanded text with marks at the sites
   * @param declarations what the marks need
   * @return the copy
   */
  Path write(Path suite, String marked, List<Site> sites, String declarations, Path folder)
      throws IOException {
    String name = String.valueOf(suite.getFileName());
    List<String> lines =
        new ArrayList<>(
            List.of(Files.readString(suite, StandardCharsets.ISO_8859_1).split("\n", -1)));
    List<Inclusion> shifted = find(marked, name);
    int[] used =
        IntStream.range(0, includes.size())
            .filter(i -> sites.stream().anyMatch(site -> includes.get(i).contains(site.start())))
            .toArray();
    // A file between two others is replaced too, because #pragma once does not know their copies.
    for (int i = used[0]; i <= used[used.length - 1]; i++) {
      Inclusion include = shifted.get(i);
      int line = include.line() - 1;
      if (line < 0 || line >= lines.size() || Include.in(lines.get(line)).isEmpty()) {
        throw new IOException("the compiler's line markers do not fit " + name);
      }
      String header = "farkas_traced_%d.h".formatted(i);
      String text = (i == used[0] ? declarations : "") + replacement(marked, include);
      Files.writeString(folder.resolve(header), text, StandardCharsets.ISO_8859_1);
      lines.set(line, "#include \"" + header + "\"");
    }
    return Files.writeString(
        folder.resolve(name), String.join("\n", lines), StandardCharsets.ISO_8859_1);
  }

  /**
   * The code, and then its macros, which the tests may use. The code is expanded already, so the
   * macros that name themselves are switched off for it.
   */
  private static String replacement(String text, Inclusion include) {
    List<String> recursive =
        MACRO
            .matcher(text.substring(0, include.start()))
            .results()
            .filter(each -> each.group(3).contains(each.group(2)))
            .map(each -> each.group(2))
            .distinct()
            .toList();
    String own = text.substring(include.start(), include.end());
    StringBuilder out = new StringBuilder();
    recursive.forEach(
        name -> out.append("#pragma push_macro(\"%1$s\")\n#undef %1$s\n".formatted(name)));
    out.append(
        MACRO
            .matcher(LineMarkers.PATTERN.matcher(own).replaceAll(""))
            .replaceAll(each -> each.group(1).equals("undef") ? "$0" : ""));
    recursive.forEach(name -> out.append("#pragma pop_macro(\"%s\")\n".formatted(name)));
    MACRO.matcher(own).results().forEach(each -> out.append(each.group()).append('\n'));
    return out.toString();
  }
}
