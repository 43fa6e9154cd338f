package org.farkas.frontend.clang.constants;

import static org.bytedeco.llvm.global.clang.CXBinaryOperator_And;
import static org.bytedeco.llvm.global.clang.CXBinaryOperator_AndAssign;
import static org.bytedeco.llvm.global.clang.CXBinaryOperator_Assign;
import static org.bytedeco.llvm.global.clang.CXBinaryOperator_EQ;
import static org.bytedeco.llvm.global.clang.CXBinaryOperator_GE;
import static org.bytedeco.llvm.global.clang.CXBinaryOperator_GT;
import static org.bytedeco.llvm.global.clang.CXBinaryOperator_LE;
import static org.bytedeco.llvm.global.clang.CXBinaryOperator_LT;
import static org.bytedeco.llvm.global.clang.CXBinaryOperator_NE;
import static org.bytedeco.llvm.global.clang.CXBinaryOperator_Or;
import static org.bytedeco.llvm.global.clang.CXBinaryOperator_OrAssign;
import static org.bytedeco.llvm.global.clang.CXBinaryOperator_XorAssign;
import static org.bytedeco.llvm.global.clang.CXCursor_BinaryOperator;
import static org.bytedeco.llvm.global.clang.CXCursor_CallExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CaseStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_CompoundAssignOperator;
import static org.bytedeco.llvm.global.clang.CXCursor_ConditionalOperator;
import static org.bytedeco.llvm.global.clang.CXCursor_Constructor;
import static org.bytedeco.llvm.global.clang.CXCursor_InitListExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_LambdaExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_MemberRef;
import static org.bytedeco.llvm.global.clang.CXCursor_ReturnStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_SwitchStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_UnaryOperator;
import static org.bytedeco.llvm.global.clang.CXCursor_VarDecl;
import static org.bytedeco.llvm.global.clang.CXType_Bool;
import static org.bytedeco.llvm.global.clang.CXType_Enum;
import static org.bytedeco.llvm.global.clang.CXType_Int128;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.CXUnaryOperator_Not;
import static org.bytedeco.llvm.global.clang.CXUnaryOperator_PreDec;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getArgument;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getNumArguments;
import static org.bytedeco.llvm.global.clang.clang_getCanonicalType;
import static org.bytedeco.llvm.global.clang.clang_getCursorBinaryOperatorKind;
import static org.bytedeco.llvm.global.clang.clang_getCursorType;
import static org.bytedeco.llvm.global.clang.clang_getCursorUnaryOperatorKind;
import static org.bytedeco.llvm.global.clang.clang_getPointeeType;
import static org.bytedeco.llvm.global.clang.clang_getTypeDeclaration;
import static org.bytedeco.llvm.global.clang.clang_isConstQualifiedType;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.Expressions;
import org.farkas.frontend.clang.ast.OriginalText;
import org.farkas.source.constants.ConstantUse;
import org.farkas.source.constants.ConstantUse.Role;
import org.farkas.source.constants.NamedConstants;
import org.farkas.source.constants.ValueSlot;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/** Collects what a file stores in each slot, and what it compares each with. */
@NullMarked
public final class ConstantFinder {
  private static final ConstantUse ARITHMETIC =
      new ConstantUse(Role.COMPUTED, "", false, BigInteger.ZERO);

  /** The first elements of a table are enough to name those of a test. */
  private static final int MAX_ELEMENTS = 64;

  private final SlotReader slots = new SlotReader();
  private final ConstantNames constants;
  private final Map<ValueSlot, Set<ConstantUse>> uses = new HashMap<>();
  private final Set<NamedConstants.Copy> copies = new LinkedHashSet<>();

  public ConstantFinder(OriginalText original, Language language) {
    this.constants = new ConstantNames(original, language == Language.CPP);
  }

  /** Reads the declaration of a function or a variable, and ignores any other. */
  public void add(AstNode declaration) {
    if (SlotReader.isFunction(declaration.cursor()) || declaration.kind() == CXCursor_VarDecl) {
      visit(declaration, ValueSlot.result(SlotReader.qualified(declaration.cursor())));
    }
  }

  /** What the declarations have shown. */
  public NamedConstants found() {
    return new NamedConstants(uses, copies).without(constants::isRedefined);
  }

  private void visit(AstNode node, ValueSlot result) {
    List<AstNode> children = node.children();
    if (children.isEmpty()) {
      return;
    }
    switch (node.kind()) {
      case CXCursor_ReturnStmt -> store(result, node.child(0));
      case CXCursor_VarDecl ->
          slots.declared(node.cursor(), node.unit()).ifPresent(slot -> initialise(slot, node));
      case CXCursor_BinaryOperator, CXCursor_CompoundAssignOperator -> operator(node);
      case CXCursor_CallExpr -> SlotReader.callee(node).ifPresent(name -> call(name, node));
      case CXCursor_InitListExpr -> members(node);
      case CXCursor_CaseStmt -> label(node);
      case CXCursor_Constructor -> memberInitialisers(children);
      case CXCursor_UnaryOperator -> {
        int operator = clang_getCursorUnaryOperatorKind(node.cursor());
        if (operator <= CXUnaryOperator_PreDec && Expressions.integer(node)) {
          slots.of(node.child(0)).ifPresent(slot -> note(slot, ARITHMETIC));
        }
      }
      default -> {}
    }
    ValueSlot inner = node.kind() == CXCursor_LambdaExpr ? ValueSlot.NONE : result;
    children.stream().limit(limit(node)).forEach(child -> visit(child, inner));
  }

  private static int limit(AstNode node) {
    return node.kind() == CXCursor_InitListExpr ? MAX_ELEMENTS : Integer.MAX_VALUE;
  }

  /** The last child of a variable without an initialiser may be the length of its array. */
  private void initialise(ValueSlot slot, AstNode variable) {
    if (Cursors.hasInitialiser(variable.cursor())) {
      assign(slot, variable.lastChild());
    }
  }

  private void operator(AstNode node) {
    AstNode left = node.child(0);
    AstNode right = node.lastChild();
    switch (clang_getCursorBinaryOperatorKind(node.cursor())) {
      case CXBinaryOperator_Assign -> slots.of(left).ifPresent(slot -> assign(slot, right));
      case CXBinaryOperator_OrAssign, CXBinaryOperator_XorAssign ->
          slots.of(left).ifPresent(slot -> operand(slot, right, Role.SET_FLAG));
      case CXBinaryOperator_And, CXBinaryOperator_AndAssign -> test(left, right, Role.TESTED_FLAG);
      case CXBinaryOperator_EQ, CXBinaryOperator_NE -> test(left, right, Role.COMPARED);
      case CXBinaryOperator_LT, CXBinaryOperator_GT, CXBinaryOperator_LE, CXBinaryOperator_GE ->
          test(left, right, Role.LIMIT);
      default -> {
        if (node.kind() == CXCursor_CompoundAssignOperator && Expressions.integer(node)) {
          slots.of(left).ifPresent(slot -> note(slot, ARITHMETIC));
        }
      }
    }
  }

  private void test(AstNode one, AstNode other, Role role) {
    slots.of(one).ifPresent(slot -> operand(slot, other, role));
    slots.of(other).ifPresent(slot -> operand(slot, one, role));
  }

  private void label(AstNode label) {
    AstNode choice = label;
    while (choice != null && choice.kind() != CXCursor_SwitchStmt) {
      choice = choice.parent();
    }
    if (choice != null) {
      test(choice.child(choice.children().size() - 2), label.child(0), Role.COMPARED);
    }
  }

  /** Two pointers that are copied from each other point to the same elements. */
  private void assign(ValueSlot slot, AstNode value) {
    store(slot, value);
    if (isWritable(value.type())) {
      slots.of(value).ifPresent(other -> copy(slot, other));
    }
  }

  private void store(ValueSlot slot, AstNode value) {
    operand(slot, value, Role.STORED);
  }

  /** Notes the constants of an expression, and the slots that it copies if it is stored. */
  private void operand(ValueSlot slot, AstNode expression, Role role) {
    AstNode node = SlotReader.bare(expression);
    Optional<ConstantUse> constant = constants.read(expression, role);
    boolean stores = role == Role.STORED || role == Role.SET_FLAG;
    if (constant.filter(use -> !use.name().isEmpty()).isPresent()) {
      note(slot, constant.get());
    } else if (node.binary(CXBinaryOperator_Or)) {
      Role flag = stores ? Role.SET_FLAG : Role.TESTED_FLAG;
      node.children().forEach(each -> operand(slot, each, flag));
    } else if (node.unary(CXUnaryOperator_Not) && role == Role.TESTED_FLAG) {
      operand(slot, node.child(0), role);
    } else if (constant.isPresent()) {
      note(slot, constant.get());
    } else if (node.kind() == CXCursor_ConditionalOperator) {
      node.children().stream().skip(1).forEach(each -> operand(slot, each, role));
    } else if (node.kind() == CXCursor_InitListExpr && node.canonicalTypeKind() != CXType_Record) {
      node.children().stream().limit(MAX_ELEMENTS).forEach(each -> operand(slot, each, role));
    } else if (stores) {
      Optional<ValueSlot> source = slots.of(node);
      source.ifPresent(from -> copy(from, slot));
      boolean arithmetic = Expressions.integer(node) && !node.binary(CXBinaryOperator_And);
      if (source.isEmpty() && arithmetic && role == Role.STORED) {
        note(slot, ARITHMETIC);
      }
    }
  }

  private void call(String function, AstNode call) {
    CXCursor callee = call.referenced();
    int count = clang_Cursor_getNumArguments(call.cursor());
    int first = call.children().size() - count;
    for (int i = 0; first >= 0 && i < Math.min(count, clang_Cursor_getNumArguments(callee)); i++) {
      ValueSlot argument = ValueSlot.argument(function, i);
      ValueSlot parameter = ValueSlot.parameter(function, i);
      store(argument, call.child(first + i));
      copy(argument, parameter);
      if (isWritable(clang_getCursorType(clang_Cursor_getArgument(callee, i)))) {
        copy(parameter, argument);
        slots.of(call.child(first + i)).ifPresent(slot -> copy(argument, slot));
      }
    }
  }

  /** Whether a type is a pointer or a reference through which integers can be changed. */
  private static boolean isWritable(CXType type) {
    CXType pointee = clang_getPointeeType(clang_getCanonicalType(type));
    return clang_isConstQualifiedType(pointee) == 0
        && (pointee.kind() == CXType_Enum
            || (pointee.kind() >= CXType_Bool && pointee.kind() <= CXType_Int128));
  }

  /** The entries of a structure's initialiser, as far as they have a designator or are plain. */
  private void members(AstNode list) {
    if (list.canonicalTypeKind() != CXType_Record) {
      return;
    }
    CXCursor record = clang_getTypeDeclaration(list.canonicalType());
    List<String> names = slots.members(record, list.unit());
    boolean positional = names.size() == list.children().size();
    for (AstNode entry : list.children()) {
      List<AstNode> parts = entry.children();
      if (parts.size() > 1 && parts.get(parts.size() - 2).kind() == CXCursor_MemberRef) {
        positional = false;
        memberInitialisers(parts);
      } else if (positional) {
        store(ValueSlot.member(names, names.get(entry.index())), entry);
      }
    }
  }

  /** Reads nodes in which the name of a member stands before its value. */
  private void memberInitialisers(List<AstNode> nodes) {
    for (int i = 0; i + 1 < nodes.size(); i++) {
      AstNode value = nodes.get(i + 1);
      if (nodes.get(i).kind() == CXCursor_MemberRef && value.kind() != CXCursor_MemberRef) {
        slots.of(nodes.get(i)).ifPresent(slot -> store(slot, value));
      }
    }
  }

  private void note(ValueSlot slot, ConstantUse use) {
    if (!slot.equals(ValueSlot.NONE)) {
      uses.computeIfAbsent(slot, _ -> new LinkedHashSet<>()).add(use);
    }
  }

  private void copy(ValueSlot from, ValueSlot to) {
    if (!to.equals(ValueSlot.NONE)) {
      copies.add(new NamedConstants.Copy(from, to));
    }
  }
}
