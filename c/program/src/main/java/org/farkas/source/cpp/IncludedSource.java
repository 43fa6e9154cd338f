package org.farkas.source.cpp;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.jspecify.annotations.NullMarked;

/**
 * A source file that is compiled in one translation unit with the tested file, after it. Its
 * functions run for real and have no targets.
 *
 * @param path from the folder of the tested file
 * @param renamed its local names that an earlier file declares too
 * @param undefined the macros of earlier files that it must not see
 */
@NullMarked
public record IncludedSource(String path, List<String> renamed, List<String> undefined) {
  private static final Pattern PATH = Pattern.compile("[^\"\\\\\\p{Cntrl}]+");

  /** The parts are compiled, also when they come from results that someone else wrote. */
  public IncludedSource {
    renamed = List.copyOf(renamed);
    undefined = List.copyOf(undefined);
    if (!canInclude(path)
        || !Stream.concat(renamed.stream(), undefined.stream())
            .allMatch(it -> it.matches("\\w+"))) {
      throw DiagnosticException.user(
          "bad-option",
          "the stored results name an invalid file to include",
          "generate them again");
    }
  }

  /** Whether a directive can name a file. */
  public static boolean canInclude(String path) {
    return PATH.matcher(path).matches();
  }

  static IncludedSource stored(String line) {
    List<String> parts = List.of((line + "\t\t").split("\t", -1));
    return new IncludedSource(parts.getFirst(), words(parts.get(1)), words(parts.get(2)));
  }

  private static List<String> words(String text) {
    return text.isEmpty() ? List.of() : List.of(text.split(" ", -1));
  }

  String line() {
    return String.join("\t", path, String.join(" ", renamed), String.join(" ", undefined))
        .stripTrailing();
  }

  public Path beside(Path tested) {
    return tested.resolveSibling(path).normalize();
  }

  /** The directives that include a tested file, and then the others. */
  public static String directives(String tested, List<IncludedSource> others) {
    StringBuilder out = new StringBuilder(include(tested));
    for (IncludedSource each : others) {
      each.undefined.forEach(name -> out.append("#undef %s\n".formatted(name)));
      each.renamed.forEach(
          name ->
              out.append(
                  "#define %1$s farkas_%2$d_%1$s\n".formatted(name, others.indexOf(each) + 1)));
      out.append(include(each.beside(Path.of(tested)).toString()));
      each.renamed.forEach(name -> out.append("#undef %s\n".formatted(name)));
    }
    return out.toString();
  }

  private static String include(String file) {
    return "#include \"%s\"\n".formatted(file);
  }
}
