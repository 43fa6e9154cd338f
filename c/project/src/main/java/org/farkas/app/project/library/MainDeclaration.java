package org.farkas.app.project.library;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.base.text.CLexer;
import org.farkas.library.engine.Externals;
import org.jspecify.annotations.NullMarked;

/**
 * Declares the {@code main} of a C++ file with another symbol. A macro would also rename methods,
 * and the function would no longer return zero at its end.
 */
@NullMarked
final class MainDeclaration {
  private MainDeclaration() {}

  /** Takes the preprocessed text of the file. Empty if it has no such function at file scope. */
  static Optional<String> of(String text) {
    List<String> tokens =
        CLexer.tokens(text).stream()
            .filter(it -> it.directive() < 0)
            .map(CLexer.Token::text)
            .toList();
    int depth = 0;
    for (int i = 1; i + 1 < tokens.size(); i++) {
      depth += nesting(tokens.get(i - 1));
      if (depth == 0
          && tokens.get(i).equals("main")
          && tokens.get(i + 1).equals("(")
          && !tokens.get(i - 1).matches("[:.>=]")) {
        return Optional.of(declaration(tokens.subList(i + 2, tokens.size())));
      }
    }
    return Optional.empty();
  }

  private static int nesting(String token) {
    return switch (token) {
      case "{", "(" -> 1;
      case "}", ")" -> -1;
      default -> 0;
    };
  }

  /** The tokens start after the opening parenthesis. */
  private static String declaration(List<String> tokens) {
    List<List<String>> parameters = new ArrayList<>();
    int start = 0;
    for (int i = 0, depth = 0; depth >= 0 && i < tokens.size(); i++) {
      depth += nesting(tokens.get(i));
      if (depth < 0 || (depth == 0 && tokens.get(i).equals(","))) {
        parameters.add(tokens.subList(start, i));
        start = i + 1;
      }
    }
    parameters.removeIf(it -> it.isEmpty() || it.equals(List.of("void")));
    return "int main(%s)%s __asm__(\"%s\");\n"
        .formatted(
            IntStream.range(0, parameters.size())
                .mapToObj(i -> i == 0 ? "int" : typeOfWords(parameters.get(i)))
                .collect(Collectors.joining(", ")),
            start < tokens.size() && tokens.get(start).equals("noexcept") ? " noexcept" : "",
            Externals.MAIN);
  }

  /** The declaration precedes all headers, so it cannot use the file's own names for the type. */
  private static String typeOfWords(List<String> parameter) {
    int stars = 0;
    String character = "char";
    String pointer = "*";
    for (String each : parameter) {
      if (each.equals("*")) {
        stars++;
      } else if (each.equals("const") && stars == 0) {
        character = "const char";
      } else if (each.equals("const") && stars == 1) {
        pointer = "*const ";
      }
    }
    return character + " " + pointer + "*";
  }
}
