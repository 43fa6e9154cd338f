package org.farkas.frontend.clang.probes;

import static org.bytedeco.llvm.global.clang.CXCursor_DeclRefExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_FunctionDecl;
import static org.bytedeco.llvm.global.clang.CXLinkage_Internal;
import static org.bytedeco.llvm.global.clang.clang_getCursorLinkage;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.farkas.base.SourceSpan;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.OriginalText;
import org.farkas.frontend.clang.ast.Syntax;
import org.jspecify.annotations.NullMarked;

/**
 * Copies of functions without marks. A postcondition runs these, so that a function that it shares
 * with the unit gets no coverage from it.
 */
@NullMarked
final class UnmarkedCopies {
  private final String text;
  private final Map<String, Definition> definitions = new HashMap<>();

  /** A function's text, with the names of functions in it by their offsets. */
  private record Definition(
      Stretch stretch, SourceSpan where, boolean internal, SortedMap<Integer, String> names) {}

  UnmarkedCopies(String text) {
    this.text = text;
  }

  static String nameOf(String function) {
    return "__farkas_unmarked_" + function;
  }

  void add(AstNode function) {
    SortedMap<Integer, String> names = new TreeMap<>();
    Syntax.forEach(
        function,
        node -> {
          if (node.kind() == CXCursor_DeclRefExpr
              && node.referenced().kind() == CXCursor_FunctionDecl) {
            names.put(node.start(), node.spelling());
          }
        });
    int offset = function.unit().fileLocation(function.location()).offset();
    names.put(offset, function.spelling());
    SourceSpan named = OriginalText.presumed(function.location());
    int lines =
        (int) text.substring(function.start(), offset).chars().filter(c -> c == '\n').count();
    definitions.put(
        function.spelling(),
        new Definition(
            Stretch.of(function),
            new SourceSpan(named.file(), Math.max(1, named.line() - lines), 0),
            clang_getCursorLinkage(function.cursor()) == CXLinkage_Internal,
            names));
  }

  /** The copies of a function and of all that it names. */
  String of(String function) {
    Map<String, Definition> copied = new LinkedHashMap<>();
    collect(function, copied);
    StringBuilder out = new StringBuilder("\n");
    copied.forEach(
        (name, each) ->
            out.append(
                "%s__typeof__(%s) %s;\n"
                    .formatted(each.internal() ? "static " : "", name, nameOf(name))));
    for (Definition each : copied.values()) {
      String file = each.where().file().replace("\\", "\\\\").replace("\"", "\\\"");
      out.append(
          "# %d \"%s\"\n"
              .formatted(
                  each.where().line(),
                  new String(file.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1)));
      int at = each.stretch().start();
      for (Map.Entry<Integer, String> name : each.names().entrySet()) {
        if (copied.containsKey(name.getValue())) {
          out.append(text, at, name.getKey()).append(nameOf(""));
          at = name.getKey();
        }
      }
      out.append(text, at, each.stretch().end()).append('\n');
    }
    return out.toString();
  }

  private void collect(String function, Map<String, Definition> copied) {
    Definition definition = definitions.get(function);
    if (definition != null && copied.putIfAbsent(function, definition) == null) {
      definition.names().values().forEach(each -> collect(each, copied));
    }
  }
}
