package org.farkas.frontend.clang.instrument;

import static org.bytedeco.llvm.global.clang.*;
import static org.bytedeco.llvm.global.clang.CXCursor_CaseStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_DefaultStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_SwitchStmt;
import static org.bytedeco.llvm.global.clang.CXType_Char_S;
import static org.bytedeco.llvm.global.clang.CXType_Int;
import static org.bytedeco.llvm.global.clang.CXType_Int128;
import static org.bytedeco.llvm.global.clang.CXType_Long;
import static org.bytedeco.llvm.global.clang.CXType_LongLong;
import static org.bytedeco.llvm.global.clang.CXType_SChar;
import static org.bytedeco.llvm.global.clang.CXType_Short;
import static org.bytedeco.llvm.global.clang.clang_Type_getSizeOf;
import static org.bytedeco.llvm.global.clang.clang_isStatement;

import java.util.ArrayList;
import java.util.List;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.base.DiagnosticException;
import org.farkas.base.SourceSpan;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.Expressions;
import org.farkas.frontend.clang.ast.OriginalText;
import org.farkas.model.Evaluation;
import org.farkas.model.SwitchInfo;
import org.farkas.model.SwitchInfo.CaseLabel;

/** Describes switch statements: the promoted operand and the labels. */
final class SwitchReader {
  private final OriginalText original;

  SwitchReader(OriginalText original) {
    this.original = original;
  }

  SwitchInfo read(int id, String function, AstNode statement) {
    // clang has promoted the operand: its implicit cast has the promoted type
    AstNode operand = statement.child(statement.children().size() - 2);
    CXType type = operand.canonicalType();
    SourceSpan where = original.where(Expressions.withoutParentheses(operand));
    // in a template, the mark converts the operand of any instance to long long
    boolean dependent = !Expressions.integer(operand) || clang_Type_getSizeOf(type) < 0;
    int widthBits = dependent ? Long.SIZE : (int) (8 * clang_Type_getSizeOf(type));
    boolean signed = dependent || signed(type);
    if (widthBits > 64) {
      throw unsupported(where, "a switch on " + widthBits + "-bit values");
    }
    List<CaseLabel> labels = new ArrayList<>();
    collect(statement.lastChild(), new Operand(widthBits, signed), labels);
    if (labels.stream().noneMatch(CaseLabel::isDefault)) {
      labels.add(new CaseLabel(original.where(statement), "default", true, true, 0, 0));
    }
    String text = original.text(Expressions.withoutParentheses(operand));
    return new SwitchInfo(
        id, function, where, text, widthBits, signed, List.copyOf(labels), Evaluation.RUN_TIME);
  }

  private static boolean signed(CXType canonical) {
    return switch (Cursors.underlying(canonical).kind()) {
      case CXType_Char_S, CXType_SChar, CXType_Short ->
          true; // scoped enumerations are not promoted
      case CXType_Int, CXType_Long, CXType_LongLong, CXType_Int128 -> true;
      default -> false;
    };
  }

  /** How the operand's values look; labels are converted to its type. */
  private record Operand(int widthBits, boolean signed) {
    long extend(long value) {
      int shift = 64 - widthBits;
      return signed ? value << shift >> shift : value << shift >>> shift;
    }
  }

  private void collect(AstNode node, Operand operand, List<CaseLabel> labels) {
    switch (node.kind()) {
      case CXCursor_SwitchStmt -> {} // its labels are its own
      case CXCursor_CaseStmt -> {
        labels.add(label(node, operand));
        collect(node.lastChild(), operand, labels);
      }
      case CXCursor_DefaultStmt -> {
        labels.add(new CaseLabel(original.where(node), "default", true, false, 0, 0));
        collect(node.lastChild(), operand, labels);
      }
      default -> {
        if (clang_isStatement(node.kind()) != 0) {
          node.children().forEach(child -> collect(child, operand, labels));
        }
      }
    }
  }

  private CaseLabel label(AstNode node, Operand operand) {
    List<AstNode> children = node.children();
    AstNode first = children.get(0);
    AstNode last = children.get(children.size() - 2);
    SourceSpan where = original.where(node);
    long low = operand.extend(value(first, where));
    long high = operand.extend(value(last, where));
    if (!operand.signed() && low >= 0 && high < 0) {
      throw unsupported(where, "an unsigned 64-bit case range that crosses 2^63");
    }
    String text = "case " + original.text(first);
    if (first != last) {
      text += " ... " + original.text(last);
    }
    return new CaseLabel(where, text, false, false, low, high);
  }

  private static long value(AstNode node, SourceSpan where) {
    return CaseLabels.value(node)
        .orElseThrow(() -> unsupported(where, "a case label that is not an integer constant"));
  }

  private static DiagnosticException unsupported(SourceSpan where, String what) {
    return DiagnosticException.unsupported(
        "switch-unsupported", where, what + " is not supported", "");
  }
}
