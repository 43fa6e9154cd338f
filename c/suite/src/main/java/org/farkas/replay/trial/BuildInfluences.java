package org.farkas.replay.trial;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.farkas.base.Activity;
import org.farkas.base.ToolRun;
import org.farkas.frontend.clang.text.LineMarkers;
import org.farkas.replay.build.NativeBuild;
import org.jspecify.annotations.NullMarked;

/**
 * What the preprocessor shows of one translation unit: whether the date, a line number or a path
 * gets into its code at all. If none does, no second build is needed.
 *
 * @param files those that a second build must read from {@link ShiftedSources}
 */
@NullMarked
record BuildInfluences(Set<Influence> influences, Set<Path> files) {
  /** Each macro expands to a word that can be found. A failed assertion is no expected value. */
  private static final List<String> FLAGS =
      List.of(
          "-w",
          "-E",
          "-D__DATE__=farkas_build_date",
          "-D__TIME__=farkas_build_date",
          "-D__TIMESTAMP__=farkas_build_date",
          "-D__LINE__=farkas_line_number",
          "-D__FILE__=farkas_file_path",
          "-D__BASE_FILE__=farkas_file_path",
          "-D__assert_fail(...)=0");

  /** The compilers' built-in functions and {@code std::source_location} are no macros. */
  private static final Map<Influence, Pattern> WORDS =
      Map.of(
          Influence.BUILD_DATE,
          Pattern.compile("farkas_build_date"),
          Influence.LINE_NUMBERS,
          Pattern.compile("\\b(?:farkas_line_number|__builtin_LINE|source_location)\\b"),
          Influence.FILE_PATHS,
          Pattern.compile("\\b(?:farkas_file_path|__builtin_FILE|source_location)\\b"));

  /**
   * Preprocesses a unit. Its standard input holds the tests, which are left out of account.
   *
   * @param command reads the unit
   * @param work a scratch folder for this unit alone
   */
  static BuildInfluences of(List<String> command, String input, Path folder, Path work)
      throws IOException {
    Path output = work.resolve("unit.i");
    List<String> all = new ArrayList<>(command);
    all.addAll(FLAGS);
    all.addAll(List.of("-o", output.toString()));
    Path tests = Files.writeString(work.resolve("input"), input);
    try (var _ = Activity.COMPILERS.start()) {
      ToolRun run =
          ToolRun.run(all, folder, tests, work.resolve("log"), NativeBuild.TIMEOUT_MILLIS);
      if (!run.succeeded()) {
        all.removeIf(it -> it.startsWith("-D__FILE__=")); // a file may include itself by that name
        ToolRun.run(all, folder, tests, work.resolve("log"), NativeBuild.TIMEOUT_MILLIS);
      }
    }
    String text = Files.exists(output) ? Files.readString(output, StandardCharsets.ISO_8859_1) : "";
    Files.deleteIfExists(output);
    return in(text, folder);
  }

  private static BuildInfluences in(String text, Path folder) {
    Set<Influence> influences = EnumSet.noneOf(Influence.class);
    Set<Path> files = new LinkedHashSet<>();
    // Only a file's first marker counts, because gcc also flags the expansions of system macros.
    Map<String, Boolean> isSystem = new HashMap<>();
    List<MatchResult> markers = LineMarkers.PATTERN.matcher(text).results().toList();
    for (int i = 0; i < markers.size(); i++) {
      MatchResult marker = markers.get(i);
      String name = LineMarkers.fileName(marker);
      boolean system = isSystem.computeIfAbsent(name, _ -> LineMarkers.isSystem(marker));
      if (name.startsWith("<") || (system && name.startsWith("/"))) {
        continue;
      }
      files.add(folder.resolve(name));
      int end = i + 1 < markers.size() ? markers.get(i + 1).start() : text.length();
      WORDS.forEach(
          (influence, words) -> {
            if (!system && words.matcher(text).region(marker.end(), end).find()) {
              influences.add(influence);
            }
          });
    }
    files.removeIf(it -> !Files.isRegularFile(it));
    return new BuildInfluences(influences, files);
  }
}
