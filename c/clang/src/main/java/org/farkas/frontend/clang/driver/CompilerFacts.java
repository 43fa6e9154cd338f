package org.farkas.frontend.clang.driver;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.base.ProjectFiles;
import org.jspecify.annotations.NullMarked;

/**
 * What a compiler says about itself for one language.
 *
 * @param macros the predefined ones without parameters, by name
 * @param headerFolders where it looks for system headers, in its order and without links
 */
@NullMarked
record CompilerFacts(Map<String, String> macros, List<Path> headerFolders) {
  private static final Pattern DEFINITION = Pattern.compile("(?m)^#define (\\w+) (.*)$");

  /** By the value of its version macro, each standard that is not Farkas's own default. */
  private static final Map<String, String> C_STANDARDS =
      Map.of("", "gnu89", "199901L", "gnu99", "201112L", "gnu11", "202311L", "gnu23");

  private static final Map<String, String> CPP_STANDARDS =
      Map.of(
          "199711L", "gnu++98",
          "201103L", "gnu++11",
          "201402L", "gnu++14",
          "202002L", "gnu++20",
          "202302L", "gnu++23");

  /** Reads the output of {@code -E -dM -v}. */
  static CompilerFacts of(String output) {
    Map<String, String> macros = new TreeMap<>();
    DEFINITION
        .matcher(output)
        .results()
        .forEach(each -> macros.put(each.group(1), each.group(2).strip()));
    List<Path> folders =
        output
            .lines()
            .dropWhile(line -> !line.startsWith("#include <...>"))
            .skip(1)
            .takeWhile(line -> line.startsWith(" "))
            .map(line -> ProjectFiles.real(Path.of(line.strip())))
            .toList();
    return new CompilerFacts(macros, folders);
  }

  boolean isGcc() {
    return macros.containsKey("__GNUC__") && !macros.containsKey("__clang__");
  }

  /** The flag for its default standard; empty if Farkas has the same default. */
  Optional<String> standardFlag() {
    String standard =
        macros.containsKey("__cplusplus")
            ? CPP_STANDARDS.get(macros.get("__cplusplus"))
            : C_STANDARDS.get(macros.getOrDefault("__STDC_VERSION__", ""));
    return standard == null || !macros.containsKey("__GNUC__")
        ? Optional.empty()
        : Optional.of("-std=" + standard);
  }

  /** The folders of the C and C++ libraries. */
  List<Path> libraryFolders() {
    return headerFolders.stream().filter(folder -> !isInternal(folder)).toList();
  }

  /** Whether a folder has the compiler's own headers, which no other compiler can read. */
  static boolean isInternal(Path folder) {
    return folder.endsWith("include-fixed")
        || Stream.of("stddef.h", "stdarg.h").map(folder::resolve).allMatch(Files::exists);
  }
}
