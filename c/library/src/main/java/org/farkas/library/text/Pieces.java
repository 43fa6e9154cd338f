package org.farkas.library.text;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.library.api.LibraryApi;
import org.jspecify.annotations.NullMarked;

/** The functions and macros that rows share. Each has a name that nothing else in its file has. */
@NullMarked
final class Pieces {
  private final LibraryApi api;

  /** By the stem of a name, how many of its forms belong to other code in the file. */
  private final Map<String, Integer> skipped;

  private final Map<Object, String> names = new HashMap<>();
  private final Map<String, String> stems = new HashMap<>();
  final List<RowSheet.Piece> all = new ArrayList<>();

  Pieces(LibraryApi api, Map<String, Integer> skipped) {
    this.api = api;
    this.skipped = skipped;
  }

  /** Returns the name of the piece with a key, and writes it first if it is new. */
  String named(Object key, String stem, Function<String, RowSheet.Piece> writer) {
    if (!names.containsKey(key)) {
      String name =
          IntStream.iterate(1 + skipped.getOrDefault(stem, 0), it -> it + 1)
              .mapToObj(it -> it == 1 ? stem : stem + it)
              .filter(
                  it ->
                      !stems.containsKey(it)
                          && !api.headers().names().contains(it)
                          && !RowHelpers.defines(it))
              .findFirst()
              .orElseThrow();
      names.put(key, name);
      stems.put(name, stem);
      all.add(writer.apply(name));
    }
    return Objects.requireNonNull(names.get(key));
  }

  String stemOf(String name) {
    return stems.getOrDefault(name, name);
  }

  /** A function, with its braces where its language usually has them. */
  RowSheet.Piece function(String name, String parameters, List<String> statements) {
    boolean isCpp = api.cpp().isPresent();
    String head =
        "static void %s(%s)".formatted(name, parameters.isEmpty() && !isCpp ? "void" : parameters);
    return new RowSheet.Piece(
        name,
        head + ";\n",
        head + (isCpp ? " {\n" : "\n{\n") + RowSheet.indented(statements) + "}\n");
  }

  static List<String> block(String head, List<String> statements) {
    if (statements.size() == 1
        && head.length() + statements.getFirst().length() < RowSheet.WIDTH - 10) {
      return List.of(head + " " + statements.getFirst());
    }
    return Stream.of(
            Stream.of(head + " {"), statements.stream().map("    "::concat), Stream.of("}"))
        .flatMap(it -> it)
        .toList();
  }
}
