package org.farkas.app.run;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.app.board.BuildStep;
import org.farkas.base.Budget;
import org.farkas.base.ContentHash;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.frontend.clang.driver.ClangTools;
import org.farkas.frontend.clang.driver.MakeRules;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.report.Outline;
import org.jspecify.annotations.NullMarked;

/** The hashes of the files that a suite's results depend on, by path from the output folder. */
@NullMarked
final class SourceHashes {
  /** The flags that decide which headers are read. Clang may not know the others. */
  private static final Pattern PREPROCESSOR_FLAG =
      Pattern.compile("(?s)-(?:[DUI]|iquote|idirafter|include|imacros).*|-std=.*");

  private static final Pattern TAKES_VALUE =
      Pattern.compile("-(?:[DUI]|iquote|idirafter|include|imacros)");

  private final Path root;
  private final Map<String, String> hashes = new HashMap<>();

  SourceHashes(Path out) {
    this.root = ProjectFiles.real(out);
  }

  /**
   * Adds the sources of a build, and the project's headers that clang reads for them. A board's
   * compiler may report nothing, and a suite may not get built.
   */
  void addSources(StoredSuite suite, SuiteBuild build, Budget budget) {
    Path tests = suite.tests();
    build.checksums().ifPresent(name -> add(tests.resolve(name)));
    suite.originals(build).forEach(name -> add(tests.resolve(name)));
    for (SuiteBuild.Part part : build.parts()) {
      add(tests.resolve(part.source()));
      if (!budget.cancelled()) {
        includedBy(part, build, tests, budget).forEach(this::add);
      }
    }
  }

  private static Stream<Path> includedBy(
      SuiteBuild.Part part, SuiteBuild build, Path tests, Budget budget) {
    List<String> command = new ArrayList<>(List.of(ClangTools.unpacked().clang().toString()));
    boolean isValue = false;
    for (String given : build.flagsOf(part)) {
      String flag = isValue ? given : given.replaceFirst("^-isystem", "-I"); // -MM omits those
      if (isValue || PREPROCESSOR_FLAG.matcher(flag).matches()) {
        command.add(flag);
      }
      isValue = !isValue && TAKES_VALUE.matcher(flag).matches();
    }
    command.addAll(List.of("-w", "-fno-caret-diagnostics", "-MM", "-MG", part.source()));
    String rule = BuildStep.run(command, tests, budget).output();
    return MakeRules.prerequisites(rule).stream().map(tests::resolve).filter(Files::isRegularFile);
  }

  /**
   * Adds what the suite's own compiler has read. The headers of a toolchain keep their absolute
   * paths, so that the project can be moved.
   */
  void addReported(Set<Path> files) {
    for (Path file : files) {
      if (root.getNameCount() > 0 && file.getName(0).equals(root.getName(0))) {
        add(file);
      } else if (!hashes.containsKey(root.relativize(file).toString())) {
        hashes.put(file.toString(), ContentHash.ofFile(file));
      }
    }
  }

  /** For a suite without a build: adds its file, and the sources that its outline names. */
  void addOutline(DeliveredSuite suite) {
    Path folder = ProjectFiles.real(root.resolve(suite.folder()));
    add(root.resolve(suite.file()));
    RecordJson.read(folder.resolve(Outline.FILE_NAME), Outline.class)
        .ifPresent(
            outline ->
                outline.sources().keySet().stream()
                    .map(name -> folder.resolve(outline.root()).resolve(name))
                    .forEach(this::add));
  }

  /** The first hash counts, so that an edit during the run makes it stale. */
  private void add(Path file) {
    hashes.computeIfAbsent(
        root.relativize(ProjectFiles.real(file)).toString(), _ -> ContentHash.ofFile(file));
  }

  Map<String, String> byPath() {
    return Map.copyOf(hashes);
  }

  /** Empty if the file cannot be read. */
  static String text(Path file) {
    try {
      return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    } catch (IOException _) {
      return "";
    }
  }
}
