package org.farkas.benchmarks.field;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import org.jspecify.annotations.NullMarked;

/** The functions that the headers of a C or C++ project offer, as far as their tokens tell. */
@NullMarked
final class PublicNames {
  private static final Set<String> HIDDEN_SCOPES = Set.of("detail", "details", "internal", "impl");

  /**
   * What lies between two braces.
   *
   * @param type the name of its class; else empty
   * @param reachable whether the scopes around it are public
   */
  private record Scope(String type, boolean reachable, boolean isPublic) {}

  private final Set<String> names = new HashSet<>();

  /** Reads the headers in folders named {@code include}, or else all. */
  PublicNames(Path root) throws IOException {
    List<Path> headers =
        JavaProject.files(root).stream()
            .map(root::relativize)
            .filter(it -> it.toString().matches(".*\\.h(h|pp|xx)?"))
            .filter(
                it ->
                    !it.toString()
                        .matches("(?i).*(farkas-out|test|example|private|internal|detail).*"))
            .toList();
    List<Path> installed = headers.stream().filter(it -> ("/" + it).contains("/include/")).toList();
    for (Path header : installed.isEmpty() ? headers : installed) {
      read(
          SourceText.read(root.resolve(header)).tokens().stream().map(MatchResult::group).toList());
    }
  }

  /** Whether one has this name, in one of these classes or outside of classes. */
  boolean has(String name, Set<String> types) {
    return names.contains("::" + name)
        || types.stream().anyMatch(it -> names.contains(it + "::" + name));
  }

  private void read(List<String> tokens) {
    Deque<Scope> scopes = new ArrayDeque<>(List.of(new Scope("", true, true)));
    int start = 0;
    for (int i = 0; i + 1 < tokens.size(); i++) {
      String token = tokens.get(i);
      Scope scope = scopes.getFirst();
      boolean visible = scope.reachable && scope.isPublic;
      switch (token) {
        case "{" -> scopes.push(opened(tokens.subList(start, i), visible));
        case "}" -> {
          if (scopes.size() > 1) {
            scopes.pop();
          }
        }
        case "public", "protected", "private" -> {
          if (tokens.get(i + 1).equals(":")) {
            scopes.pop();
            scopes.push(new Scope(scope.type, scope.reachable, token.equals("public")));
          }
        }
        default -> {
          // The name may stand in a macro, as in NAME(Parse)(...).
          if (visible && (token.equals("operator") || tokens.get(i + 1).matches("[()]"))) {
            names.add(scope.type + "::" + token);
          }
        }
      }
      start = token.matches("[{};]") ? i + 1 : start;
    }
  }

  private static Scope opened(List<String> head, boolean reachable) {
    int keyword = Math.max(head.lastIndexOf("class"), head.lastIndexOf("struct"));
    if (keyword >= 0 && !head.subList(keyword, head.size()).contains("(")) {
      String name =
          head.stream()
              .skip(keyword)
              .takeWhile(it -> it.matches("\\w+") && !it.equals("final"))
              .toList()
              .getLast();
      return new Scope(name, reachable, head.get(keyword).equals("struct"));
    }
    boolean open = head.contains("namespace") || (head.contains("extern") && !head.contains("("));
    return new Scope(
        "", reachable && open && head.stream().noneMatch(HIDDEN_SCOPES::contains), true);
  }
}
