package org.farkas.app.project.build;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.emit.confine.Confinement;
import org.farkas.emit.request.AccessHooks;
import org.farkas.frontend.clang.driver.FlagPaths;
import org.farkas.replay.trial.SuiteBuild;
import org.jspecify.annotations.NullMarked;

/** The CMakeLists.txt of a project's suites, for CTest. */
@NullMarked
public final class CMakeLists {
  public static final String FILE_NAME = "CMakeLists.txt";

  /** Stands for the tests folder until the words are escaped. */
  private static final String HERE = "/FARKAS_TESTS_FOLDER";

  private static final String HEAD =
      """
      # The suites in this folder as CTest tests. Written by Farkas.
      #   cmake -S . -B build && cmake --build build && ctest --test-dir build
      # A project can also take them with add_subdirectory().
      cmake_minimum_required(VERSION 3.13)
      """;

  private CMakeLists() {}

  public static String of(List<SuiteBuild> suites) {
    StringBuilder out = new StringBuilder(programs(suites));
    if (!suites.isEmpty()) {
      out.append("\n# Each suite moves to a new temporary folder, and can write only there.\n");
    }
    for (SuiteBuild suite : suites) {
      String name = "farkas_" + suite.program();
      String lines = "target_sources(%s PRIVATE %s)\n".formatted(name, Confinement.SOURCE);
      if (!suite.widthFlags().isEmpty()) {
        lines +=
            "target_compile_options(%s PRIVATE %s)\n".formatted(name, options(suite.widthFlags()));
      }
      out.append(suite.needsClang() ? "if(TARGET %s)\n%sendif()\n".formatted(name, lines) : lines);
    }
    return out.toString();
  }

  private static String programs(List<SuiteBuild> suites) {
    StringBuilder out = new StringBuilder(HEAD);
    out.append(
        "project(farkas_tests %s)\nenable_testing()\n"
            .formatted(suites.stream().anyMatch(SuiteBuild::cpp) ? "C CXX" : "C"));
    suites.stream()
        .map(SuiteBuild::pkgConfig)
        .filter(name -> !name.isEmpty())
        .distinct()
        .forEach(
            name ->
                out.append(
                    "find_package(PkgConfig REQUIRED)\npkg_check_modules(%1$s REQUIRED IMPORTED_TARGET %1$s)\n"
                        .formatted(name)));
    suites.stream()
        .filter(SuiteBuild::needsUnity)
        .map(SuiteBuild::unity)
        .max(Comparator.naturalOrder())
        .ifPresent(
            folder ->
                out.append(
                    "set(UNITY %s CACHE PATH \"The folder of unity.c and unity.h\")\n"
                        .formatted(
                            quoted(
                                Path.of(HERE)
                                    .resolve(folder.isEmpty() ? "unity" : folder)
                                    .toString()))));
    suites.forEach(suite -> suite(suite, out));
    return out.toString();
  }

  /**
   * Each file is a library of its own, because two suites may compile one file with other flags.
   */
  private static void suite(SuiteBuild suite, StringBuilder out) {
    String name = "farkas_" + suite.program();
    String framework = suite.pkgConfig().isEmpty() ? "" : " PkgConfig::" + suite.pkgConfig();
    out.append(
        suite.needsClang()
            ? "\nif(CMAKE_C_COMPILER_ID MATCHES Clang) # gcc does not take the source\n"
            : "\n");
    StringBuilder objects = new StringBuilder();
    for (int i = 0; i < suite.parts().size(); i++) {
      SuiteBuild.Part part = suite.parts().get(i);
      String library = name + "." + i;
      objects.append(" $<TARGET_OBJECTS:").append(library).append('>');
      out.append("add_library(%s OBJECT %s)\n".formatted(library, quoted(part.source())));
      out.append(
          "target_compile_options(%s PRIVATE %s)\n"
              .formatted(library, options(AccessHooks.common(suite.flagsOf(part)))));
      if (AccessHooks.areIn(suite.flagsOf(part))) {
        out.append(
            """
            if(CMAKE_%4$s_COMPILER_ID MATCHES Clang) # redirects volatile accesses
            target_compile_options(%1$s PRIVATE %2$s)
            else()
            target_compile_options(%1$s PRIVATE %3$s)
            endif()
            """
                .formatted(
                    library,
                    options(AccessHooks.FOR_CLANG),
                    options(AccessHooks.FOR_GCC),
                    part.cpp() ? "CXX" : "C"));
      }
      if (suite.needsUnity()) {
        out.append("target_include_directories(%s PRIVATE \"${UNITY}\")\n".formatted(library));
      } else if (!framework.isEmpty()) {
        out.append("target_link_libraries(%s PRIVATE%s)\n".formatted(library, framework));
      }
    }
    out.append(
        "add_executable(%s%s%s)\n"
            .formatted(name, objects, suite.needsUnity() ? " \"${UNITY}/unity.c\"" : ""));
    List<String> linked =
        Stream.concat(suite.widthFlags().stream(), suite.libraries().stream()).toList();
    out.append(
        "target_link_libraries(%s PRIVATE%s %s)\n"
            .formatted(name, framework, String.join(" ", linked)));
    out.append("add_test(NAME %s COMMAND %s)\n".formatted(suite.program(), name));
    suite
        .checksums()
        .ifPresent(
            file ->
                out.append(
                    "add_test(NAME %s_copies COMMAND sha256sum --check %s WORKING_DIRECTORY %s)\n"
                        .formatted(suite.program(), file, quoted(HERE))));
    out.append(suite.needsClang() ? "endif()\n" : "");
  }

  /** One group, so that CMake neither merges nor reorders the flags. */
  private static String options(List<String> flags) {
    return quoted(
        FlagPaths.beneath(flags, Path.of(HERE)).stream()
            .map(
                flag ->
                    flag.matches("[\\w=.,+-]+")
                        ? flag
                        : '"' + flag.replace("\\", "\\\\").replace("\"", "\\\"") + '"')
            .collect(Collectors.joining(" ", "SHELL:", "")));
  }

  private static String quoted(String text) {
    String escaped =
        text.replace("\\", "\\\\")
            .replace("\"", "\\\"")
            .replace("$", "\\$")
            .replace(";", "$<SEMICOLON>");
    return '"' + escaped.replace(HERE, "${CMAKE_CURRENT_SOURCE_DIR}") + '"';
  }
}
