package org.farkas.frontend.clang.probes;

import static org.bytedeco.llvm.global.clang.CXBinaryOperator_Assign;
import static org.bytedeco.llvm.global.clang.CXCursor_ArraySubscriptExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CStyleCastExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CallExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_FunctionDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_GCCAsmStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_MemberRefExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_ParmDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_StringLiteral;
import static org.bytedeco.llvm.global.clang.CXCursor_SwitchStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_TranslationUnit;
import static org.bytedeco.llvm.global.clang.CXCursor_VarDecl;
import static org.bytedeco.llvm.global.clang.CXType_Auto;
import static org.bytedeco.llvm.global.clang.CXType_FunctionNoProto;
import static org.bytedeco.llvm.global.clang.CXType_FunctionProto;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.CXType_Void;
import static org.bytedeco.llvm.global.clang.CXUnaryOperator_AddrOf;
import static org.bytedeco.llvm.global.clang.clang_getCursorLexicalParent;
import static org.bytedeco.llvm.global.clang.clang_getPointeeType;
import static org.bytedeco.llvm.global.clang.clang_getTypeSpelling;
import static org.bytedeco.llvm.global.clang.clang_isConstQualifiedType;
import static org.bytedeco.llvm.global.clang.clang_isExpression;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.base.SourceSpan;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.Expressions;
import org.farkas.frontend.clang.ast.OriginalText;
import org.farkas.frontend.clang.ast.Syntax;
import org.farkas.frontend.clang.flow.EventGraph;
import org.farkas.model.SwitchInfo;
import org.jspecify.annotations.NullMarked;

/** Finds the {@link Event}s of one function in its syntax tree. */
@NullMarked
final class EventReader {
  private static final Pattern DECLARATOR_END = Pattern.compile("\\s*[,;]");
  private static final Pattern READS_ONLY = Pattern.compile("v?[fd]?printf|free|__assert_fail");

  private final OriginalText original;
  private final String text;
  private final Set<Variable> escaped;
  private final Map<Anchor, Event> events = new LinkedHashMap<>();
  private final Map<Stretch, Branch> branches = new LinkedHashMap<>();
  private final Map<Variable, Long> fieldCounts = new HashMap<>();
  private final Map<Variable, Integer> comparable = new HashMap<>();
  private final Set<String> untracked = new HashSet<>();
  private final List<AstNode> otherWrites = new ArrayList<>();

  /** Identifies a node, although libclang shows some of them twice. */
  record Anchor(int kind, int start, int end) {
    static Anchor of(AstNode node) {
      return new Anchor(node.kind(), node.start(), node.end());
    }
  }

  /** Creates a reader that adds the variables whose address is taken to {@code escaped}. */
  EventReader(OriginalText original, String text, Set<Variable> escaped) {
    this.original = original;
    this.text = text;
    this.escaped = escaped;
  }

  /**
   * Reads a function.
   *
   * @param evaluated its nodes that run, outer ones first
   * @param switches those that are marked, by the offsets of their operands
   */
  FunctionEvents read(
      String name,
      AstNode function,
      List<AstNode> evaluated,
      Map<Integer, SwitchInfo> switches,
      EventGraph.Reader graphs) {
    evaluated.forEach(node -> branch(node, switches));
    evaluated.forEach(this::event);
    otherWrites.forEach(node -> events.computeIfAbsent(Anchor.of(node), _ -> pointerWrite(node)));
    AstNode body = Syntax.body(function);
    Map<String, SourceSpan> parameters = new HashMap<>();
    function.children().stream()
        .filter(each -> each.kind() == CXCursor_ParmDecl)
        .forEach(each -> parameters.put(each.spelling(), original.whereNamed(each)));
    Map<Integer, Branch> byKey = new LinkedHashMap<>();
    branches.values().forEach(each -> byKey.put(each.key(), each));
    EventGraph<Event> graph =
        graphs.read(body, node -> Optional.ofNullable(events.get(Anchor.of(node))));
    return new FunctionEvents(
        name,
        function.spelling(),
        original.whereNamed(function),
        Stretch.of(body),
        graph,
        graph.events().values().stream().distinct().toList(),
        variables(),
        byKey,
        comparable,
        parameters);
  }

  private void branch(AstNode node, Map<Integer, SwitchInfo> switches) {
    if (node.kind() == CXCursor_SwitchStmt && switches.containsKey(node.child(0).start())) {
      AstNode operand = node.child(0);
      addBranch(operand, operand, Optional.ofNullable(switches.get(operand.start())));
    }
    Syntax.condition(node, text)
        .filter(each -> Expressions.scalar(each) && !original.spelledInSystemHeader(node))
        .filter(each -> !Expressions.constant(Expressions.seenThrough(each)))
        .ifPresent(each -> addBranch(each, Expressions.firstCondition(each), Optional.empty()));
  }

  private void addBranch(AstNode whole, AstNode first, Optional<SwitchInfo> labels) {
    Stretch stretch = Stretch.of(whole);
    branches.put(stretch, new Branch(first.start(), stretch, original.where(whole).line(), labels));
  }

  private void event(AstNode node) {
    if (Syntax.namesVariable(node)) {
      access(node);
    } else if (Syntax.writes(node)) {
      otherWrites.add(node);
    } else if (node.kind() == CXCursor_CallExpr && !Expressions.unevaluatedCall(node)) {
      events.put(Anchor.of(node), call(node));
    } else if (node.kind() == CXCursor_VarDecl) {
      declaration(node);
    } else if (node.kind() == CXCursor_GCCAsmStmt) {
      namedIn(node).forEach(each -> untracked.add(each.object()));
    }
  }

  /** The variables that a node names. */
  static List<Variable> namedIn(AstNode node) {
    return Syntax.descendants(node)
        .filter(Syntax::namesVariable)
        .map(each -> Variable.of(each.referenced()))
        .toList();
  }

  private void access(AstNode name) {
    AccessPath path = AccessPath.of(name, fieldCounts);
    Variable variable = path.variable();
    AstNode lvalue = path.lvalue();
    AstNode parent = lvalue.parent();
    if (!tracked(name, variable)) {
      untracked.add(variable.object());
    }
    boolean visibleAtEntry =
        !variable.staticStorage()
            || clang_getCursorLexicalParent(name.referenced()).kind() == CXCursor_TranslationUnit;
    comparable.merge(variable, visibleAtEntry ? path.scalarBytes() : 0, Math::min);
    if (Syntax.writes(parent) && lvalue.index() == 0) {
      addAccess(variable, parent, lvalue, !parent.binary(CXBinaryOperator_Assign), true);
    } else if (parent.unary(CXUnaryOperator_AddrOf)) {
      escaped.add(variable);
    } else if (!Expressions.implicitCast(parent)) {
      untracked.add(variable.object());
    } else if (!discarded(lvalue)) {
      if (Syntax.array(lvalue)) {
        escaped.add(variable);
      }
      addAccess(variable, lvalue, lvalue, true, false);
    }
  }

  /** Constant tables, argument lists and the C library's own variables have no data flow. */
  private static boolean tracked(AstNode name, Variable variable) {
    CXType type = name.canonicalType();
    return !(variable.staticStorage() && clang_isConstQualifiedType(type) != 0)
        && !clang_getTypeSpelling(name.type()).getString().contains("va_list")
        && !name.spelling().startsWith("__")
        && !Cursors.inSystemHeader(name.referenced());
  }

  private static boolean discarded(AstNode lvalue) {
    AstNode user = Syntax.converted(lvalue).parent();
    return user.kind() == CXCursor_CStyleCastExpr
        ? user.canonicalTypeKind() == CXType_Void
        : user.kind() == CXCursor_CallExpr && user.spelling().startsWith("__builtin_va_");
  }

  private void addAccess(
      Variable variable, AstNode whole, AstNode lvalue, boolean reads, boolean writes) {
    events.put(
        Anchor.of(whole),
        new Event.Access(
            variable, Stretch.of(whole), original.where(lvalue), reads, writes, steered(whole)));
  }

  /** The innermost decision or switch whose expression holds a node. */
  private Optional<Branch> steered(AstNode node) {
    for (AstNode each = node; clang_isExpression(each.kind()) != 0; each = each.parent()) {
      Branch branch = branches.get(Stretch.of(each));
      if (branch != null) {
        return Optional.of(branch);
      }
    }
    return Optional.empty();
  }

  private void declaration(AstNode node) {
    Variable variable = Variable.of(node.cursor());
    if (variable.staticStorage()) {
      escaped.addAll(namedIn(node));
      return;
    }
    boolean initialised = Cursors.hasInitialiser(node.cursor());
    boolean inferred = node.type().kind() == CXType_Auto;
    if (DECLARATOR_END.matcher(text).region(node.end(), text.length()).lookingAt()) {
      Stretch stretch = Stretch.of(inferred ? node.lastChild() : node);
      events.put(
          Anchor.of(node),
          new Event.Declaration(
              variable, stretch, original.whereNamed(node), initialised, inferred));
    } else {
      untracked.add(variable.object());
    }
  }

  private static Event pointerWrite(AstNode write) {
    AstNode lvalue = Expressions.withoutParentheses(write.child(0));
    // The address of a member may be misaligned, or the member may be a bit-field.
    boolean member = false;
    AstNode base = lvalue;
    do {
      member |= base.kind() == CXCursor_MemberRefExpr;
      base = base.children().isEmpty() ? base : Expressions.withoutParentheses(base.child(0));
    } while ((base.kind() == CXCursor_MemberRefExpr || base.kind() == CXCursor_ArraySubscriptExpr)
        && base.canonicalTypeKind() != CXType_Pointer);
    return new Event.PointerWrite(
        Stretch.of(write),
        Stretch.of(lvalue),
        member ? 0 : Syntax.scalarBytes(lvalue),
        Syntax.namesParameter(base) && Syntax.pointerOrArray(base)
            ? Optional.of(Variable.of(base.referenced()))
            : Optional.empty());
  }

  private static Event call(AstNode node) {
    boolean direct = node.referenced().kind() == CXCursor_FunctionDecl;
    String callee = direct ? node.spelling() : "";
    boolean writable = false;
    boolean callbacks = false;
    for (AstNode argument : node.children().subList(1, node.children().size())) {
      if (Syntax.pointerOrArray(argument)) {
        CXType pointee = clang_getPointeeType(argument.canonicalType());
        boolean function =
            pointee.kind() == CXType_FunctionProto || pointee.kind() == CXType_FunctionNoProto;
        callbacks |= function;
        writable |=
            !function
                && clang_isConstQualifiedType(pointee) == 0
                && !clang_getTypeSpelling(pointee).getString().endsWith("_IO_FILE")
                && Expressions.withoutParentheses(argument).kind() != CXCursor_StringLiteral;
      }
    }
    boolean library =
        callee.startsWith("__builtin_") || (direct && Cursors.inSystemHeader(node.referenced()));
    return new Event.Call(
        Stretch.of(node),
        callee,
        library,
        writable && !(library && READS_ONLY.matcher(callee).matches()),
        callbacks);
  }

  /** What is accessed, with a structure left out if its fields are all listed. */
  private List<Variable> variables() {
    Set<Variable> accessed = new LinkedHashSet<>();
    for (Event event : events.values()) {
      if (event instanceof Event.Access access && !untracked.contains(access.variable().object())) {
        accessed.add(access.variable());
      }
    }
    List<Variable> all =
        accessed.stream()
            .flatMap(each -> each.enclosing().dropWhile(outer -> !accessed.contains(outer)))
            .distinct()
            .toList();
    return all.stream()
        .filter(each -> fieldCounts.getOrDefault(each, Long.MAX_VALUE) > fieldsIn(all, each))
        .toList();
  }

  private static long fieldsIn(List<Variable> all, Variable structure) {
    return all.stream()
        .filter(
            each -> structure.contains(each) && each.path().size() == structure.path().size() + 1)
        .count();
  }
}
