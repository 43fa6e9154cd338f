package org.farkas.frontend.clang.cpp.plan;

import static org.bytedeco.llvm.global.clang.CXCursor_CXXMethod;
import static org.bytedeco.llvm.global.clang.CXCursor_FieldDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_UnionDecl;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isVirtual;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getOffsetOfField;
import static org.bytedeco.llvm.global.clang.clang_Cursor_isBitField;
import static org.bytedeco.llvm.global.clang.clang_getTypeDeclaration;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.ast.Expressions;
import org.farkas.frontend.clang.cpp.declared.CppClasses;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.farkas.frontend.clang.cpp.declared.EigenTypes;
import org.farkas.frontend.clang.cpp.declared.PlainTypes;
import org.farkas.source.CType;
import org.farkas.source.CppEntry.View;
import org.farkas.source.tree.Expression;
import org.farkas.source.tree.Expression.Index;
import org.farkas.source.tree.Expression.Member;
import org.farkas.source.tree.Expression.Name;
import org.farkas.source.tree.Expression.NotNull;
import org.farkas.source.tree.Expression.Pointee;
import org.farkas.source.tree.Expression.Text;
import org.jspecify.annotations.NullMarked;

/** The parts of one value that tests compare. */
@NullMarked
final class ResultViews {
  private static final int CHARACTERS = 64;
  private static final int ELEMENTS = 16;
  private static final int OTHER_ELEMENTS = 4;
  private static final int MOST_DEPTH = 3;
  private static final CType SIZE = CType.Int.UNSIGNED;

  /** A part, which exists if the member {@code guard} is empty or greater than {@code index}. */
  private record Part(Expression path, Expression read, String guard, int index, int depth) {
    Part then(UnaryOperator<Expression> step) {
      return inner(step, guard, index);
    }

    Part member(String name) {
      return then(it -> new Member(it, name));
    }

    Part call(String method) {
      return then(it -> it.call(method));
    }

    Part element(UnaryOperator<Expression> array, String size, int position) {
      return inner(it -> new Index(array.apply(it), Integer.toString(position)), size, position);
    }

    Part inner(UnaryOperator<Expression> step, String size, int position) {
      return new Part(step.apply(path), step.apply(read), size, position, depth + 1);
    }
  }

  private final CppFile file;
  private final EntrySignature signature;
  private final String name;
  private final List<View> views = new ArrayList<>();

  ResultViews(CppFile file, EntrySignature signature, String name) {
    this.name = name;
    this.file = file;
    this.signature = signature;
  }

  /** A view comes after the one that guards it. */
  List<View> of(CXType type) {
    add(CppTypes.referred(type), new Part(View.WHOLE, View.WHOLE, "", 0, 0));
    return List.copyOf(views);
  }

  private String view(CType type, Part part) {
    views.add(
        new View(
            signature.member(part.path().replace(View.WHOLE, new Name(name)).text(), type),
            part.path(),
            part.guard(),
            part.index(),
            part.read()));
    return views.getLast().member();
  }

  private void add(CXType type, Part part) {
    Optional<CType> plain = file.types().read(type);
    if (plain.isPresent()) {
      plain
          .filter(each -> !(each instanceof CType.Array))
          .filter(each -> part.depth() == 0 || !each.containsPointer())
          .ifPresent(each -> view(each, part));
    } else if (type.kind() == CXType_Pointer && part.depth() == 0) {
      view(PlainTypes.BOOL, part.inner(NotNull::new, "", 0));
    } else if (part.depth() > MOST_DEPTH || (part.depth() > 0 && !signature.hasRoomForParts())) {
      return;
    } else if (CppTypes.text(type).isPresent()) {
      view(
          new CType.Array(CType.Int.CHAR, CHARACTERS),
          part.inner(it -> it, view(SIZE, part.call("size")), 0));
    } else if (numbers(type, part)) {
      return;
    } else if (file.classes().isUsers(type)) {
      members(type, part);
    } else {
      library(type, part);
    }
  }

  /** Adds the parts of a library type that consists of numbers. Returns whether it is one. */
  private boolean numbers(CXType type, Part part) {
    CXType first = CppTypes.argument(type, 0);
    List<UnaryOperator<Expression>> parts =
        CppTypes.template(type).equals("std::complex")
            ? List.of(it -> it.call("real"), it -> it.call("imag"))
            : EigenTypes.coefficients(type, ELEMENTS);
    Optional<UnaryOperator<Expression>> elements = EigenTypes.dynamicElements(type);
    parts.forEach(each -> add(first, part.then(each)));
    if (CppTypes.template(type).equals("std::chrono::time_point")) {
      add(CppTypes.argument(type, 1), part.call("time_since_epoch"));
    } else if (CppNames.unqualified(type).matches("(std|boost::system)::error_code")) {
      view(LibraryValuePlan.INT, part.call("value"));
    } else if (CppNames.unqualified(type).matches("std::bitset<([1-5]?\\d|6[0-4])(UL?)?>")) {
      view(LibraryValuePlan.BITS, part.call("to_ullong"));
    } else if (elements.isPresent()) {
      String size = view(LibraryValuePlan.INT, part.call("size"));
      for (int i = 0; i < (part.depth() == 0 ? ELEMENTS : OTHER_ELEMENTS); i++) {
        add(first, part.element(elements.get(), size, i));
      }
    } else {
      return !parts.isEmpty();
    }
    return true;
  }

  private void library(CXType type, Part part) {
    switch (CppTypes.template(type)) {
      case "std::optional" ->
          add(
              CppTypes.argument(type, 0),
              part.inner(Pointee::new, view(PlainTypes.BOOL, part.call("has_value")), 0));
      case "std::unique_ptr" ->
          add(
              CppTypes.argument(type, 0),
              part.inner(Pointee::new, view(PlainTypes.BOOL, part.then(NotNull::new)), 0));
      case "std::pair" -> {
        add(CppTypes.argument(type, 0), part.member("first"));
        add(CppTypes.argument(type, 1), part.member("second"));
      }
      case "std::chrono::duration" -> add(CppTypes.argument(type, 0), part.call("count"));
      case "std::vector", "std::array", "std::span" -> {
        CXType element = CppTypes.argument(type, 0);
        String size = view(SIZE, part.call("size"));
        boolean many = part.depth() == 0 && file.types().number(element).isPresent();
        int count =
            Math.min(many ? ELEMENTS : OTHER_ELEMENTS, CppTypes.extent(type).orElse(ELEMENTS));
        for (int i = 0; i < count; i++) {
          add(element, part.element(it -> it, size, i));
        }
      }
      default -> {}
    }
  }

  /** The public members, and the methods that only return a member. */
  private void members(CXType type, Part part) {
    for (AstNode field : file.classes().visible(type, CXCursor_FieldDecl)) {
      if (!field.spelling().isEmpty()
          && clang_getTypeDeclaration(type).kind() != CXCursor_UnionDecl) {
        add(field.canonicalType(), part.member(field.spelling()));
      }
    }
    Set<String> names = new HashSet<>();
    for (AstNode method : file.classes().methods(type)) {
      CXType result = CppTypes.result(method.cursor());
      if (CppClasses.isGetter(method)
          && (CppClasses.isConst(method) || (part.depth() == 0 && !CTypeReader.constant(type)))
          && clang_CXXMethod_isVirtual(method.cursor()) == 0
          && names.add(method.spelling())) {
        Part call = part.call(method.spelling());
        field(type, method, part, call)
            .map(read -> new Part(call.path(), read, call.guard(), call.index(), call.depth()))
            .ifPresent(each -> add(CppTypes.referred(result), each));
      }
    }
  }

  /** An expression for the member that a getter returns unconverted, which may be private. */
  private Optional<Expression> field(CXType type, AstNode getter, Part object, Part call) {
    CppClasses classes = file.classes();
    AstNode returned = getter.definition().orElseThrow().lastChild().child(0).child(0);
    String name = Expressions.withoutParentheses(returned).spelling();
    String result = CppNames.unqualified(CppTypes.referred(CppTypes.result(getter.cursor())));
    List<CXType> owners =
        classes.hierarchy(type).stream()
            .filter(each -> classes.own(each, CXCursor_CXXMethod).contains(getter))
            .flatMap(each -> classes.hierarchy(each).stream())
            .toList();
    for (CXType owner : owners) {
      for (AstNode field : classes.own(owner, CXCursor_FieldDecl)) {
        if (field.spelling().equals(name)) {
          long bits = clang_Cursor_getOffsetOfField(field.cursor());
          boolean inherited = !CppNames.unqualified(owner).equals(CppNames.unqualified(type));
          String cast = inherited ? "(const %s &)".formatted(CppNames.unqualified(owner)) : "";
          return bits >= 0
                  && clang_Cursor_isBitField(field.cursor()) == 0
                  && CppNames.unqualified(field.canonicalType()).equals(result)
                  && (!inherited || CppTypes.isSpellable(owner))
              ? Optional.of(
                  Expression.form(
                      "__farkas_field<decltype(%s)>(%s%s, %s)",
                      call.path(),
                      new Text(cast),
                      object.read(),
                      new Text(Long.toString(bits / 8))))
              : Optional.empty();
        }
      }
    }
    return Optional.empty();
  }
}
