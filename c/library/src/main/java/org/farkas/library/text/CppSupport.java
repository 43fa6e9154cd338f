package org.farkas.library.text;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.Resources;
import org.farkas.frontend.clang.api.CppInterface;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/** The definitions that the tests of a C++ library share with its search. */
@NullMarked
public final class CppSupport {
  /** What the public headers and the supporting code may rely on. */
  public static final String STANDARD_HEADERS =
      Stream.of(
              "cmath",
              "cstdint",
              "cstdio",
              "cstdlib",
              "cstring",
              "initializer_list",
              "iterator",
              "new",
              "sstream",
              "stdexcept",
              "string",
              "type_traits",
              "typeinfo",
              "utility",
              "vector")
          .map("#include <%s>\n"::formatted)
          .collect(Collectors.joining());

  private record Part(String file, List<String> names) {}

  private static final List<Part> PARTS =
      List.of(
          new Part("type", List.of("farkas_type", "farkas_const")),
          new Part("text", List.of("farkas_text")),
          new Part("elements", List.of("farkas_elements")),
          new Part("streams", List.of("farkas_open_memory")),
          new Part("printed", List.of("farkas_printed")),
          new Part("log", List.of("farkas_record", "farkas_calls")),
          new Part("calls", List.of("farkas_record")));

  private CppSupport() {}

  static String part(String name) {
    return Resources.text(CppSupport.class, name + ".cpp") + "\n";
  }

  /** The fakes, helpers and files that some words name. */
  static String forSuite(CppInterface cpp, Set<String> words, String project) {
    String files = FolderText.of(words, project);
    return forCalls(cpp, words)
        + (words.contains("farkas_tolerates") ? partOfC("tolerated") : "")
        + (files.isEmpty() ? "" : "#include <cerrno>\n\n" + files)
        + (words.contains("farkas_program") ? program() : "");
  }

  private static String partOfC(String name) {
    return SupportText.part(name, true).replace("extern void", "extern \"C\" void");
  }

  /** A program runs as in C, but starts with a function that prepares its streams. */
  private static String program() {
    return part("program")
        + partOfC("program")
            .replaceFirst("extern int farkas_other_main.*\\R", "")
            .replace("farkas_other_main", "farkas_start_main");
  }

  /** The fakes and helpers that some words name. */
  private static String forCalls(CppInterface cpp, Set<String> words) {
    String fakes =
        cpp.classes().entrySet().stream()
            .filter(it -> words.contains(it.getKey()) && !it.getValue().definition().isEmpty())
            .map(it -> it.getValue().definition() + "\n")
            .collect(Collectors.joining());
    Predicate<String> isUsed =
        name -> words.contains(name) || (name.equals("farkas_record") && !fakes.isEmpty());
    boolean sharesLog =
        cpp.classes().entrySet().stream()
            .anyMatch(it -> words.contains(it.getKey()) && cpp.isStandIn(it.getValue()));
    return PARTS.stream()
            .filter(it -> it.names.stream().anyMatch(isUsed))
            .map(it -> part(it.file).replace("LINKAGE ", sharesLog ? "" : "static "))
            .collect(Collectors.joining())
        + SupportText.part(
            "items", words.contains("farkas_item") || words.contains("farkas_item_number"))
        + fakes;
  }

  /**
   * The definitions for some rows.
   *
   * @param project see {@link FolderText#of}
   * @param start the statements before each row
   * @param comparison the statement with which a row compares its text
   */
  static String forRows(
      CppInterface cpp, RowSheet sheet, String project, String start, String comparison) {
    Set<String> words = sheet.words();
    String rare = RowHelpers.withoutInline(RowHelpers.rare(words));
    words.add("farkas_calls");
    String check =
        RowHelpers.part("check.cpp").replace("RESETS", start).replace("COMPARISON", comparison);
    return RowHelpers.withoutInline(RowHelpers.common(true))
        + forSuite(cpp, words, project)
        + check
        + rare
        + sheet.support();
  }

  /** A type as it can stand before a name, a star or a parenthesis. */
  static String declarable(String type) {
    return type.matches("[^<]*\\(.*") ? "farkas_type<" + type + ">" : type;
  }

  /** The text of an installed file that starts with some includes. */
  public static InstalledText installed(CppInterface cpp, String includes) {
    return new InstalledText(
        Language.CPP,
        includes,
        words -> forCalls(cpp, words),
        Set.of(),
        List.of("farkas_calls();"));
  }
}
