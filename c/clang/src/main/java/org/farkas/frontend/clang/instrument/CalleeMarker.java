package org.farkas.frontend.clang.instrument;

import static org.bytedeco.llvm.global.clang.CXBinaryOperator_Add;
import static org.bytedeco.llvm.global.clang.CXCursor_ArraySubscriptExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CStyleCastExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CallExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_DeclRefExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_FunctionDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_IntegerLiteral;
import static org.bytedeco.llvm.global.clang.CXCursor_MemberRefExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_ParenExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_TypeRef;
import static org.bytedeco.llvm.global.clang.CXCursor_UnaryExpr;
import static org.bytedeco.llvm.global.clang.CXUnaryOperator_AddrOf;
import static org.bytedeco.llvm.global.clang.CXUnaryOperator_Deref;
import static org.bytedeco.llvm.global.clang.clang_isVolatileQualifiedType;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.bytedeco.llvm.clang.CXCursor;
import org.farkas.exec.library.LibraryModels;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.Expressions;
import org.farkas.source.CType;
import org.farkas.testcase.StubNames;
import org.jspecify.annotations.NullMarked;

/** Marks the calls in C that generated tests may stub, to record what they return and write. */
@NullMarked
final class CalleeMarker {
  private static final int MAX_OUTPUTS = 6;

  /** These functions depend on the frame or the place of their call. */
  private static final Pattern UNFIT = Pattern.compile("_[_m].*|.*(alloca|jmp|fork|context)");

  private final String text;
  private final CTypeReader types;
  private final PointerTable table;
  private final Set<String> defined;
  private final List<Site> sites;
  private final List<CallMarks.Callee> all = new ArrayList<>();

  /**
   * Prepares for a preprocessed text.
   *
   * @param defined the functions with a body in it
   * @param sites gets the marks
   */
  CalleeMarker(
      String text, CTypeReader types, PointerTable table, Set<String> defined, List<Site> sites) {
    this.text = text;
    this.types = types;
    this.table = table;
    this.defined = defined;
    this.sites = sites;
  }

  List<CallMarks.Callee> all() {
    return all;
  }

  void addCallsIn(AstNode node) {
    if (node.kind() == CXCursor_UnaryExpr || Expressions.unevaluatedCall(node)) {
      return;
    }
    // A compound literal would end with the statement expression that the mark puts around it.
    if (node.kind() == CXCursor_CallExpr && text.indexOf('{', node.start(), node.end()) < 0) {
      CType callee = types.read(node.child(0).type());
      if (callee instanceof CType.Pointer pointer
          && pointer.pointee() instanceof CType.Function type) {
        stubOf(node, type).ifPresent(stub -> mark(node, stub, type));
      }
    }
    node.children().forEach(this::addCallsIn);
  }

  private Optional<String> stubOf(AstNode call, CType.Function type) {
    CXCursor callee = call.referenced();
    if (callee.kind() != CXCursor_FunctionDecl) {
      return Optional.of(StubNames.forPointerTo(type));
    }
    return Optional.of(Cursors.name(callee))
        .filter(name -> !defined.contains(name) && !UNFIT.matcher(name).matches())
        .filter(name -> LibraryModels.treatment(name) == LibraryModels.Treatment.STUB);
  }

  private void mark(AstNode call, String stub, CType.Function type) {
    int number = all.size();
    boolean returns = !(type.result() instanceof CType.Void);
    List<Integer> outputs = new ArrayList<>();
    List<CType> rootTypes = new ArrayList<>(List.of(type.result()));
    StringBuilder before = new StringBuilder("({ ");
    StringBuilder copies = new StringBuilder();
    StringBuilder roots = new StringBuilder(returns ? "&__farkas_copy" : "0");
    for (int i = 0; i < Math.min(type.parameters().size(), call.children().size() - 1); i++) {
      AstNode argument = call.child(i + 1);
      if (isOutput(type.parameters().get(i))
          && hasNoEffects(argument)
          && outputs.size() < MAX_OUTPUTS) {
        String name = "__farkas_output%d_%d".formatted(number, i);
        before.append(
            "const void *%s = (const void *)(%s); "
                .formatted(name, text.substring(argument.start(), argument.end())));
        copies.append("const void *__farkas_copy%d = %s; ".formatted(i, name));
        roots.append(", &__farkas_copy").append(i);
        outputs.add(i);
        rootTypes.add(type.parameters().get(i));
      }
    }
    if (!returns && outputs.isEmpty()) {
      return;
    }
    String result = returns ? "__farkas_result" + number : "(void)0";
    if (returns) {
      before.append("__auto_type %s = ".formatted(result));
      copies.append("__auto_type __farkas_copy = %s; ".formatted(result));
    }
    String after =
        ("; if (__farkas_listening()) { %sconst void *__farkas_roots[] = {%s};"
                + " __farkas_returned(&__farkas_this_unit, %d, %d, __farkas_roots); } %s; })")
            .formatted(copies, roots, number, table.list(rootTypes), result);
    sites.add(new Site.Text(call.start(), call.end(), before.toString(), after));
    all.add(new CallMarks.Callee(stub, outputs));
  }

  private static boolean isOutput(CType type) {
    return type instanceof CType.Pointer pointer
        && !pointer.pointeeConst()
        && (pointer.pointee().sizeBytes() > 0 || pointer.pointee() instanceof CType.Void);
  }

  /** Whether an argument can be evaluated a second time, before the other arguments. */
  private static boolean hasNoEffects(AstNode node) {
    boolean plain =
        switch (node.kind()) {
          case CXCursor_DeclRefExpr,
              CXCursor_MemberRefExpr,
              CXCursor_ArraySubscriptExpr,
              CXCursor_ParenExpr,
              CXCursor_CStyleCastExpr,
              CXCursor_IntegerLiteral,
              CXCursor_TypeRef ->
              true;
          default ->
              Expressions.implicitCast(node)
                  || node.unary(CXUnaryOperator_AddrOf)
                  || node.unary(CXUnaryOperator_Deref)
                  || node.binary(CXBinaryOperator_Add);
        };
    return plain
        && clang_isVolatileQualifiedType(node.canonicalType()) == 0
        && node.children().stream().allMatch(CalleeMarker::hasNoEffects);
  }
}
