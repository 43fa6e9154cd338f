package org.farkas.library.text;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.Resources;
import org.farkas.base.text.CLexer;
import org.farkas.frontend.clang.api.CppInterface;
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
              "new",
              "sstream",
              "stdexcept",
              "string",
              "type_traits",
              "utility")
          .map("#include <%s>\n"::formatted)
          .collect(Collectors.joining());

  private record Part(String file, List<String> names) {}

  private static final List<Part> PARTS =
      List.of(
          new Part("type", List.of("farkas_type", "farkas_const")),
          new Part("text", List.of("farkas_text")),
          new Part("bytes", List.of("farkas_bytes")),
          new Part("checksum", List.of("farkas_checksum")),
          new Part("streams", List.of("farkas_open_memory")),
          new Part("files", List.of("farkas_file_with")),
          new Part("printed", List.of("farkas_printed")),
          new Part("items", List.of("farkas_item")),
          new Part("log", List.of("farkas_record", "farkas_calls")),
          new Part("calls", List.of("farkas_record")));

  private CppSupport() {}

  static String part(String name) {
    return Resources.text(CppSupport.class, name + ".cpp") + "\n";
  }

  /** The fakes and helpers that some statements name. */
  public static String forTests(CppInterface cpp, String statements) {
    Set<String> words = Set.copyOf(CLexer.words(statements));
    String fakes =
        cpp.classes().entrySet().stream()
            .filter(it -> words.contains(it.getKey()) && !it.getValue().definition().isEmpty())
            .map(it -> it.getValue().definition() + "\n")
            .collect(Collectors.joining());
    Predicate<String> isUsed =
        name -> words.contains(name) || (name.equals("farkas_record") && !fakes.isEmpty());
    return PARTS.stream()
            .filter(it -> it.names.stream().anyMatch(isUsed))
            .map(it -> part(it.file))
            .collect(Collectors.joining())
        + fakes;
  }

  /** A type as it can stand before a name, a star or a parenthesis. */
  static String declarable(String type) {
    return type.matches("[^<]*\\(.*") ? "farkas_type<" + type + ">" : type;
  }
}
