package org.farkas.frontend.clang;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.farkas.base.NativeLibraries;
import org.farkas.base.ProjectFiles;
import org.farkas.frontend.clang.driver.ClangDriver;
import org.farkas.frontend.clang.driver.MakeRules;
import org.farkas.frontend.clang.text.LineMarkers;
import org.jspecify.annotations.NullMarked;

/** Lists the headers that a program's instrumented texts still include. */
@NullMarked
public final class SystemHeaders {
  private SystemHeaders() {}

  /**
   * All files that the preprocessor has read for a program, except those that are part of Farkas or
   * that it wrote. It needs no further run of clang.
   */
  public static List<Path> andOtherInputs(Program program) {
    Path scratch = program.instrumentedFile().resolveSibling("");
    return ProjectFiles.below(scratch, ClangDriver.READ_FILES).stream()
        .flatMap(
            it -> MakeRules.prerequisites(ProjectFiles.text(it, StandardCharsets.UTF_8)).stream())
        .distinct()
        .map(it -> Path.of(it).toAbsolutePath())
        .filter(it -> !isOfFarkas(it, scratch))
        .toList();
  }

  private static boolean isOfFarkas(Path file, Path scratch) {
    return !Files.isRegularFile(file)
        || file.startsWith(scratch)
        || file.startsWith(NativeLibraries.cacheDirectory());
  }

  /** Without the headers that are part of Farkas or that it wrote. */
  public static Set<Path> of(Program program) {
    Path scratch = program.instrumentedFile().resolveSibling("");
    Path output = scratch.resolve("headers.i");
    ClangDriver driver =
        ClangFrontEnd.driver(program.source().language(), program.clangExecutable(), scratch);
    Set<Path> headers = new TreeSet<>();
    List<Path> texts = new ArrayList<>(List.of(program.instrumentedFile()));
    program.companions().forEach(each -> texts.add(each.instrumentedFile()));
    for (Path text : texts) {
      driver.preprocess(text, program.instrumentedFlags(), false, output);
      try {
        LineMarkers.PATTERN
            .matcher(new String(Files.readAllBytes(output), StandardCharsets.UTF_8))
            .results()
            .filter(each -> each.group(3).startsWith(" 1 3"))
            .forEach(each -> headers.add(Path.of(each.group(2))));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    headers.removeIf(each -> isOfFarkas(each, scratch));
    return headers;
  }
}
