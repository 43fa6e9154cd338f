package org.farkas.job.project;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Where the tokens of a file show a function definition. Lambdas and local classes are part of it.
 * An initialiser in braces counts as a function too.
 *
 * @param name the word before its parameters; empty if there is none
 * @param first the index of its first token
 * @param body that of its opening brace
 * @param last that of its closing brace
 */
@NullMarked
record FunctionText(String name, int first, int body, int last) {
  private static final Set<String> TYPES = Set.of("class", "struct", "union", "enum", "namespace");
  private static final Set<String> JAVA_TYPES = Set.of("class", "interface", "enum", "record");
  private static final Set<String> ACCESS = Set.of("public", "protected", "private");

  Justification.Lines lines(SourceTokens file) {
    return new Justification.Lines(file.line(first), file.line(last));
  }

  List<String> tokens(SourceTokens file) {
    return IntStream.rangeClosed(first, last).mapToObj(file::text).toList();
  }

  /**
   * What has been read of a declaration.
   *
   * @param first its first token; -1 before that
   * @param body its opening brace; -1 before that
   * @param depth the open braces of the body, or else the open brackets of the head
   */
  private record State(int first, int body, int depth) {
    static final State NONE = new State(-1, -1, 0);
  }

  /** Each branch of an {@code #if} is read from the same state, as each may open a brace. */
  static List<FunctionText> in(SourceTokens file) {
    List<FunctionText> found = new ArrayList<>();
    Deque<State> conditionals = new ArrayDeque<>();
    State state = State.NONE;
    for (int i = 0; i < file.tokens().size(); i++) {
      String directive = file.text(i).equals("#") ? file.tokens().get(i).directive() : "";
      if (file.tokens().get(i).directive().isEmpty()) {
        state = state.body() < 0 ? inHead(file, state, i) : inBody(file, state, i, found);
      } else if (directive.startsWith("#if")) {
        conditionals.push(state);
      } else if (directive.startsWith("#el") && !conditionals.isEmpty()) {
        state = conditionals.getFirst();
      } else if (directive.equals("#endif")) {
        conditionals.poll();
      }
    }
    return found;
  }

  private static State inBody(SourceTokens file, State state, int at, List<FunctionText> found) {
    int depth =
        state.depth() + (file.text(at).equals("{") ? 1 : file.text(at).equals("}") ? -1 : 0);
    if (depth > 0) {
      return new State(state.first(), state.body(), depth);
    }
    found.add(
        new FunctionText(name(file, state.first(), state.body()), state.first(), state.body(), at));
    return State.NONE;
  }

  private static State inHead(SourceTokens file, State state, int at) {
    int first = state.first() < 0 ? at : state.first();
    int depth = state.depth();
    return switch (file.text(at)) {
      case "(" -> new State(first, -1, depth + 1);
      case ")" -> new State(first, -1, Math.max(0, depth - 1));
      case "}" -> depth > 0 ? new State(first, -1, depth - 1) : State.NONE;
      case ";" -> depth > 0 ? state : State.NONE;
      case ":" ->
          at == first + 1 && ACCESS.contains(file.text(first))
              ? State.NONE
              : new State(first, -1, depth);
      case "{" ->
          depth > 0 || initialisesMember(file, first, at)
              ? new State(first, -1, depth + 1)
              : opensScope(file, first, at) ? State.NONE : new State(first, at, 1);
      default -> new State(first, -1, depth);
    };
  }

  /** As in {@code Ring() : size{0}}. */
  private static boolean initialisesMember(SourceTokens file, int first, int brace) {
    return file.text(brace - 1).matches("\\w+|>")
        && IntStream.range(first, brace)
            .anyMatch(
                i ->
                    file.text(i).matches("\\)|noexcept")
                        && file.text(i + 1).equals(":")
                        && !file.text(i + 2).matches("[:]|public|protected|private"));
  }

  /** Whether a brace opens a type or a namespace, in which functions may follow. */
  private static boolean opensScope(SourceTokens file, int first, int brace) {
    if (file.java()) {
      return IntStream.range(first, brace)
          .anyMatch(
              i ->
                  JAVA_TYPES.contains(file.text(i))
                      && file.text(i + 1).matches("[\\w$]+")
                      && !file.text(i + 1).equals("throws"));
    }
    for (int i = brace - 1; i >= first; i--) {
      if (!file.tokens().get(i).directive().isEmpty()) {
        continue;
      }
      if (TYPES.contains(file.text(i))) {
        // After "struct", only an attribute has parentheses at once; a result type has a name.
        boolean attribute = file.text(i + 2).equals("(") && !file.text(brace - 1).equals(")");
        return isOutside(file, first, i)
            && (attribute
                || IntStream.range(i, brace).noneMatch(each -> file.text(each).equals("(")));
      }
    }
    return file.text(brace - 2).equals("extern");
  }

  /** Whether a token is outside all parentheses. */
  private static boolean isOutside(SourceTokens file, int first, int token) {
    return IntStream.range(first, token)
            .map(i -> file.text(i).equals("(") ? 1 : file.text(i).equals(")") ? -1 : 0)
            .sum()
        == 0;
  }

  private static String name(SourceTokens file, int first, int brace) {
    return IntStream.range(first, brace)
        .filter(
            i ->
                file.text(i + 1).equals("(")
                    && file.tokens().get(i).directive().isEmpty()
                    && isOutside(file, first, i))
        .filter(
            i -> !file.text(i - 1).equals("@") && !file.text(i).matches("__attribute__|__declspec"))
        .mapToObj(file::text)
        .findFirst()
        .orElse("");
  }
}
