package org.farkas.app.project.buildsystem;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.project.existing.TestCommands;
import org.farkas.base.ProjectFiles;
import org.jspecify.annotations.NullMarked;

/**
 * The ways to add a test to a CMake project, the best one first.
 *
 * @param folder that of the main build file, from the root
 */
@NullMarked
record CMakeBlocks(Path root, Path folder, TestProgram test) {
  private static final Pattern LINKED =
      Pattern.compile("(?i)target_link_libraries\\s*\\(\\s*\\S+([^)]*)");
  private static final Pattern INTERFACE =
      Pattern.compile("(?i)add_library\\s*\\(\\s*([\\w.+-]+)\\s+INTERFACE\\s*\\)");
  private static final Pattern NO_TESTS =
      Pattern.compile("(?i)\\w*(WITHOUT|DISABLE|SKIP|NO)_(UNIT_?)?TEST(S|ING)?");

  private String text(Path file) {
    return ProjectFiles.text(root.resolve(file), StandardCharsets.ISO_8859_1).replaceAll("#.*", "");
  }

  List<BuildBlock> all() {
    Path main = folder.resolve(CMakeBuild.FILE_NAME);
    Path beside = test.source().resolveSibling(CMakeBuild.FILE_NAME);
    Path ofTests =
        Files.exists(root.resolve(beside))
            ? beside
            : test.source().resolveSibling("").resolveSibling(CMakeBuild.FILE_NAME);
    List<String> switches = TestCommands.testSwitches(text(main)).toList();
    List<String> withTests = switches.stream().map("-D%s=ON"::formatted).toList();
    List<String> without = switches.stream().map("-D%s=OFF"::formatted).toList();

    List<BuildBlock> all = new ArrayList<>();
    if (!ofTests.equals(main)
        && Files.isRegularFile(root.resolve(ofTests), LinkOption.NOFOLLOW_LINKS)) {
      add(all, ofTests, withTests, it -> it, it -> it);
    }
    UnaryOperator<List<String>> enabled =
        it -> Stream.concat(Stream.of("enable_testing()"), it.stream()).toList();
    UnaryOperator<List<String>> guarded =
        it ->
            Stream.of(
                    Stream.of("if(%s)".formatted(condition(text(main), switches))),
                    enabled.apply(it).stream().map("  "::concat),
                    Stream.of("endif()"))
                .flatMap(each -> each)
                .toList();
    add(all, main, withTests, guarded, guarded);
    // The project's own tests may need a download, which the sandbox refuses.
    List<BuildBlock> alone = new ArrayList<>();
    add(
        alone,
        main,
        Stream.concat(
                without.stream(),
                TestCommands.cmakeOptions(text(main))
                    .filter(NO_TESTS.asMatchPredicate())
                    .map("-D%s=ON"::formatted))
            .toList(),
        guarded,
        enabled);
    alone.stream().filter(it -> !it.hasFramework()).forEach(all::add);
    return all;
  }

  /** A project without a switch builds the test unless it is a part of another project. */
  private static String condition(String main, List<String> switches) {
    Optional<String> against =
        TestCommands.cmakeOptions(main).filter(NO_TESTS.asMatchPredicate()).findFirst();
    return switches.stream()
        .skip(1)
        .findFirst()
        .or(() -> against.map("NOT "::concat))
        .orElse(
            Pattern.compile("(?i)BUILD_TESTING|include\\s*\\(\\s*CTest").matcher(main).find()
                ? "BUILD_TESTING"
                : "CMAKE_SOURCE_DIR STREQUAL CMAKE_CURRENT_SOURCE_DIR AND (BUILD_TESTING OR NOT"
                    + " DEFINED BUILD_TESTING)");
  }

  private void add(
      List<BuildBlock> all,
      Path file,
      List<String> arguments,
      UnaryOperator<List<String>> real,
      UnaryOperator<List<String>> tried) {
    for (boolean hasFramework :
        test.framework().isPresent() ? List.of(true, false) : List.of(false)) {
      for (boolean copiesFlags : List.of(false, true)) {
        List<String> lines = lines(file, hasFramework, copiesFlags);
        all.add(
            new BuildBlock(
                file,
                test.marked(real.apply(lines)),
                hasFramework,
                arguments,
                test.marked(tried.apply(lines))));
      }
    }
  }

  /** With {@code copiesFlags}, the test gets what the library does not pass on to its users. */
  private List<String> lines(Path file, boolean hasFramework, boolean copiesFlags) {
    Path here = root.resolve(file).resolveSibling("");
    String library =
        test.library().isEmpty()
            ? INTERFACE
                .matcher(text(folder.resolve(CMakeBuild.FILE_NAME)))
                .results()
                .map(it -> it.group(1))
                .findFirst()
                .orElse("")
            : test.library();
    String linked = (library + " " + (hasFramework ? frameworkLibraries(file) : "")).strip();

    List<String> lines = new ArrayList<>();
    lines.add(
        "add_executable(%s %s)"
            .formatted(
                test.name(),
                Stream.concat(Stream.of(test.source()), test.librarySources().stream())
                    .map(it -> word(here.relativize(root.resolve(it))))
                    .collect(Collectors.joining(" "))));
    if (!linked.isEmpty()) {
      lines.add("target_link_libraries(%s PRIVATE %s)".formatted(test.name(), linked));
    }
    if (copiesFlags && !test.library().isEmpty()) {
      lines.add(
          "target_include_directories(%s PRIVATE $<TARGET_PROPERTY:%s,INCLUDE_DIRECTORIES>)"
              .formatted(test.name(), library));
      lines.add(
          "target_compile_definitions(%s PRIVATE $<TARGET_PROPERTY:%s,COMPILE_DEFINITIONS>)"
              .formatted(test.name(), library));
    } else if (copiesFlags && !test.includeFolders().isEmpty()) {
      lines.add(
          "target_include_directories(%s PRIVATE %s)"
              .formatted(
                  test.name(),
                  test.includeFolders().stream()
                      .map(it -> word(here.relativize(root.resolve(it))))
                      .collect(Collectors.joining(" "))));
    }
    if (!test.standard().isEmpty()) {
      lines.add(
          "target_compile_features(%s PRIVATE %s_std_%s)"
              .formatted(test.name(), test.language().label().replace('+', 'x'), test.standard()));
    }
    lines.add("add_test(NAME %1$s COMMAND %1$s)".formatted(test.name()));
    return lines;
  }

  /** Those with which the project links its own tests. */
  private String frameworkLibraries(Path file) {
    return LINKED
        .matcher(text(file))
        .results()
        .flatMap(it -> Stream.of(it.group(1).strip().split("\\s+", -1)))
        .filter(
            it -> it.matches("[\\w:.${}+-]+") && test.framework().orElseThrow().matcher(it).find())
        .distinct()
        .collect(Collectors.joining(" "));
  }

  private static String word(Path path) {
    String text = path.toString().isEmpty() ? "." : path.toString();
    return text.matches("[\\w./+-]+") ? text : "[==[" + text + "]==]";
  }
}
