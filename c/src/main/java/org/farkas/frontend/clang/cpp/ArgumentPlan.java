package org.farkas.frontend.clang.cpp;

import static org.bytedeco.llvm.global.clang.CXCursor_ParmDecl;
import static org.bytedeco.llvm.global.clang.CXType_FunctionProto;
import static org.bytedeco.llvm.global.clang.CXType_LValueReference;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.CXType_RValueReference;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getArgument;
import static org.bytedeco.llvm.global.clang.clang_getArrayElementType;
import static org.bytedeco.llvm.global.clang.clang_getCursorSpelling;
import static org.bytedeco.llvm.global.clang.clang_getPointeeType;
import static org.bytedeco.llvm.global.clang.clang_isExpression;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.source.CType;
import org.farkas.source.CppArgument;
import org.farkas.source.CppCall;
import org.jspecify.annotations.NullMarked;

/** Chooses how one entry makes an argument of a type. Classes are left to {@link ObjectPlan}. */
@NullMarked
final class ArgumentPlan {
  private static final int PREPARING_CALLS = 2;
  private static final int VECTOR_ELEMENTS = 4;
  private static final int VECTOR_OBJECTS = 2;
  private static final int SPAN_ELEMENTS = 8;
  private static final int MOST_FIXED_ELEMENTS = 64;

  /**
   * Where an argument is needed.
   *
   * @param prefix of the names of the entry's parameters
   * @param depth how many objects it is part of
   * @param calls how many calls may prepare an object here
   * @param kept whether the callee may keep a reference, so that a temporary will not do
   * @param uses what the unit and the other callees that get it do
   */
  record Place(String prefix, int depth, int calls, boolean kept, MemberUses.Uses uses) {
    /** The place of the unit's own arguments. */
    static Place ofUnit(MemberUses.Uses uses) {
      return new Place("", 0, PREPARING_CALLS, false, uses);
    }

    Place keeping() {
      return new Place(prefix, depth, calls, true, uses);
    }

    /** The place of an argument of a call that builds something here. */
    Place within(String name, int preparingCalls) {
      return new Place(prefix + name + "_", depth + 1, preparingCalls, true, uses);
    }

    Place ofElement() {
      return new Place(prefix, depth + 1, Math.min(1, calls), true, uses);
    }

    Place usedBy(MemberUses.Uses callee) {
      return new Place(prefix, depth, calls, kept, uses.and(callee));
    }
  }

  private final CppFile file;
  private final EntrySignature signature;
  private final ObjectPlan objects;

  ArgumentPlan(CppFile file, EntrySignature signature) {
    this.file = file;
    this.signature = signature;
    this.objects = new ObjectPlan(file, signature, this);
  }

  ObjectPlan objects() {
    return objects;
  }

  static String parameterName(CXCursor function, int index) {
    String name = clang_getCursorSpelling(clang_Cursor_getArgument(function, index)).getString();
    return name.matches("\\w+") ? name : "argument" + (index + 1);
  }

  CppCall call(CppCall.Form form, String callee, CXCursor function, List<CppArgument> arguments) {
    return new CppCall(
        signature.id(), form, callee, arguments, file.declarations().overloaded(function), "");
  }

  CppCall value(CppArgument argument) {
    return new CppCall(signature.id(), CppCall.Form.VALUE, "", List.of(argument), false, "");
  }

  /** The arguments of a call that builds an object. An unsupported one may keep its default. */
  Optional<List<CppArgument>> of(CXType owner, AstNode function, Place outer) {
    Place place = outer.usedBy(file.uses().of(function.spelling()));
    return signature.attempt(
        () -> {
          List<CppArgument> all = new ArrayList<>();
          for (CXType type : CppTypes.parameters(CppTypes.of(function.cursor()))) {
            Optional<CppArgument> next =
                member(owner, type, parameterName(function.cursor(), all.size()), place);
            if (next.isEmpty()) {
              return Optional.of(all).filter(_ -> hasDefault(function, all.size()));
            }
            all.add(next.get());
          }
          return Optional.of(all);
        });
  }

  /** An argument whose type may depend on the parameters of its class's template. */
  private Optional<CppArgument> member(CXType owner, CXType type, String name, Place place) {
    if (type.kind() == CXType_Pointer && CppTypes.isDependent(type)) {
      CXType pointee = CppTypes.within(owner, clang_getPointeeType(type));
      return file.types()
          .read(pointee)
          .filter(each -> !(each instanceof CType.Array))
          .map(_ -> signature.value(place.prefix() + name, file.types().pointerTo(pointee)))
          .map(index -> new CppArgument.Value(index, CppNames.of(pointee) + " *"));
    }
    return of(CppTypes.within(owner, type), name, place);
  }

  private static boolean hasDefault(AstNode function, int index) {
    return function.written().children().stream()
        .filter(each -> each.kind() == CXCursor_ParmDecl)
        .skip(index)
        .limit(1)
        .flatMap(each -> each.children().stream())
        .anyMatch(each -> clang_isExpression(each.kind()) != 0);
  }

  /** Empty if the type is not supported. */
  Optional<CppArgument> of(CXType type, String name, Place place) {
    if (CppTypes.isDependent(type)) {
      return Optional.empty();
    }
    return signature.attempt(
        () ->
            plain(type, place.prefix() + name)
                .or(() -> library(type, name, place))
                .or(() -> callback(type, place.prefix() + name))
                .or(() -> objects.argument(type, name, place)));
  }

  private Optional<CppArgument> plain(CXType type, String name) {
    CXType value = CppTypes.referred(type);
    if (type.kind() == CXType_LValueReference && file.classes().mayBeCastDown(value)) {
      return Optional.empty();
    }
    if (type.kind() == CXType_LValueReference
        && file.types().read(value).orElse(null) instanceof CType.Array array
        && array.count() > 1
        && !(array.element() instanceof CType.Array)) {
      CType.Pointer pointer = file.types().pointerTo(clang_getArrayElementType(value));
      return Optional.of(
          new CppArgument.Reference(
              signature.array(name, pointer, (int) array.count()), CppNames.of(value)));
    }
    return file.types()
        .read(value)
        .filter(each -> !(each instanceof CType.Array))
        .filter(each -> type.kind() != CXType_RValueReference || !(each instanceof CType.Record))
        .map(
            each ->
                type.kind() == CXType_LValueReference
                    ? new CppArgument.Reference(
                        signature.array(name, file.types().pointerTo(value), 1), CppNames.of(value))
                    : new CppArgument.Value(signature.value(name, each), CppNames.of(value)));
  }

  /** A value of the standard library: a temporary if that will do, else a variable. */
  private Optional<CppArgument> library(CXType type, String name, Place place) {
    CXType target = CppTypes.target(type);
    boolean temporary =
        type.kind() == CXType_LValueReference
            ? CTypeReader.constant(target) && !place.kept()
            : type.kind() != CXType_Pointer;
    return temporary(target, name, place)
        .map(value -> temporary ? value : objects.variable(type, name, value, place));
  }

  /** An expression of a library type. */
  Optional<CppArgument> temporary(CXType type, String name, Place place) {
    Optional<String> text = CppTypes.text(type);
    if (text.isPresent()) {
      int characters = signature.value(place.prefix() + name, file.types().characters());
      return Optional.of(new CppArgument.Text(characters, text.get()));
    }
    return switch (CppTypes.template(type)) {
      case "std::span" -> span(type, place.prefix() + name);
      case "std::function" -> callback(type, place.prefix() + name);
      case "std::array" ->
          CppTypes.extent(type)
              .filter(length -> length <= MOST_FIXED_ELEMENTS)
              .flatMap(length -> elements(type, name, place, copies(type, length), false));
      case "std::pair" ->
          elements(
              type,
              name,
              place,
              List.of(CppTypes.argument(type, 0), CppTypes.argument(type, 1)),
              false);
      case "std::chrono::duration" -> elements(type, name, place, copies(type, 1), false);
      case "std::optional" -> elements(type, name, place, copies(type, 1), true);
      case "std::vector" -> {
        boolean plain = file.types().read(CppTypes.argument(type, 0)).isPresent();
        yield elements(
            type, name, place, copies(type, plain ? VECTOR_ELEMENTS : VECTOR_OBJECTS), true);
      }
      default -> Optional.empty();
    };
  }

  private static List<CXType> copies(CXType container, int count) {
    return Collections.nCopies(count, CppTypes.argument(container, 0));
  }

  private Optional<CppArgument> elements(
      CXType type, String name, Place place, List<CXType> types, boolean fewer) {
    int size = fewer ? signature.selector(place.prefix() + name + "_size") : -1;
    Place inner = place.ofElement();
    List<CppArgument> elements = new ArrayList<>();
    for (CXType each : types) {
      Optional<CppArgument> element = of(each, name + "_" + elements.size(), inner);
      if (element.isEmpty()) {
        return Optional.empty();
      }
      elements.add(element.get());
    }
    return Optional.of(
        new CppArgument.Elements(
            size,
            CppNames.unqualified(type),
            elements,
            CppTypes.template(type).equals("std::vector")));
  }

  private Optional<CppArgument> span(CXType type, String name) {
    CXType element = CppTypes.argument(type, 0);
    Optional<Integer> extent = CppTypes.extent(type);
    int capacity = extent.orElse(SPAN_ELEMENTS);
    if (file.types().read(element).filter(each -> !(each instanceof CType.Array)).isEmpty()
        || capacity < 1
        || capacity > MOST_FIXED_ELEMENTS) {
      return Optional.empty();
    }
    return Optional.of(
        new CppArgument.Span(
            signature.array(name, file.types().pointerTo(element), capacity),
            extent.isPresent() ? -1 : signature.selector(name + "_size"),
            capacity,
            "std::span<%s%s>"
                .formatted(CppNames.of(element), extent.map(each -> ", " + each).orElse("")),
            CppNames.of(element)));
  }

  private Optional<CppArgument> callback(CXType type, String name) {
    CXType function =
        type.kind() == CXType_Pointer
            ? clang_getPointeeType(type)
            : CppTypes.template(type).equals("std::function") ? CppTypes.argument(type, 0) : type;
    if (function.kind() != CXType_FunctionProto) {
      return Optional.empty();
    }
    return Optional.of(
        new CppArgument.Callback(
            signature.selector(name), CppNames.unqualified(type), file.stubs().callback(function)));
  }
}
