package org.farkas.frontend.clang.declarations;

import static org.bytedeco.llvm.global.clang.*;
import static org.bytedeco.llvm.global.clang.CXType_IncompleteArray;
import static org.bytedeco.llvm.global.clang.clang_Cursor_isVariadic;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.Expressions;
import org.farkas.frontend.clang.ast.Syntax;
import org.farkas.source.CType;
import org.farkas.source.PointeeTypes;

/**
 * Collects what functions that the file does not define get through a {@code void *}: where all
 * calls that a function makes pass addresses of objects of one declared type, as in {@code
 * receive(queue, &message)}, that is what is written there. It also collects the arrays that such
 * functions get through any pointer.
 */
public final class WrittenArguments {
  private final CTypeReader types;
  private final Map<PointeeTypes.Argument, CType> all = new LinkedHashMap<>();

  private final ToIntFunction<AstNode> lines;

  public WrittenArguments(CTypeReader types, ToIntFunction<AstNode> lines) {
    this.lines = lines;
    this.types = types;
  }

  /** Adds the definition of a function. */
  public void add(AstNode definition) {
    String caller = DeclarationDescriber.irName(definition);
    Syntax.descendants(definition)
        .filter(node -> node.kind() == CXCursor_CallExpr)
        .forEachOrdered(node -> call(node, caller));
  }

  private void call(AstNode call, String caller) {
    CXCursor callee = call.referenced();
    if (clang_Cursor_isNull(callee) != 0
        || callee.kind() != CXCursor_FunctionDecl
        || Cursors.isDefined(callee)) {
      return;
    }
    String name = Cursors.name(callee);
    int parameters = Math.max(0, clang_Cursor_getNumArguments(callee));
    for (int i = 0; i < parameters && i + 1 < call.children().size(); i++) {
      CXType parameter =
          clang_getCanonicalType(clang_getCursorType(clang_Cursor_getArgument(callee, i)));
      if (parameter.kind() == CXType_Pointer || parameter.kind() == CXType_IncompleteArray) {
        AstNode argument = Expressions.withoutCasts(call.child(i + 1));
        boolean untyped =
            clang_getCanonicalType(clang_getPointeeType(parameter)).kind() == CXType_Void;
        CType type =
            array(argument, untyped)
                .or(() -> untyped ? addressed(argument) : Optional.empty())
                .orElseGet(CType.Void::new);
        all.merge(new PointeeTypes.Argument(caller, name, i), type, PointeeTypes::common);
        if (untyped) {
          all.merge(
              new PointeeTypes.Argument(caller, name, i, lines.applyAsInt(call)),
              type,
              PointeeTypes::common);
        }
      }
    }
    if (takesRequest(callee, parameters) && call.children().size() > parameters + 1) {
      CType type =
          addressed(Expressions.withoutCasts(call.child(parameters + 1)))
              .filter(_ -> call.children().size() == parameters + 2)
              .orElseGet(CType.Void::new);
      for (int line : List.of(0, lines.applyAsInt(call))) {
        all.merge(
            new PointeeTypes.Argument(caller, name, parameters, line), type, PointeeTypes::common);
      }
    }
  }

  /** Whether its variable arguments follow a number, as in {@code ioctl}, and not a format. */
  private boolean takesRequest(CXCursor callee, int parameters) {
    return parameters > 0
        && clang_Cursor_isVariadic(callee) != 0
        && types.read(clang_getCursorType(clang_Cursor_getArgument(callee, parameters - 1)))
            instanceof CType.Int last
        && last.widthBits() >= Integer.SIZE;
  }

  /** The type of an argument that is an array. A {@code void *} gets only arrays of numbers. */
  private Optional<CType> array(AstNode argument, boolean untyped) {
    return argument.canonicalType().kind() == CXType_ConstantArray
            && types.read(argument.type()) instanceof CType.Array array
            && array.sizeBytes() > 0
            && (!untyped || array.element() instanceof CType.Int)
        ? Optional.of(array)
        : Optional.empty();
  }

  /** The declared type of the object whose address an argument is. */
  private Optional<CType> addressed(AstNode address) {
    if (!address.unary(CXUnaryOperator_AddrOf)) {
      return Optional.empty();
    }
    CXType object = address.child(0).type();
    CType type = types.read(object);
    return type.sizeBytes() > 0 && nameable(clang_getCanonicalType(object), type)
        ? Optional.of(type)
        : Optional.empty();
  }

  /** Whether a stub can hold such objects; pointers to functions are left alone. */
  private static boolean nameable(CXType canonical, CType type) {
    return type instanceof CType.Pointer pointer
        ? pointer.pointee() instanceof CType.Void
            || nameable(clang_getCanonicalType(clang_getPointeeType(canonical)), pointer.pointee())
        : type instanceof CType.Int || PointeeUses.nameable(canonical, type);
  }

  Map<PointeeTypes.Argument, CType> all() {
    return all;
  }
}
