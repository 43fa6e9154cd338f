package org.farkas.frontend.clang.declarations;

import static org.bytedeco.llvm.global.clang.CXCursor_BinaryOperator;
import static org.bytedeco.llvm.global.clang.CXCursor_CallExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_ConditionalOperator;
import static org.bytedeco.llvm.global.clang.CXCursor_DeclRefExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_DoStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_ForStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_FunctionDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_IfStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_LabelStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_SwitchStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_UnaryExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_UnexposedExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_VarDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_WhileStmt;
import static org.bytedeco.llvm.global.clang.clang_Cursor_isVariadic;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.ast.Expressions;
import org.farkas.frontend.clang.ast.Syntax;
import org.farkas.frontend.clang.ast.TranslationUnit;
import org.farkas.source.CType;
import org.farkas.source.FurtherArguments;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the types of the variable arguments that functions read. A function has a list only if the
 * list serves all its paths: each {@code va_arg} runs at most once and always at a position of its
 * type, and no other function gets the arguments. Proofs then hold for all legal calls.
 */
@NullMarked
public record ReadArguments(TranslationUnit unit, String text) {
  private static final int MOST = 8;
  private static final Set<Integer> LOOPS =
      Set.of(CXCursor_ForStmt, CXCursor_WhileStmt, CXCursor_DoStmt);
  private static final Set<Integer> CHOICES =
      Set.of(
          CXCursor_IfStmt,
          CXCursor_SwitchStmt,
          CXCursor_ConditionalOperator,
          CXCursor_BinaryOperator,
          CXCursor_UnexposedExpr);

  /** Apart from {@code sizeof}, the operators whose operands may not run. */
  private static final Pattern UNEVALUATED = Pattern.compile("typeof|_Generic|__builtin_(?!va_)");

  /** By the IR names of the functions. */
  public Map<String, List<String>> types() {
    Map<String, List<String>> all = new TreeMap<>();
    if (text.contains("va_arg")) {
      unit.topLevel().stream()
          .filter(it -> it.kind() == CXCursor_FunctionDecl && it.usersText())
          .filter(it -> clang_Cursor_isVariadic(it.cursor()) != 0)
          .filter(DeclarationDescriber::definition)
          .forEach(it -> all.put(DeclarationDescriber.irName(it), typesOf(it)));
    }
    return all;
  }

  private List<String> typesOf(AstNode function) {
    List<AstNode> nodes = Syntax.descendants(function).toList();
    List<AstNode> reads = nodes.stream().filter(this::isRead).toList();
    List<AstNode> starts = calls(nodes, "__builtin_va_start");
    if (starts.size() != 1
        || reads.size() > MOST
        || nodes.stream().anyMatch(it -> it.kind() == CXCursor_LabelStmt)
        || reads.stream()
            .flatMap(it -> around(it, function))
            .anyMatch(it -> LOOPS.contains(it.kind()))) {
      return List.of();
    }
    AstNode list = Expressions.withoutCasts(starts.getFirst().child(1));
    List<AstNode> allowed =
        Stream.of(reads, starts, calls(nodes, "__builtin_va_end")).flatMap(List::stream).toList();
    boolean staysHere =
        list.kind() == CXCursor_DeclRefExpr
            && nodes.stream()
                .anyMatch(
                    it -> it.kind() == CXCursor_VarDecl && it.spelling().equals(list.spelling()))
            && reads.stream()
                .allMatch(
                    it ->
                        Expressions.withoutCasts(it.lastChild()).spelling().equals(list.spelling()))
            && nodes.stream()
                .filter(
                    it ->
                        it.kind() == CXCursor_DeclRefExpr && it.spelling().equals(list.spelling()))
                .allMatch(it -> around(it, function).anyMatch(allowed::contains));
    List<String> types = reads.stream().flatMap(it -> typeOf(it).stream()).toList();
    boolean inOrder =
        types.stream().distinct().count() == 1
            || (reads.stream().flatMap(it -> around(it, function)).noneMatch(this::maySkip)
                && !UNEVALUATED.matcher(text).region(function.start(), function.end()).find());
    return staysHere && inOrder && types.size() == reads.size() ? types : List.of();
  }

  /** Clang's interface has no kind for it, nor for the conversions around it. */
  private boolean isRead(AstNode node) {
    return node.kind() == CXCursor_UnexposedExpr
        && text.startsWith("__builtin_va_arg", node.start())
        && node.children().stream().noneMatch(it -> it.start() == node.start());
  }

  /** Conversions have one operand, and an assignment evaluates both. */
  private boolean maySkip(AstNode node) {
    return node.kind() == CXCursor_UnaryExpr
        || (CHOICES.contains(node.kind()) && node.children().size() > 1 && !Syntax.writes(node));
  }

  private static List<AstNode> calls(List<AstNode> nodes, String function) {
    return nodes.stream()
        .filter(it -> it.kind() == CXCursor_CallExpr && it.spelling().equals(function))
        .toList();
  }

  private static Stream<AstNode> around(AstNode node, AstNode function) {
    return Stream.iterate(node.parent(), it -> !it.equals(function), AstNode::parent);
  }

  private Optional<String> typeOf(AstNode read) {
    CType type = new CTypeReader(unit).read(read.canonicalType());
    boolean passable =
        switch (type) {
          case CType.Int it -> it.widthBits() >= Integer.SIZE && it.widthBits() <= Long.SIZE;
          case CType.Floating it -> it.valueBits() == Double.SIZE && it.sizeBytes() == Double.BYTES;
          case CType.Pointer it ->
              it.pointee() instanceof CType.Void
                  || it.pointee() instanceof CType.Int
                  || it.pointee() instanceof CType.Floating
                  || it.pointee() instanceof CType.Record;
          default -> false;
        };
    return FurtherArguments.nameOf(type).filter(_ -> passable);
  }
}
