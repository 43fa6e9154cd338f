package org.farkas.emit.frameworks;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.base.Executables;
import org.farkas.base.Resources;
import org.farkas.base.Shell;
import org.farkas.base.ToolRun;
import org.farkas.emit.SuiteHeader;
import org.farkas.emit.SuiteTests;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.emit.syntax.CodeText;
import org.farkas.frontend.clang.driver.CommandWords;
import org.jspecify.annotations.NullMarked;

/** Catch2 and doctest, which have the same macros. */
@NullMarked
public final class CatchStyle extends CppStyle {
  private static final String CATCH = "catch2";

  CatchStyle(String title, String header, String debianPackage) {
    super(title.toLowerCase(Locale.ROOT), title, "", header, debianPackage);
  }

  /** The framework that a build is for, by its {@link #flag}. */
  public static Optional<CatchStyle> of(List<String> flags) {
    return ALL.stream()
        .filter(CatchStyle.class::isInstance)
        .map(CatchStyle.class::cast)
        .filter(it -> flags.contains(it.flag()))
        .findFirst();
  }

  public String flag() {
    return "-DFARKAS_" + name().toUpperCase(Locale.ROOT);
  }

  /** Those with the compiled main function of Catch2 3 or 2, where one is installed. */
  public List<String> libraries(boolean narrow) {
    if (name().equals(CATCH) && !narrow && !Packaged.LIBRARIES.isEmpty()) {
      return Packaged.LIBRARIES;
    }
    Predicate<String> has =
        library ->
            name().equals(CATCH)
                && !narrow
                && Stream.of("lib", "lib64", "lib/x86_64-linux-gnu", "local/lib", "local/lib64")
                    .anyMatch(it -> Files.exists(Path.of("/usr", it, "lib" + library + ".a")));
    return has.test("Catch2Main")
        ? List.of("-lCatch2Main", "-lCatch2")
        : has.test("Catch2WithMain") ? List.of("-lCatch2WithMain") : List.of("-pthread");
  }

  public String includes(boolean narrow) {
    String main =
        "#define %s\n"
            .formatted(
                name().equals(CATCH) ? "CATCH_CONFIG_MAIN" : "DOCTEST_CONFIG_IMPLEMENT_WITH_MAIN");
    return (libraries(narrow).stream().anyMatch(it -> it.startsWith("-l")) ? "" : main)
        + Resources.text(CatchStyle.class, "catch/" + name() + ".cpp");
  }

  /** They make a program print a line after each test. */
  public List<String> arguments() {
    return name().equals(CATCH)
        ? List.of("--durations", "yes", "--order", "decl")
        : List.of("--duration", "--no-colors");
  }

  /** The arguments that leave out the tests with some titles. */
  public List<String> skipping(List<String> titles) {
    return name().equals(CATCH)
        ? titles.stream().map("~"::concat).toList()
        : List.of("--test-case-exclude=" + String.join(",", titles));
  }

  @Override
  String folderOf(String resource) {
    return resource.endsWith(".c") ? "googletest" : "catch";
  }

  @Override
  public Pattern allPassed(int tests) {
    return Pattern.compile(
        "All tests passed \\(.* in %1$d test case|test cases: +%1$d \\| +%1$d passed"
            .formatted(tests));
  }

  @Override
  public List<String> usage(SuiteTests suite) {
    String name = Shell.word(suite.name());
    EmissionRequest request = suite.request();
    return new Usage(this, suite, name)
        .preparing(suite)
        .building(
            "%s -c %s_cases.c%s"
                .formatted(SuiteHeader.compiler(request), name, SuiteHeader.otherSources(request)),
            "g++%s -o %s %2$s.cpp %2$s_cases.o%s %s %s"
                .formatted(
                    isNarrow(suite) ? " -m32" : "",
                    name,
                    SuiteHeader.otherObjects(request),
                    String.join(" ", libraries(isNarrow(suite))),
                    SuiteHeader.libraries(request)))
        .running("runs all tests")
        .with("A test whose call ends the process, or that needs fresh static variables, forks.");
  }

  private static boolean isNarrow(SuiteTests suite) {
    return suite.request().source().pointerBytes() == Integer.BYTES;
  }

  @Override
  public String head(SuiteTests.Entry test) {
    return "void " + test.function() + "(void)";
  }

  @Override
  void runner(SuiteTests suite, CodeText out) {
    out.raw(includes(isNarrow(suite))).blank();
    declare(suite, out);
    if (!suite.alone().isEmpty()) {
      out.blank()
          .raw(suite.processes(PROCESSES))
          .raw(shared("ending_type.c"))
          .blank()
          .raw(process(suite, ".cpp"));
    }
    String skipping =
        marked(
            name().equals(CATCH)
                ? ", FARKAS_PROCESSES ? \"\" : \"[.]\""
                : " * doctest::skip(!FARKAS_PROCESSES)");
    for (SuiteTests.Entry each : suite.entries()) {
      out.blank()
          .open("TEST_CASE(\"%s\"%s) {".formatted(each.function(), each.alone() ? skipping : ""));
      out.line(
              marked("CHECK(farkas_differences_in(")
                  + each.function()
                  + (each.alone() ? ", " + each.ending() : "")
                  + ") == \"\");")
          .close("}");
    }
  }

  /** Catch2 3 outside the system's folders. It is looked for at the first use. */
  private static final class Packaged {
    static final List<String> LIBRARIES =
        Executables.find("pkg-config").map(Packaged::ask).orElse(List.of());

    /** The libraries may be shared ones. */
    private static Stream<String> withRunPath(String flag) {
      return flag.startsWith("-L")
          ? Stream.of(flag, "-Wl,-rpath," + flag.substring(2))
          : Stream.of(flag);
    }

    private static List<String> ask(Path program) {
      try {
        Path log = Files.createTempFile("farkas", ".log");
        try {
          // pkg-config would omit the folders in this variable.
          ToolRun run =
              ToolRun.run(
                  List.of(
                      "env",
                      "-u",
                      "LIBRARY_PATH",
                      program.toString(),
                      "--cflags-only-I",
                      "--libs",
                      "catch2-with-main"),
                  log,
                  60_000);
          List<String> flags =
              CommandWords.ofResponseFile(run.output()).stream()
                  .filter(it -> !it.equals("-I/usr/local/include"))
                  .flatMap(Packaged::withRunPath)
                  .toList();
          // Without such a flag, the compiler may find the headers of another version.
          return run.succeeded() && flags.stream().noneMatch(it -> it.startsWith("-I"))
              ? flags
              : List.of();
        } finally {
          Files.deleteIfExists(log);
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
