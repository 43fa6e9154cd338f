package org.farkas.app.project.build;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.farkas.base.Shell;
import org.farkas.emit.confine.Confinement;
import org.farkas.emit.request.AccessHooks;
import org.farkas.replay.trial.SuiteBuild;
import org.jspecify.annotations.NullMarked;

/** The Makefile of a project's suites, for GNU make. */
@NullMarked
public final class Makefile {
  public static final String FILE_NAME = "Makefile";

  private static final String HEAD =
      """
      # Builds and runs the suites in this folder. Written by Farkas.
      #   make test                       runs all suites
      #   make test CFLAGS=--coverage     the same, for gcov
      #   make clean
      CLANG ?= clang
      """;

  /** The recording of a C++ suite has shown that its tests do not depend on such values. */
  private static final String FILL =
      """
      # Fills uninitialised variables with a pattern, so that a missing initialisation fails a test.
      FILL_FLAG = -ftrivial-auto-var-init=pattern
      FILL := $(shell $(CXX) -Werror $(FILL_FLAG) -x c++ -E /dev/null >/dev/null 2>&1 && echo $(FILL_FLAG))
      """;

  private static final String RULES =
      """

      .PHONY: all test clean
      all: $(PROGRAMS)

      test: all
      \t@test -n "$(PROGRAMS)" || { NO_SUITES; }
      \t@failed=; for program in $(PROGRAMS); do \\
      \t    echo "== $$program"; ./$$program || failed="$$failed $$program"; \\
      \tdone; \\
      \tif [ -n "$$failed" ]; then echo "FAILED:$$failed"; exit 1; fi; echo "all suites pass"

      clean:
      \trm -rf obj $(PROGRAMS)

      obj:
      \tmkdir -p obj

      -include $(wildcard obj/*.d)
      """;

  private static String accesses(boolean cpp) {
    return """
    # Redirects accesses, for tests that list volatile reads or check the order of writes.
    ifneq ($(findstring clang,$(shell $(%3$s) --version)),)
    %4$s =%1$s
        else
        %4$s =%2$s
    endif
    """
        .formatted(
            words(AccessHooks.FOR_CLANG),
            words(AccessHooks.FOR_GCC),
            cpp ? "CXX" : "CC",
            cpp ? "CXX_ACCESSES" : "ACCESSES");
  }

  private Makefile() {}

  static String flags(List<String> flags, boolean clang, boolean cpp) {
    return clang || !AccessHooks.areIn(flags)
        ? words(AccessHooks.forCompiler("clang", flags))
        : words(AccessHooks.common(flags)) + (cpp ? " $(CXX_ACCESSES)" : " $(ACCESSES)");
  }

  /** The rule that checks the copies; empty text if the suites have none. */
  static String copiesRule(List<SuiteBuild> suites) {
    String checksums =
        suites.stream()
            .flatMap(suite -> suite.checksums().stream())
            .collect(Collectors.joining(" "));
    if (checksums.isEmpty()) {
      return "";
    }
    return """

    # A suite that compiles copies must not pass after their originals have changed.
    .PHONY: copies
    test: copies
    copies:
    \t@for sums in %s; do sha256sum --check --quiet $$sums || \\
    \t    { echo "copies are out of date: run farkas generate again"; exit 1; }; done
    """
        .formatted(checksums);
  }

  /** The text; {@code needed} is false if existing tests leave nothing for a suite to cover. */
  public static String of(List<SuiteBuild> suites, boolean needed) {
    String none =
        needed
            ? "echo \"there are no suites: see the errors of farkas generate\"; exit 1"
            : "echo \"no suite is needed besides the existing tests\"";
    Optional<String> unity =
        suites.stream()
            .filter(SuiteBuild::needsUnity)
            .map(SuiteBuild::unity)
            .max(Comparator.naturalOrder());
    String unityLines =
        unity
            .map(
                folder ->
                    "# The folder of unity.c and unity.h.\nUNITY ?= "
                        + (folder.isEmpty() ? "unity" : word(folder).replace("#", "\\#"))
                        + "\n")
            .orElse("");
    boolean boards = suites.stream().anyMatch(BoardMakefile::runsOnBoards);
    StringBuilder out = new StringBuilder(HEAD);
    out.append(compiler(suites, false)).append(compiler(suites, true));
    suites.stream()
        .flatMap(suite -> suite.parts().stream().filter(it -> AccessHooks.areIn(suite.flagsOf(it))))
        .map(SuiteBuild.Part::cpp)
        .distinct()
        .sorted()
        .forEach(cpp -> out.append(accesses(cpp)));
    out.append(boards ? BoardMakefile.SWITCH : "").append(unityLines);
    out.append(suites.stream().anyMatch(Makefile::isOfCpp) ? FILL : "").append("PROGRAMS =");
    suites.forEach(suite -> out.append(' ').append(suite.program()));
    out.append('\n').append(RULES.replace("NO_SUITES", none));
    out.append(copiesRule(suites));
    suites.forEach(suite -> rules(suite, out));
    return out.append(confinementRules(suites)).append(boards ? "endif\n" : "").toString();
  }

  /** Suites for the same compiler and processor share the object. */
  private static String confinementRules(List<SuiteBuild> suites) {
    Map<String, List<String>> programsByCompiler =
        suites.stream()
            .collect(
                Collectors.groupingBy(
                    Makefile::compilerOfConfinement,
                    LinkedHashMap::new,
                    Collectors.mapping(SuiteBuild::program, Collectors.toList())));
    StringBuilder out =
        new StringBuilder(
            "\n# Each suite moves to a new temporary folder, and can write only there.\n");
    int number = 0;
    for (Map.Entry<String, List<String>> each : programsByCompiler.entrySet()) {
      number++;
      out.append(
          "%1$s: obj/confine-%2$d.o\nobj/confine-%2$d.o: %3$s Makefile | obj\n\t%4$s\n"
              .formatted(
                  programsByCompiler.size() == 1
                      ? "$(PROGRAMS)"
                      : String.join(" ", each.getValue()),
                  number,
                  Confinement.SOURCE,
                  each.getKey() + " -x c -c $< -o $@"));
    }
    return suites.isEmpty() ? "" : out.toString();
  }

  private static String compilerOf(SuiteBuild suite, boolean cpp) {
    if (cpp) {
      return (suite.needsClang() ? "$(CLANG) --driver-mode=g++" : "$(CXX)")
          + " $(CFLAGS) $(CXXFLAGS)";
    }
    return suite.needsClang() ? "$(CLANG) $(CFLAGS)" : "$(CC) $(CFLAGS)";
  }

  /** Of the user's flags it takes only those that choose the machine, and so has no coverage. */
  private static String compilerOfConfinement(SuiteBuild suite) {
    return (suite.needsClang() ? "$(CLANG)" : suite.cpp() ? "$(CXX)" : "$(CC)")
        + " $(filter -m32 -m64 -mabi=% -mfloat-abi=% --target=% --sysroot=%,$(CFLAGS) $(CXXFLAGS))"
        + " -fPIC"
        + words(suite.widthFlags());
  }

  /** Chooses the build's compiler unless the user names one. Make's own default for C++ is g++. */
  private static String compiler(List<SuiteBuild> suites, boolean cpp) {
    List<String> names = new ArrayList<>();
    suites.stream()
        .flatMap(each -> each.compilerFor(cpp).stream())
        .findFirst()
        .ifPresent(names::add);
    if (cpp && suites.stream().anyMatch(SuiteBuild::cpp)) {
      names.add("c++");
    }
    String found =
        names.stream()
            .filter(name -> name.matches("[\\w./+-]+"))
            .map("$(shell command -v %s),"::formatted)
            .collect(Collectors.joining());
    return found.isEmpty()
        ? ""
        : "ifeq ($(origin %1$s),default)\n%1$s := $(or %2$s$(%1$s))\nendif\n"
            .formatted(cpp ? "CXX" : "CC", found);
  }

  /** The files that it needs for boards, with their paths in the tests folder. */
  public static Map<String, String> boardFiles(List<SuiteBuild> suites) {
    return suites.stream().anyMatch(BoardMakefile::runsOnBoards)
        ? BoardMakefile.files(suites)
        : Map.of();
  }

  /** The suite of a C file may have a part in C++ for its framework. */
  private static boolean isOfCpp(SuiteBuild suite) {
    return suite.parts().stream().allMatch(SuiteBuild.Part::cpp);
  }

  private static void rules(SuiteBuild suite, StringBuilder out) {
    String headers = suite.needsUnity() ? " -I$(UNITY)" : pkgConfig(suite, "--cflags");
    List<String> objects = new ArrayList<>();
    for (SuiteBuild.Part part : suite.parts()) {
      String object =
          "obj/" + suite.program() + (objects.isEmpty() ? "" : "-" + objects.size()) + ".o";
      objects.add(object);
      out.append(
          "\n%s: Makefile | obj\n\t%s%s%s%s -MMD -MP -c %s -o $@\n"
              .formatted(
                  object,
                  compilerOf(suite, part.cpp()) + (isOfCpp(suite) ? " $(FILL)" : ""),
                  flags(suite.flagsOf(part), suite.needsClang(), part.cpp()),
                  headers,
                  // The last -O counts, so the user's comes after the suite's -O0.
                  " $(filter -O%," + (part.cpp() ? "$(CFLAGS) $(CXXFLAGS))" : "$(CFLAGS))"),
                  word(part.source())));
    }
    String framework =
        suite.needsUnity() ? " -I$(UNITY) $(UNITY)/unity.c" : pkgConfig(suite, "--libs");
    out.append(
        "%s: %s\n\t%s%s $(LDFLAGS) -o $@ $^%s%s\n"
            .formatted(
                suite.program(),
                String.join(" ", objects),
                compilerOf(suite, suite.cpp()),
                words(suite.widthFlags()),
                framework,
                words(suite.libraries())));
  }

  private static String pkgConfig(SuiteBuild suite, String what) {
    return suite.pkgConfig().isEmpty()
        ? ""
        : " $$(pkg-config %s %s)".formatted(what, suite.pkgConfig());
  }

  static String words(List<String> words) {
    return words.stream().map(each -> " " + word(each)).collect(Collectors.joining());
  }

  /** One word for the shell, within a recipe. */
  static String word(String text) {
    return Shell.word(text.replace('\n', ' ')).replace("$", "$$");
  }
}
