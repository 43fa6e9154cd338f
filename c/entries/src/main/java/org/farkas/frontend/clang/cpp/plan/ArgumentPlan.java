package org.farkas.frontend.clang.cpp.plan;

import static org.bytedeco.llvm.global.clang.CXType_FunctionProto;
import static org.bytedeco.llvm.global.clang.CXType_LValueReference;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.CXType_RValueReference;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.CXType_Void;
import static org.bytedeco.llvm.global.clang.clang_getArrayElementType;
import static org.bytedeco.llvm.global.clang.clang_getPointeeType;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.farkas.frontend.clang.cpp.declared.MemberUses;
import org.farkas.source.CType;
import org.farkas.source.CppArgument;
import org.farkas.source.CppCall;
import org.jspecify.annotations.NullMarked;

/** Chooses how one entry makes an argument of a type. Classes are left to {@link ObjectPlan}. */
@NullMarked
public final class ArgumentPlan {
  private static final int PREPARING_CALLS = 2;
  private static final int VECTOR_ELEMENTS = 4;
  private static final int VECTOR_OBJECTS = 2;
  private static final int SPAN_ELEMENTS = 8;
  static final int MOST_FIXED_ELEMENTS = 64;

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

    Place withoutCalls() {
      return new Place(prefix, depth, 0, kept, uses);
    }

    Place usedBy(MemberUses.Uses callee) {
      return new Place(prefix, depth, calls, kept, uses.and(callee));
    }
  }

  /** The unqualified name of the function under test. */
  final String unit;

  final ArgumentListPlan lists;
  private final CppFile file;
  private final EntrySignature signature;
  private final ObjectPlan objects;
  private final BufferPlan buffers;
  private final ContainerPlan containers;
  private final LibraryValuePlan values;
  private final ForeignClassPlan foreign;

  ArgumentPlan(CppFile file, EntrySignature signature, String unit) {
    this.unit = unit;
    this.file = file;
    this.signature = signature;
    this.objects = new ObjectPlan(file, signature, this);
    this.buffers = new BufferPlan(file, signature, this);
    this.containers = new ContainerPlan(file, signature, this);
    this.values = new LibraryValuePlan(file, signature, this);
    this.foreign = new ForeignClassPlan(file, signature, this);
    this.lists = new ArgumentListPlan(file, signature, this, buffers, containers);
  }

  AstNode node(CXCursor cursor) {
    return new AstNode(file.declarations().definitions().getFirst().unit(), cursor, null, -1);
  }

  /** Whether it is a class of a system header whose members can be read like the user's. */
  boolean isReadable(CXType type) {
    return ForeignClassPlan.isReadable(type);
  }

  /** The recipe for any other class of a system header, if there is one. */
  public Optional<CppArgument.Recipe> foreign(CXType type, int instance, String name, Place place) {
    return signature.attempt(() -> foreign.recipe(type, instance, name, place));
  }

  /** The call of a view's constructor with an array, if the other calls would not include it. */
  Optional<CppCall> view(CXType type, String name, Place place) {
    return buffers.view(type, name, place);
  }

  public ObjectPlan objects() {
    return objects;
  }

  CppCall call(CppCall.Form form, String callee, CXCursor function, List<CppArgument> arguments) {
    return new CppCall(
        signature.id(), form, callee, arguments, file.declarations().overloaded(function), "");
  }

  /** Makes a call one that prepares an object: tests compare its result if that is a number. */
  CppCall preparing(CppCall call, CXType result) {
    file.types().number(result).ifPresent(number -> signature.compare(call, number));
    if (result.kind() == CXType_Void) {
      signature.procedures().add(call.id());
    }
    return call;
  }

  public CppCall value(CppArgument argument) {
    return signature.call(CppCall.Form.VALUE, "", List.of(argument));
  }

  /**
   * A value in one of several forms, of which the last is the usual one.
   *
   * @param name for the selector
   * @param beyond describes the values that no form builds; empty if there are none
   */
  public CppArgument.Composed composed(
      String type, String name, List<CppArgument> parts, List<String> forms, String beyond) {
    int selector = forms.size() > 1 || !beyond.isEmpty() ? signature.selector(name) : -1;
    return new CppArgument.Composed(selector, type, parts, forms, forms.size() - 1, beyond);
  }

  /** The parts of a library value, if all types are supported. */
  public Optional<List<CppArgument>> parts(List<CXType> types, String name, Place place) {
    List<CppArgument> parts = new ArrayList<>();
    for (CXType each : types) {
      Optional<CppArgument> part = of(each, name + "_" + parts.size(), place.ofElement());
      if (part.isEmpty()) {
        return Optional.empty();
      }
      parts.add(part.get());
    }
    return Optional.of(parts);
  }

  /** A variable of a type, for a part that refers to it. */
  Optional<CppArgument> lvalue(CXType type, String name, Place place) {
    return file.types().read(type).isPresent()
        ? Optional.of(
            new CppArgument.Reference(
                signature.array(place.prefix() + name, file.types().pointerTo(type), 1),
                CppNames.of(type)))
        : held(type, "", name, place);
  }

  /**
   * An object that is passed as a variable.
   *
   * @param owner the type of a smart pointer that holds it, and may be null; or empty
   */
  Optional<CppArgument> held(CXType type, String owner, String name, Place place) {
    String passed = (owner.isEmpty() ? CppNames.of(type) : owner) + " &";
    return objects
        .argument(type, name, place.ofElement())
        .filter(each -> type.kind() == CXType_Record)
        .map(CppArgument.Instance.class::cast)
        .filter(it -> it.passing().owner().isEmpty() || owner.isEmpty())
        .map(
            it ->
                new CppArgument.Instance(
                    it.id(),
                    it.name(),
                    it.type(),
                    new CppArgument.Passing(
                        passed,
                        CppArgument.Use.OBJECT,
                        owner.isEmpty() ? it.passing().owner() : owner,
                        !owner.isEmpty() || it.passing().nullable()),
                    it.selector(),
                    it.recipes(),
                    -1,
                    it.beyond(),
                    List.of()));
  }

  /** The arguments of a call that builds an object. An unsupported one may keep its default. */
  public Optional<List<CppArgument>> of(AstNode function, Place outer) {
    return lists.of(function, outer);
  }

  /** Empty if the type is not supported. */
  public Optional<CppArgument> of(CXType type, String name, Place place) {
    if (CppTypes.isDependent(type)) {
      return Optional.empty();
    }
    return signature.attempt(
        () ->
            plain(type, place.prefix() + name)
                .or(() -> values.direct(type, name, place))
                .or(() -> signature.attempt(() -> library(type, name, place)))
                .or(() -> callback(type, place.prefix() + name))
                .or(
                    () ->
                        signature.attempt(
                            () -> new ReleasedPointerPlan(file, objects).of(type, name, place)))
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
    Optional<CppArgument> found =
        isIndirect(type)
            ? of(target, name + "_target", place.ofElement())
            : temporary(target, name, place);
    return found.map(value -> temporary ? value : objects.variable(type, name, value, place));
  }

  /** Whether it points or refers to a pointer to an object, or points to a smart pointer. */
  private static boolean isIndirect(CXType type) {
    CXType target = CppTypes.target(type);
    return (target.kind() == CXType_Pointer && !CppNames.of(target).contains("(*"))
        || (type.kind() == CXType_Pointer && CppTypes.isOwner(target));
  }

  /** An expression of a library type. */
  Optional<CppArgument> temporary(CXType type, String name, Place place) {
    Optional<String> text = CppTypes.text(type);
    if (text.isPresent()) {
      int characters = signature.value(place.prefix() + name, file.types().characters());
      CppArgument.Text string = new CppArgument.Text(characters, text.get());
      return Optional.of(
          place.depth() == 0 ? buffers.withNul(string, place.prefix() + name) : string);
    }
    if (ContainerPlan.handles(type)) {
      return containers.of(type, name, place);
    }
    return switch (CppTypes.template(type)) {
      case "std::span" -> span(type, place.prefix() + name);
      case "std::function", "boost::function" -> callback(type, place.prefix() + name);
      case "std::array" ->
          CppTypes.extent(type)
              .filter(length -> length <= MOST_FIXED_ELEMENTS)
              .flatMap(length -> elements(type, name, place, copies(type, length), false))
              .or(
                  () ->
                      CppTypes.extent(type).orElse(0) <= MOST_FIXED_ELEMENTS
                          ? Optional.empty()
                          : values.longArray(type, name, place));
      case "std::pair", "std::chrono::duration" ->
          elements(type, name, place, CppTypes.components(type), false);
      case "std::optional" -> elements(type, name, place, copies(type, 1), true);
      case "std::vector" -> {
        boolean plain = file.types().read(CppTypes.argument(type, 0)).isPresent();
        yield elements(
            type, name, place, copies(type, plain ? VECTOR_ELEMENTS : VECTOR_OBJECTS), true);
      }
      default -> values.of(type, name, place);
    };
  }

  private static List<CXType> copies(CXType container, int count) {
    return Collections.nCopies(count, CppTypes.argument(container, 0));
  }

  private Optional<CppArgument> elements(
      CXType type, String name, Place place, List<CXType> types, boolean fewer) {
    int size = fewer ? signature.selector(place.prefix() + name + "_size") : -1;
    boolean longer = CppTypes.template(type).equals("std::vector");
    return parts(types, name, place)
        .map(parts -> new CppArgument.Elements(size, CppNames.unqualified(type), parts, longer));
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
            : CppTypes.template(type).matches("(std|boost)::function")
                ? CppTypes.argument(type, 0)
                : type;
    if (function.kind() != CXType_FunctionProto) {
      return Optional.empty();
    }
    return Optional.of(
        new CppArgument.Callback(
            signature.selector(name), CppNames.unqualified(type), file.stubs().callback(function)));
  }
}
