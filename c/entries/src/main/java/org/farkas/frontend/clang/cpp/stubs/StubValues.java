package org.farkas.frontend.clang.cpp.stubs;

import static org.bytedeco.llvm.global.clang.CXCursor_CXXMethod;
import static org.bytedeco.llvm.global.clang.CXCursor_Destructor;
import static org.bytedeco.llvm.global.clang.CXCursor_EnumConstantDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_FieldDecl;
import static org.bytedeco.llvm.global.clang.CXType_ConstantArray;
import static org.bytedeco.llvm.global.clang.CXType_Enum;
import static org.bytedeco.llvm.global.clang.CXType_FunctionProto;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.CXType_RValueReference;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.clang_getArrayElementType;
import static org.bytedeco.llvm.global.clang.clang_getEnumConstantDeclValue;
import static org.bytedeco.llvm.global.clang.clang_getNumElements;
import static org.bytedeco.llvm.global.clang.clang_getUnqualifiedType;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.cpp.declared.CppClasses;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.farkas.source.CType;
import org.farkas.source.CppArgument;
import org.jspecify.annotations.NullMarked;

/**
 * Writes the C++ that makes a value of any type inside one stub, or for one variable. The value is
 * built from {@link PlannedValues} if there are any, else from zeros. A stub that uses this is
 * incomplete, so no proof depends on these choices.
 */
@NullMarked
public final class StubValues {
  private static final int MOST_DEPTH = 4;
  private static final int MOST_ELEMENTS = 8;
  private static final int BUFFER_BYTES = 32;
  private static final Pattern ONLY_RETURN = Pattern.compile("return ([^;]*);");

  private final StubContext file;
  private final StubPlan plan;
  private final Optional<PlannedValues> planned;
  private final StubInstances objects;
  private Set<String> needs = new LinkedHashSet<>();
  private boolean alwaysNullable;
  private int depth;

  /**
   * Starts one definition.
   *
   * @param scope the class whose private members it may use
   */
  public StubValues(StubPlan plan, Optional<CXType> scope, Optional<PlannedValues> planned) {
    this.file = plan.context();
    this.plan = plan;
    this.planned = planned;
    this.objects = new StubInstances(plan, this, scope.map(CppNames::unqualified).orElse(""));
  }

  /** Makes values from zeros for the same definition. */
  StubValues zeros() {
    StubValues zeros = new StubValues(plan, Optional.empty(), Optional.empty());
    zeros.needs = needs;
    return zeros;
  }

  /** The arguments for a pointer to bytes and their number; none for other types. */
  List<String> buffer(CXType pointer, CXType length, String name) {
    boolean fits =
        pointer.kind() == CXType_Pointer
            && isByte(CppTypes.target(pointer))
            && file.types().number(length).orElse(null) instanceof CType.Int it
            && it.sizeBytes() > 1;
    if (!fits || source().isEmpty()) {
      return List.of();
    }
    PlannedValues from = source().orElseThrow();
    String array = "__typeof__(unsigned char[%d]) ".formatted(BUFFER_BYTES);
    String bytes = from.add(name, new CType.Array(CppArgument.SELECTOR, BUFFER_BYTES), array);
    String size = from.number(name + "_size");
    return List.of(
        "[&] { static unsigned char bytes[%d]; return static_cast<%s>(__builtin_memcpy(bytes, %s, sizeof bytes)); }()"
            .formatted(BUFFER_BYTES, CppNames.unqualified(pointer), bytes),
        "static_cast<%1$s>(%2$s < %3$d ? %2$s : %3$d)"
            .formatted(CppNames.unqualified(length), size, BUFFER_BYTES));
  }

  /** Whether a class has only numbers and pointers to them, and can be assigned to. */
  private boolean isView(CXType type) {
    CppClasses classes = file.classes();
    return classes.hierarchy(type).size() == 1
        && !classes.isPolymorphic(type)
        && classes.own(type, CXCursor_Destructor).isEmpty()
        && classes.own(type, CXCursor_CXXMethod).stream()
            .filter(each -> each.spelling().equals("operator="))
            .allMatch(each -> CppClasses.isAvailable(each) && CppNames.isPublic(each.cursor()))
        && classes.own(type, CXCursor_FieldDecl).stream()
            .map(each -> each.canonicalType())
            .allMatch(each -> !CTypeReader.constant(each) && file.types().read(each).isPresent());
  }

  private boolean isByte(CXType type) {
    return file.types().number(type).filter(each -> each.sizeBytes() == 1).isPresent();
  }

  /** Whether it points to bytes that the file deletes, so that no input may stand for them. */
  private boolean isDeletedBuffer(CXType type) {
    return type.kind() == CXType_Pointer
        && isByte(CppTypes.target(type))
        && file.seen().deletes(CppTypes.target(type));
  }

  public StubInstances objects() {
    return objects;
  }

  /** The fakes and callbacks that the text so far names. */
  public Set<String> needs() {
    return needs;
  }

  /** Where further values come from, if there is room for them. */
  public Optional<PlannedValues> source() {
    return planned.filter(each -> each.hasRoom() && depth < MOST_DEPTH);
  }

  /** Makes pointers null unless a test plans otherwise; constructors could else recurse forever. */
  void preferNull() {
    alwaysNullable = true;
  }

  /** An expression of exactly this type; empty if there is none. */
  public Optional<String> expression(CXType type, String name) {
    return expression(type, () -> statements(type, name));
  }

  private Optional<String> expression(CXType type, Supplier<Optional<String>> statements) {
    depth++;
    Optional<String> body = depth > 2 * MOST_DEPTH ? Optional.empty() : statements.get();
    depth--;
    return body.map(
        text -> {
          Matcher single = ONLY_RETURN.matcher(text);
          return single.matches()
              ? single.group(1)
              : "[%s]() -> %s { %s }()"
                  .formatted(planned.isPresent() ? "&" : "", CppNames.of(type), text);
        });
  }

  /** The same for a raw or smart pointer that is not null, if an object can be built. */
  public Optional<String> nonNull(CXType type, String name) {
    boolean raw = type.kind() == CXType_Pointer && file.types().read(type).isEmpty();
    return raw || CppTypes.isOwner(type)
        ? expression(type, () -> pointee(type, name, false)).or(() -> expression(type, name))
        : expression(type, name);
  }

  /** Statements that return a value of this type. */
  Optional<String> statements(CXType type, String name) {
    if (CppTypes.isDependent(type)) {
      return Optional.empty();
    }
    if (CppTypes.isReference(type)) {
      return reference(type, name);
    }
    Optional<CType> plain = file.types().read(type).filter(StubPlan::isResult);
    if (isDeletedBuffer(type) && source().isPresent() && alwaysNullable) {
      String element = CppNames.unqualified(CppTypes.target(type));
      return Optional.of(
          unless(source().get(), name, type)
              + "return new %s[%d]();".formatted(element, BUFFER_BYTES));
    }
    if (plain.isPresent() && source().isPresent()) {
      return returning(source().get().add(name, plain.get(), declarable(type)));
    }
    if (type.kind() == CXType_Pointer || CppTypes.isOwner(type)) {
      return pointer(type, name, false);
    }
    if (type.kind() != CXType_Record) {
      return returning(
          source().flatMap(it -> enumerator(type, name, it)).orElse(ZeroValues.of(type)));
    }
    return source()
        .flatMap(from -> new StubLibraryValues(this, file, from, type, name).statements())
        .or(
            () ->
                file.classes().isUsers(type) && plain.isEmpty()
                    ? objects.value(type, name)
                    : returning(ZeroValues.of(type)));
  }

  /** Tests cannot name a private enumeration, so they plan the number of an enumerator. */
  private Optional<String> enumerator(CXType type, String name, PlannedValues from) {
    if (type.kind() != CXType_Enum) {
      return Optional.empty();
    }
    List<Long> values =
        file.types().members(type).stream()
            .filter(each -> each.kind() == CXCursor_EnumConstantDecl)
            .map(each -> clang_getEnumConstantDeclValue(each.cursor()))
            .toList();
    long count = LongStream.range(0, values.size()).takeWhile(values::contains).count();
    return Optional.of(type)
        .filter(_ -> count > 1 && !CppNames.of(type).contains("("))
        .map(_ -> from.number(name))
        .map(it -> "static_cast<%s>(%s %% %d)".formatted(CppNames.unqualified(type), it, count));
  }

  private static String declarable(CXType type) {
    return CppTypes.declarable(clang_getUnqualifiedType(type));
  }

  private static Optional<String> returning(String expression) {
    return Optional.of("return %s;".formatted(expression));
  }

  /** All calls refer to the object that the first one has built. */
  private Optional<String> reference(CXType type, String name) {
    CXType target = CppTypes.referred(type);
    String result =
        type.kind() == CXType_RValueReference
            ? "static_cast<%s>(object)".formatted(CppNames.of(type))
            : "object";
    Optional<String> object;
    if (isObject(target)) {
      object = objects.shared(target, name, true);
    } else if (source().isEmpty()
        || (file.types().read(target).filter(StubPlan::isResult).isEmpty()
            && target.kind() != CXType_Pointer
            && !StubLibraryValues.has(target))) {
      object =
          Optional.of(
              "static %sobject%s;".formatted(declarable(target), ZeroValues.initialiser(target)));
    } else {
      object =
          expression(target, name)
              .map(value -> "static %sobject = %s;".formatted(declarable(target), value));
    }
    return object.map(each -> "%s return %s;".formatted(each, result));
  }

  /**
   * Statements that return a raw or smart pointer. It can be null only if the file tests such
   * pointers; elsewhere null would only yield false alarms.
   *
   * @param owned whether the caller gets to delete the object
   */
  public Optional<String> pointer(CXType type, String name, boolean owned) {
    Optional<String> none = returning(ZeroValues.of(type));
    Optional<PlannedValues> from = source();
    if (from.isEmpty()) {
      return none;
    }
    return pointee(type, name, owned)
        .map(body -> isNullable(type) ? unless(from.get(), name, type) + body : body)
        .or(() -> none);
  }

  /**
   * Statements that return a shared or weak pointer. Later calls return the same object, unless a
   * test plans a new one. Empty if no object can be built.
   */
  Optional<String> kept(CXType type, CXType target, String name) {
    String owner = "std::shared_ptr<%s>".formatted(CppNames.of(target));
    boolean nullable = isNullable(type) || CppTypes.template(type).equals("std::weak_ptr");
    return source()
        .flatMap(
            from ->
                owned(target, name, owner)
                    .map(
                        body ->
                            "static %s kept; if (%s) kept = [&]() -> %1$s { %s }(); return %s(kept);"
                                .formatted(
                                    owner,
                                    nullable
                                        ? from.flag("has_" + name)
                                        : "!kept || " + from.flag("new_" + name),
                                    body,
                                    CppNames.unqualified(type))));
  }

  /** Statements that return a new object in a smart pointer. */
  private Optional<String> owned(CXType target, String name, String owner) {
    if (isObject(target)) {
      return objects
          .allocated(target, name)
          .map(it -> "%s return %s(object);".formatted(it, owner));
    }
    return value(target, name)
        .map(it -> "return %s(new %s(%s));".formatted(owner, CppNames.unqualified(target), it));
  }

  private Optional<String> value(CXType target, String name) {
    boolean known = file.types().read(target).isPresent() || StubLibraryValues.has(target);
    return known && target.kind() != CXType_ConstantArray
        ? expression(target, name)
        : Optional.empty();
  }

  /** A library's class is the user's if {@code -I} names its folder. */
  private boolean isObject(CXType type) {
    return file.classes().isUsers(type)
        && file.types().read(type).isEmpty()
        && !StubLibraryValues.has(type);
  }

  boolean isNullable(CXType type) {
    return alwaysNullable || file.seen().testsForNull(type);
  }

  /** The statement that returns an empty value unless a test plans one. */
  static String unless(PlannedValues from, String name, CXType type) {
    return "if (!%s) return %s; "
        .formatted(from.flag("has_" + name), type.kind() == CXType_Pointer ? "nullptr" : "{}");
  }

  private Optional<String> pointee(CXType type, String name, boolean owned) {
    if (CppTypes.isOwner(type)) {
      return owned(CppTypes.argument(type, 0), name, CppNames.unqualified(type));
    }
    CXType target = CppTypes.target(type);
    if (target.kind() == CXType_FunctionProto) {
      return callback(target).flatMap(it -> returning("&" + it));
    }
    if (isObject(target)) {
      return owned || file.seen().deletes(target)
          ? objects.allocated(target, name).map(it -> it + " return object;")
          : objects.shared(target, name, false).map(it -> it + " return &object;");
    }
    return value(target, name)
        .map(
            it ->
                "static %sobject; object = %s; return &object;".formatted(declarable(target), it));
  }

  /** The name of the stub for callbacks of a type; empty within the result of that stub. */
  public Optional<String> callback(CXType function) {
    if (plan.isPlanning(function)) {
      return Optional.empty();
    }
    String name = plan.callback(function).owner();
    needs.add(name);
    return Optional.of(name);
  }

  /**
   * The statements that give planned values to an object, a member or a variable.
   *
   * @param place its expression
   * @return empty if tests can plan nothing of it
   */
  String assignment(CXType type, String place, String name) {
    if (source().isEmpty() || CppTypes.isReference(type) || CTypeReader.constant(type)) {
      return "";
    }
    if (isObject(type)) {
      depth++;
      String members = objects.assignments(type, place + ".", name);
      depth--;
      if (!members.isEmpty() || !isView(type)) {
        return members;
      }
    }
    if (type.kind() == CXType_ConstantArray) {
      CXType element = clang_getArrayElementType(type);
      return LongStream.range(0, Math.min(clang_getNumElements(type), MOST_ELEMENTS))
          .filter(_ -> file.types().number(element).isPresent())
          .mapToObj(i -> assignment(element, "%s[%d]".formatted(place, i), name + "_" + i))
          .collect(Collectors.joining());
    }
    int before = planned.orElseThrow().count();
    return expression(type, name)
        .filter(_ -> planned.orElseThrow().count() > before)
        .map(value -> "%s = %s; ".formatted(place, value))
        .orElse("");
  }
}
