package org.farkas.frontend.clang.outline;

import static org.bytedeco.llvm.global.clang.CXCursor_CStyleCastExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXReinterpretCastExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXStaticCastExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_DeclRefExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_MemberRefExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_ParenExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_ParmDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_VarDecl;
import static org.bytedeco.llvm.global.clang.CXType_Invalid;
import static org.bytedeco.llvm.global.clang.clang_Cursor_hasAttrs;
import static org.bytedeco.llvm.global.clang.clang_getArrayElementType;
import static org.bytedeco.llvm.global.clang.clang_getCanonicalCursor;
import static org.bytedeco.llvm.global.clang.clang_getPointeeType;
import static org.bytedeco.llvm.global.clang.clang_getTypeSpelling;
import static org.bytedeco.llvm.global.clang.clang_isRestrictQualifiedType;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.Expressions;
import org.farkas.frontend.clang.ast.OriginalText;
import org.farkas.frontend.clang.ast.Syntax;
import org.farkas.source.SourceFacts.Contract;
import org.jspecify.annotations.NullMarked;

/**
 * Finds what a function promises to an optimiser: {@code restrict}, attributes about effects and
 * results, and that a pointer which it casts points to an object of the new type.
 */
@NullMarked
final class Contracts {
  /** The IR keeps {@code nonnull}, {@code returns_nonnull} and {@code noreturn}. */
  private static final Pattern ATTRIBUTE =
      Pattern.compile(
          "(?:__attribute__\\(\\(|\\[\\[gnu::)_*"
              + "(const|pure|malloc|leaf|nothrow|(?:alloc_size|alloc_align|assume_aligned)\\([^()]*\\))");

  private static final Pattern RESTRICTED_ARRAY = Pattern.compile("\\[[^\\]]*restrict");

  /** What does not matter for the rule on effective types (C11 6.5p7). */
  private static final Pattern IRRELEVANT =
      Pattern.compile("\\b(const|volatile|(__)?restrict|(un)?signed)\\b| at [^()]*|\\s");

  private static final Set<String> ALIAS_ALL = Set.of("void", "char", "std::byte");

  private final AstNode function;
  private final boolean effectiveTypes;
  private final List<Contract> found = new ArrayList<>();
  private int restrictedLocals;

  private Contracts(AstNode function, boolean effectiveTypes) {
    this.function = function;
    this.effectiveTypes = effectiveTypes;
  }

  /**
   * Those of a definition, and of the declarations that it names.
   *
   * @param effectiveTypes whether the build lets the compiler rely on strict aliasing
   */
  static List<Contract> of(AstNode function, boolean effectiveTypes) {
    Contracts contracts = new Contracts(function, effectiveTypes);
    contracts.addAttributes(function.cursor(), function);
    Syntax.forEach(function, contracts::look);
    return contracts.found;
  }

  private void look(AstNode node) {
    switch (node.kind()) {
      case CXCursor_ParmDecl -> {
        if (isRestricted(node)) {
          long position =
              node.parent().children().stream()
                  .limit(node.index())
                  .filter(it -> it.kind() == CXCursor_ParmDecl)
                  .count();
          addRestrict(function.spelling() + " parameter " + position, node);
        }
      }
      case CXCursor_VarDecl -> {
        if (isRestricted(node)) {
          addRestrict(function.spelling() + " local " + ++restrictedLocals, node);
        }
      }
      case CXCursor_DeclRefExpr, CXCursor_MemberRefExpr -> {
        if (Cursors.isFunction(node.referenced().kind())) {
          addAttributes(node.referenced(), node);
        } else if (isRestricted(node)
            && Cursors.scopes(node.referenced()).stream()
                .noneMatch(it -> Cursors.isFunction(it.kind()))) {
          addRestrict(node.spelling(), node);
        }
      }
      case CXCursor_CStyleCastExpr, CXCursor_CXXReinterpretCastExpr, CXCursor_CXXStaticCastExpr ->
          addCast(node);
      default -> {}
    }
  }

  private static boolean isRestricted(AstNode node) {
    return clang_isRestrictQualifiedType(node.canonicalType()) != 0
        || (node.kind() == CXCursor_ParmDecl
            && Syntax.arrayType(node)
            && RESTRICTED_ARRAY.matcher(spelling(node.type())).find());
  }

  private void addRestrict(String key, AstNode node) {
    add("restrict " + key, "`restrict` for `%s`".formatted(node.spelling()), node);
  }

  /** A definition inherits the attributes of its prototype, but is printed without them. */
  private void addAttributes(CXCursor callee, AstNode use) {
    if (clang_Cursor_hasAttrs(callee) == 0 || Cursors.inSystemHeader(callee)) {
      return;
    }
    Stream.of(callee, clang_getCanonicalCursor(callee))
        .flatMap(it -> ATTRIBUTE.matcher(Cursors.head(it)).results())
        .map(it -> "the attribute `%s` of %s()".formatted(it.group(1), Cursors.name(callee)))
        .forEach(text -> add(text, text, use));
  }

  private void addCast(AstNode cast) {
    AstNode operand = cast.lastChild();
    while (isConversion(operand) && !pointee(operand.lastChild()).isEmpty()) {
      operand = operand.lastChild();
    }
    // A cast to a reference has the type of the object itself.
    boolean ofObject =
        cast.kind() == CXCursor_CXXReinterpretCastExpr
            && pointee(cast).isEmpty()
            && pointee(operand).isEmpty();
    String to = ofObject ? bare(cast.canonicalType()) : pointee(cast);
    String from = ofObject ? bare(operand.canonicalType()) : pointee(operand);
    if (effectiveTypes
        && !to.isEmpty()
        && !ALIAS_ALL.contains(to)
        && !Set.of("", "void").contains(from)
        && !from.equals(to)) {
      add(
          "cast from " + from + " to " + to,
          "strict aliasing for the cast to `%s`".formatted(spelling(cast.type())),
          cast);
    }
  }

  private static boolean isConversion(AstNode node) {
    return Expressions.implicitCast(node)
        || List.of(
                CXCursor_ParenExpr,
                CXCursor_CStyleCastExpr,
                CXCursor_CXXReinterpretCastExpr,
                CXCursor_CXXStaticCastExpr)
            .contains(node.kind());
  }

  /** The type that a pointer or an array gives access to; empty for other expressions. */
  private static String pointee(AstNode node) {
    CXType type =
        Syntax.arrayType(node)
            ? clang_getArrayElementType(node.canonicalType())
            : clang_getPointeeType(node.canonicalType());
    return type.kind() == CXType_Invalid ? "" : bare(type);
  }

  private static String bare(CXType type) {
    return IRRELEVANT.matcher(spelling(type)).replaceAll("");
  }

  private static String spelling(CXType type) {
    return clang_getTypeSpelling(type).getString();
  }

  private void add(String key, String text, AstNode node) {
    found.add(new Contract(key, text, OriginalText.presumed(node.location())));
  }
}
