package org.farkas.frontend.clang.link;

import static org.bytedeco.llvm.global.clang.CXCursor_FunctionDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_VarDecl;
import static org.bytedeco.llvm.global.clang.CXLinkage_Internal;
import static org.bytedeco.llvm.global.clang.clang_Cursor_isFunctionInlined;
import static org.bytedeco.llvm.global.clang.clang_getCursorLinkage;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bytedeco.javacpp.PointerScope;
import org.farkas.base.Reachable;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.TranslationUnit;
import org.farkas.frontend.clang.declarations.DeclarationDescriber;
import org.farkas.source.FunctionInfo;
import org.jspecify.annotations.NullMarked;

/**
 * A linked file of which only some functions run; the others become stubs.
 *
 * <p>The file is named by a wrapper that includes it. For a suite, the wrapper makes the other
 * functions weak, so that stubs replace them, and also the symbols that only they use, so that
 * nobody has to define those. The front end removes their bodies instead.
 */
@NullMarked
public record PartialFile(Set<String> functions) {
  private static final String MACRO = "#define FARKAS_LINKED_FUNCTIONS";

  /** The macro, and the pragmas between it and the included file, after preprocessing. */
  private static final Pattern HEAD =
      Pattern.compile("(?md)^" + MACRO + "(.*)\n(?:(?:#pragma weak .*|# \\d+ \".*\")?\n)*+");

  private static final String ESCAPE =
      """

      __attribute__((used)) static const volatile void *__farkas_shared_%1$s(void) { return &%1$s; }
      """;

  private static final Pattern KEPT_DIRECTIVE =
      Pattern.compile("# \\d+ .*|#(?:define|undef|pragma pack)\\b.*");

  /** The lines of a wrapper that come right before its {@code #include}. */
  public String directives(Collection<String> weak) {
    return new TreeSet<>(functions)
            .stream().map(name -> " " + name).collect(Collectors.joining("", MACRO, "\n"))
        + weak.stream().map(name -> "#pragma weak " + name + "\n").collect(Collectors.joining());
  }

  /** What the preprocessor's output asks for; empty if the whole file is linked. */
  public static Optional<PartialFile> in(String preprocessed) {
    Matcher head = HEAD.matcher(preprocessed);
    return head.find()
        ? Optional.of(new PartialFile(Set.copyOf(List.of(head.group(1).strip().split(" ")))))
        : Optional.empty();
  }

  /** The preprocessor's output without the directives, which are meant for suites. */
  public static String withoutDirectives(String preprocessed) {
    return HEAD.matcher(preprocessed)
        .replaceFirst(head -> "\n".repeat((int) head.group().lines().count()));
  }

  /**
   * Finds the definitions that neither the linked functions nor any external variable use. Those of
   * other external functions are dropped even if they are used: stubs replace them.
   */
  public Cut cut(TranslationUnit unit, String text) {
    Map<String, List<AstNode>> definitions = new LinkedHashMap<>();
    List<String> roots = new ArrayList<>();
    for (AstNode node : unit.topLevel()) {
      boolean variable = node.kind() == CXCursor_VarDecl;
      if (node.usersText() && (variable || isFunctionDefinition(node))) {
        definitions.computeIfAbsent(node.spelling(), _ -> new ArrayList<>()).add(node);
        if (variable ? !isStatic(node) : functions.contains(DeclarationDescriber.irName(node))) {
          roots.add(node.spelling());
        }
      }
    }
    Set<String> used =
        Reachable.fromAll(
            roots,
            user ->
                definitions.getOrDefault(user, List.of()).stream()
                    .flatMap(node -> words(text.substring(node.start(), node.end())))
                    .filter(
                        name ->
                            definitions.containsKey(name) && goesWithUser(definitions.get(name))));
    List<AstNode> all = definitions.values().stream().flatMap(List::stream).toList();
    List<AstNode> dropped =
        all.stream()
            .filter(node -> node.kind() != CXCursor_VarDecl && !used.contains(node.spelling()))
            .toList();
    Set<String> shared =
        dropped.stream()
            .flatMap(node -> words(text.substring(node.start(), node.end())))
            .collect(Collectors.toSet());
    all.stream()
        .filter(node -> node.kind() == CXCursor_VarDecl && !used.contains(node.spelling()))
        .forEach(node -> words(text.substring(node.start(), node.end())).forEach(shared::add));
    // The dropped code may write these, so no proof may take them for constants.
    String escaping =
        all.stream()
            .filter(node -> node.kind() == CXCursor_VarDecl && isStatic(node))
            .map(AstNode::spelling)
            .filter(name -> used.contains(name) && shared.contains(name))
            .distinct()
            .map(ESCAPE::formatted)
            .collect(Collectors.joining());
    return new Cut(
        dropped.stream().map(AstNode::spelling).collect(Collectors.toSet()),
        withoutBodies(text, dropped) + escaping);
  }

  /**
   * A file without some bodies.
   *
   * @param text in which all that remains has its old offset
   */
  public record Cut(Set<String> dropped, String text) {
    /** Whether a declaration at file scope is a dropped definition. */
    public boolean drops(AstNode node) {
      return !dropped.isEmpty() && isFunctionDefinition(node) && dropped.contains(node.spelling());
    }

    /** The functions of the file as they are now. A suite must still rename its {@code main}. */
    public List<FunctionInfo> applyTo(List<FunctionInfo> functions) {
      return functions.stream()
          .filter(each -> !each.fileLocal() || !dropped.contains(each.spelling()))
          .map(
              each ->
                  dropped.contains(each.spelling()) && !each.name().equals("main")
                      ? new FunctionInfo(
                          each.name(),
                          each.spelling(),
                          each.type(),
                          each.parameters(),
                          false,
                          false,
                          false,
                          each.addressTaken(),
                          false,
                          each.where())
                      : each)
          .toList();
    }
  }

  private static boolean isFunctionDefinition(AstNode node) {
    return node.kind() == CXCursor_FunctionDecl && DeclarationDescriber.definition(node);
  }

  private static boolean isStatic(AstNode node) {
    return clang_getCursorLinkage(node.cursor()) == CXLinkage_Internal;
  }

  /** Whether a suite runs the real definition whenever linked code uses it. */
  private static boolean goesWithUser(List<AstNode> definitions) {
    AstNode node = definitions.getLast();
    return isStatic(node) || clang_Cursor_isFunctionInlined(node.cursor()) != 0;
  }

  private static Stream<String> words(String code) {
    return Pattern.compile("[^\\w$]+").splitAsStream(code);
  }

  private static String withoutBodies(String text, List<AstNode> dropped) {
    StringBuilder out = new StringBuilder(text);
    for (AstNode function : dropped) {
      int start;
      try (PointerScope _ = new PointerScope()) {
        start = function.lastChild().start();
        function.release();
      }
      String head = text.substring(function.start(), start);
      String end = ";";
      if (head.contains(";")) { // an old-style definition
        int name = head.indexOf(function.spelling());
        start = function.start() + head.indexOf('(', name);
        end = "();";
      }
      StringBuilder blank = new StringBuilder();
      for (String line : text.substring(start, function.end()).split("\n", -1)) {
        blank.append(KEPT_DIRECTIVE.matcher(line).matches() ? line : " ".repeat(line.length()));
        blank.append('\n');
      }
      blank.setLength(function.end() - start);
      out.replace(start, function.end(), blank.replace(0, end.length(), end).toString());
    }
    return out.toString();
  }
}
