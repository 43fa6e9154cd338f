package org.farkas.library.api;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import org.farkas.base.text.CLexer;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.jspecify.annotations.NullMarked;

/** The function-like macros and inline functions in the text of a library's headers. */
@NullMarked
public final class HeaderCode {
  /** A macro may call another that is defined later. */
  private static final int TYPING_ROUNDS = 3;

  private record Macro(List<String> parameters, List<String> body) {}

  private final SequencedMap<String, Macro> macros = new LinkedHashMap<>();

  /** The tokens of each macro and inline function. */
  private final Map<String, List<String>> bodies = new HashMap<>();

  /** Reads texts with one byte in each char. */
  public HeaderCode(List<String> headers) {
    for (String text : headers) {
      CLexer.directives(text).forEach(this::readMacro);
      readFunctions(
          CLexer.tokens(text).stream()
              .filter(it -> it.directive() < 0)
              .map(CLexer.Token::text)
              .toList());
    }
  }

  private void readMacro(String directive) {
    List<CLexer.Token> tokens = CLexer.tokens(directive);
    List<String> words = tokens.stream().map(CLexer.Token::text).toList();
    if (words.size() < 4 || !words.get(1).equals("define")) {
      return;
    }
    bodies.put(words.get(2), words.subList(3, words.size()));
    int end = words.indexOf(")");
    if (words.get(3).equals("(") && tokens.get(2).end() == tokens.get(3).start() && end > 3) {
      macros.put(
          words.get(2),
          new Macro(
              words.subList(4, end).stream().filter(it -> !it.equals(",")).toList(),
              words.subList(end + 1, words.size())));
    }
  }

  private void readFunctions(List<String> words) {
    for (int at = 1; at < words.size(); at++) {
      int end = words.get(at).equals("(") ? closing(words, at) : at;
      if (end > at && end + 1 < words.size() && words.get(end + 1).equals("{")) {
        int last = closing(words, end + 1);
        bodies.putIfAbsent(words.get(at - 1), words.subList(end + 1, last));
        at = last;
      }
    }
  }

  /** The index of the bracket that closes one, or the number of words. */
  static int closing(List<String> words, int open) {
    int depth = 0;
    for (int at = open; at < words.size(); at++) {
      depth += nesting(words.get(at));
      if (depth == 0) {
        return at;
      }
    }
    return words.size();
  }

  private static int nesting(String word) {
    return switch (word) {
      case "(", "[", "{" -> 1;
      case ")", "]", "}" -> -1;
      default -> 0;
    };
  }

  /** Splits words at the commas outside brackets. */
  static List<List<String>> parts(List<String> words) {
    List<List<String>> parts = new ArrayList<>();
    int depth = 0;
    int start = 0;
    for (int at = 0; at <= words.size(); at++) {
      if (at == words.size() ? at > start : depth == 0 && words.get(at).equals(",")) {
        parts.add(words.subList(start, at));
        start = at + 1;
      } else if (at < words.size()) {
        depth += nesting(words.get(at));
      }
    }
    return parts;
  }

  /** The words in a definition, and in the definitions that it uses. */
  public Set<String> wordsOf(String name) {
    Set<String> all = new TreeSet<>();
    addWords(name, all);
    return all;
  }

  private void addWords(String name, Set<String> all) {
    for (String word : bodies.getOrDefault(name, List.of())) {
      if (all.add(word)) {
        addWords(word, all);
      }
    }
  }

  /**
   * The parameters of the macros that pass each of theirs to some function. A parameter has the
   * type of the one that it is passed to.
   */
  public SequencedMap<String, List<FunctionInfo.Parameter>> typedMacros(
      List<FunctionInfo> functions) {
    Map<String, List<CType>> callees = new HashMap<>();
    functions.forEach(it -> callees.put(it.spelling(), it.type().parameters()));
    SequencedMap<String, List<FunctionInfo.Parameter>> typed = new LinkedHashMap<>();
    for (int round = 0; round < TYPING_ROUNDS; round++) {
      macros.forEach(
          (name, macro) -> {
            List<FunctionInfo.Parameter> parameters =
                macro.parameters.stream()
                    .flatMap(
                        it ->
                            typeOf(it, macro.body, callees)
                                .map(type -> new FunctionInfo.Parameter(it, type))
                                .stream())
                    .toList();
            if (parameters.size() == macro.parameters.size() && !callees.containsKey(name)) {
              typed.put(name, parameters);
              callees.put(
                  name, parameters.stream().map(FunctionInfo.Parameter::declaredType).toList());
            }
          });
    }
    return typed;
  }

  private static Optional<CType> typeOf(
      String parameter, List<String> body, Map<String, List<CType>> callees) {
    for (int at = 0; at + 1 < body.size(); at++) {
      List<CType> types = callees.getOrDefault(body.get(at), List.of());
      if (types.isEmpty() || !body.get(at + 1).equals("(")) {
        continue;
      }
      List<List<String>> arguments = parts(body.subList(at + 2, closing(body, at + 1)));
      for (int k = 0; k < Math.min(types.size(), arguments.size()); k++) {
        if (isOnly(parameter, arguments.get(k))) {
          return Optional.of(types.get(k));
        }
      }
    }
    return Optional.empty();
  }

  /** Whether an expression is a name, perhaps in parentheses or with a cast. */
  private static boolean isOnly(String name, List<String> words) {
    if (words.size() < 2 || !words.getFirst().equals("(")) {
      return words.equals(List.of(name));
    }
    int end = closing(words, 0);
    return end >= words.size() - 1
        ? isOnly(name, words.subList(1, end))
        : isOnly(name, words.subList(end + 1, words.size()));
  }
}
