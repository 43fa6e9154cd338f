package org.farkas.app.project.existing;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.frontend.scan.HeaderText;
import org.jspecify.annotations.NullMarked;

/**
 * The shell commands that build and run a project's tests.
 *
 * @param build what runs first; programs that it starts are no tests
 */
@NullMarked
public record TestCommands(List<String> build, String test) {
  private static final String FOLDER = "farkas-build";

  /** The name of a variable of CMake that switches tests on. */
  private static final String TEST_SWITCH =
      "((?!\\w*(?:WITHOUT|DISABLE|SKIP|NO_|FUZZ|PERF|SYSTEM|EXTERNAL|INSTALL))"
          + "(?:\\w+_)?(?:BUILD_?|ENABLE_?)?(?:UNIT_?)?TEST(?:S|ING)?)";

  /** {@code TEST} alone is an operator of conditions. */
  private static final Pattern TEST_VARIABLE =
      Pattern.compile("(?i)\\b(?!TEST\\b)" + TEST_SWITCH + "\\b");

  private static final Pattern OPTION =
      Pattern.compile("(?im)^\\s*(?:cmake_dependent_)?option\\s*\\(\\s*(\\w+)");
  private static final Pattern CONDITION =
      Pattern.compile("(?im)^\\s*(?:if|elseif|else|endif)\\s*\\([^)]*");

  private static final Pattern STRING_OR_COMMENT = Pattern.compile("\"[^\"]*\"|#.*");

  /** What only reads a variable, or gives it a default. */
  private static final Pattern READ_OR_DEFAULT =
      Pattern.compile(
          "(?i)\\$\\{\\w+}|\\bset\\s*\\(\\s*\\w+\\s+(?:ON|OFF|TRUE|FALSE|YES|NO|0|1)\\b");

  private static final Pattern ENABLES_TESTS =
      Pattern.compile("(?im)^\\s*(enable_testing\\s*\\(|include\\s*\\(\\s*CTest\\b)");

  private static final Pattern CHECK_RULE =
      Pattern.compile("(?m)^(?![#.\\t])(?:[^:=\\n]*\\s)?check(?:\\s[^:=\\n]*)?:(?!=)");

  /** The usual commands of the build system that a folder has files for. */
  static TestCommands usual(Path folder) {
    return usual(folder, System.getenv());
  }

  static TestCommands usual(Path folder, Map<String, String> environment) {
    Predicate<String> has = name -> Files.isRegularFile(folder.resolve(name));
    int jobs = Runtime.getRuntime().availableProcessors();
    Optional<String> makefile =
        Stream.of("GNUmakefile", "makefile", "Makefile").filter(has).findFirst();
    boolean others =
        makefile.isPresent() || Stream.of("meson.build", "configure", "configure.ac").anyMatch(has);
    if (has.test("CMakeLists.txt") && (!others || usesCtest(folder))) {
      return new TestCommands(
          List.of(
              "cmake -S . -B "
                  + FOLDER
                  + generator(environment)
                  + testOptions(HeaderText.of(folder.resolve("CMakeLists.txt")).text()),
              "cmake --build %s -j %d".formatted(FOLDER, jobs)),
          "cd %s && ctest --output-on-failure".formatted(FOLDER));
    }
    if (has.test("meson.build")) {
      return new TestCommands(
          List.of("meson setup " + FOLDER, "meson compile -C " + FOLDER),
          "meson test --print-errorlogs -C " + FOLDER);
    }
    if (has.test("configure.ac") || (has.test("configure") && makefile.isEmpty())) {
      List<String> steps = List.of("autoreconf -i", "./configure", "make -j " + jobs);
      int first = makefile.isPresent() ? 2 : has.test("configure") ? 1 : 0;
      return new TestCommands(steps.subList(first, steps.size()), "make -k check");
    }
    String rules =
        HeaderText.of(folder.resolve(makefile.orElseThrow(TestCommands::unknown))).text();
    return new TestCommands(
        List.of(), CHECK_RULE.matcher(rules).find() ? "make -k check" : "make -k test");
  }

  /** A whole command for {@code --run} that suits the build system of a folder. */
  static String example(Path folder) {
    try {
      TestCommands usual = usual(folder);
      return Stream.concat(usual.build().stream(), Stream.of(usual.test()))
          .collect(Collectors.joining(" && "));
    } catch (DiagnosticException _) {
      return "cc -o run_tests *.c tests/*.c && ./run_tests"; // there is no build system
    }
  }

  /**
   * Only one configuration is measured. With a generator for several, CTest finds no program unless
   * {@code -C} names the one that was built, and each project has its own names.
   */
  private static String generator(Map<String, String> environment) {
    return "Ninja Multi-Config".equals(environment.get("CMAKE_GENERATOR")) ? " -G Ninja" : "";
  }

  /** Many projects have CMake only for their users, and test with another build system. */
  private static boolean usesCtest(Path folder) {
    return Stream.of("/CMakeLists.txt", ".cmake")
        .flatMap(ending -> ProjectFiles.below(folder, ending).stream())
        .anyMatch(file -> ENABLES_TESTS.matcher(HeaderText.of(file).text()).find());
  }

  private static DiagnosticException unknown() {
    return DiagnosticException.user(
        "test-command-missing",
        "the project has no CMakeLists.txt, meson.build, configure script or Makefile at its root",
        "give the command that builds and runs its tests with --run");
  }

  /** The names that {@code option()} declares in the text of a CMakeLists.txt. */
  public static Stream<String> cmakeOptions(String lists) {
    return OPTION.matcher(lists).results().map(each -> each.group(1));
  }

  private static String testOptions(String lists) {
    return testSwitches(lists).map(" -D%s=ON"::formatted).collect(Collectors.joining());
  }

  /** The variables that switch tests on in such a text. The first is always CMake's own. */
  public static Stream<String> testSwitches(String lists) {
    return Stream.of(
            Stream.of("BUILD_TESTING"),
            cmakeOptions(lists).filter(name -> name.matches("(?i)" + TEST_SWITCH)),
            undeclaredSwitches(lists))
        .flatMap(names -> names)
        .distinct();
  }

  /** The switches in conditions, without those that the file computes, such as lists of tests. */
  private static Stream<String> undeclaredSwitches(String lists) {
    String code = STRING_OR_COMMENT.matcher(lists).replaceAll(" ");
    String rest = READ_OR_DEFAULT.matcher(CONDITION.matcher(code).replaceAll(" ")).replaceAll(" ");
    Set<String> computed = testVariables(rest).collect(Collectors.toSet());
    return CONDITION
        .matcher(code)
        .results()
        .flatMap(each -> testVariables(each.group()))
        .filter(name -> !computed.contains(name));
  }

  private static Stream<String> testVariables(String code) {
    return TEST_VARIABLE.matcher(code).results().map(each -> each.group(1));
  }
}
