package org.farkas.frontend.clang.cpp.declared;

import static org.bytedeco.llvm.global.clang.CXCursor_TypedefDecl;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.farkas.base.DiagnosticException;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.TranslationUnit;
import org.farkas.source.cpp.CppOptions;
import org.jspecify.annotations.NullMarked;

/** The values of {@code --instantiate} for one file, as type names at the end of its text. */
@NullMarked
public record RequestedInstances(List<String> values, String preprocessed) {
  private static final String NAME = "__farkas_instance_";
  private static final Pattern QUALIFIED_NAME = Pattern.compile("\\b[A-Za-z_]\\w*(?:::\\w+)*");

  /** Names that the user's text need not mention. */
  private static final Pattern STANDARD =
      Pattern.compile(
          "std::.*|\\w+_t|bool|char|short|int|long|float|double|void|(un)?signed|const|volatile"
              + "|true|false|nullptr");

  /** What follows the preprocessed text: a line for each value, empty if it does not apply. */
  public String text() {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < values.size(); i++) {
      text.append(i == 0 ? "\n# 1 \"farkas-instantiate\"\n" : "\n");
      if (applies(values.get(i))) {
        // The trait takes any type, and instantiates a class.
        text.append(
            "typedef __typeof__(%1$s) %2$s; static_assert(__is_empty(%2$s) || true, \"\");"
                .formatted(values.get(i), NAME + i));
      }
    }
    return text.toString();
  }

  /** Whether the file has the template and its arguments. */
  private boolean applies(String value) {
    return QUALIFIED_NAME
        .matcher(value)
        .results()
        .allMatch(
            each -> {
              List<String> parts = List.of(each.group().split("::", -1));
              boolean own = each.start() == 0 || mentions("namespace\\s+" + parts.getFirst());
              return STANDARD.matcher(each.group()).matches()
                  || parts.stream().limit(own ? parts.size() : 1).allMatch(this::mentions);
            });
  }

  private boolean mentions(String words) {
    return Pattern.compile("\\b" + words + "\\b").matcher(preprocessed).find();
  }

  /**
   * Checks the values in a unit whose own text compiles.
   *
   * @throws DiagnosticException for the first value that does not compile
   */
  public void requireNoErrors(TranslationUnit unit) {
    unit.firstError()
        .filter(error -> error.line() > 0 && error.line() <= values.size())
        .filter(error -> applies(values.get(error.line() - 1)))
        .ifPresent(
            error -> {
              throw DiagnosticException.user(
                  "bad-option",
                  "--instantiate '%s' does not compile: %s"
                      .formatted(
                          values.get(error.line() - 1),
                          error.text().replaceFirst(".*?error: ", "")),
                  "correct it, or give it only for the files where it is valid");
            });
  }

  /** By value, the type names that a parsed text has. */
  static Map<String, AstNode> in(TranslationUnit unit, CppOptions options) {
    Map<String, AstNode> found = new LinkedHashMap<>();
    for (AstNode each : options.instantiate().isEmpty() ? List.<AstNode>of() : unit.topLevel()) {
      if (each.kind() == CXCursor_TypedefDecl && each.spelling().startsWith(NAME)) {
        int index = Integer.parseInt(each.spelling().substring(NAME.length()));
        found.put(options.instantiate().get(index), each);
      }
    }
    return found;
  }
}
