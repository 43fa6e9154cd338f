package org.farkas.frontend.clang.api;

import static org.bytedeco.llvm.global.clang.CXType_LValueReference;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.clang_Type_getSizeOf;
import static org.bytedeco.llvm.global.clang.clang_getTypeDeclaration;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.api.CallForm.Plain;
import org.farkas.frontend.clang.api.CppInterface.Call;
import org.farkas.frontend.clang.api.CppInterface.Kind;
import org.farkas.frontend.clang.api.CppInterface.Passing;
import org.farkas.frontend.clang.api.CppInterface.Value;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.TranslationUnit;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.farkas.source.CType;
import org.jspecify.annotations.NullMarked;

/** The steps that call no function of the library: members, stores, fakes, new and delete. */
@NullMarked
record HelperCalls(
    TranslationUnit unit,
    ValueReader values,
    ClassReader members,
    List<Call> calls,
    Map<String, CppInterface.Type> classes) {
  private static final int MAX_MEMBERS = 8;
  private static final CType.Int DISTANCE =
      new CType.Int("long", Long.SIZE, true, CType.IntKind.OTHER, Long.BYTES);

  /** The search checks the members that are numbers without a call. */
  void addField(CXType owner, CXCursor field) {
    CXType type = CppTypes.of(field);
    String name = CppNames.qualified(field);
    CallForm form = new CallForm.Field(Cursors.name(field));
    Value value = values.result(type);
    if (value.type() instanceof CType.Pointer) {
      calls.add(
          Call.helper(
              name,
              form,
              value.passing() == Passing.COPY
                  ? values.object("", type, Passing.REFERENCE, true)
                  : value,
              values.object(Call.RECEIVER, owner, Passing.REFERENCE, true)));
    }
    if (!CTypeReader.constant(type) && !CppTypes.isReference(type)) {
      values
          .parameter("value", type)
          .ifPresent(
              it ->
                  calls.add(
                      Call.setUp(
                          name,
                          new CallForm.Assignment(form),
                          Value.NOTHING,
                          values.object(Call.RECEIVER, owner, Passing.REFERENCE, false),
                          it)));
    }
  }

  /** The members of a small structure of numbers, which braces can set; else none. */
  private List<Value> numbersOf(CXType type) {
    if (type.kind() != CXType_Record
        || Cursors.inSystemHeader(type)
        || members.declaresConstructor(type)
        || !members.bases(type).isEmpty()
        || members.isPolymorphic(type)) {
      return List.of();
    }
    List<CXCursor> fields = unit.fields(type);
    List<Value> numbers =
        fields.stream()
            .filter(it -> values.isOpen(it) && values.number(CppTypes.of(it)).isPresent())
            .flatMap(it -> values.parameter(Cursors.name(it), CppTypes.of(it)).stream())
            .toList();
    return numbers.size() == fields.size() && numbers.size() <= MAX_MEMBERS ? numbers : List.of();
  }

  /** A point or the like takes one step, instead of one for each member. */
  void addAggregate(CXType type, String name) {
    List<Value> numbers = numbersOf(type);
    if (!numbers.isEmpty()) {
      calls.add(
          Call.setUp(
              name,
              Plain.BRACES,
              values.object("", type, Passing.CONSTRUCTION, false),
              numbers.toArray(Value[]::new)));
    }
  }

  /** Stores a value through the reference that a method returns, as in {@code row[2] = 5}. */
  void addStore(Call method, CXType result) {
    CXType target = CppTypes.referred(result);
    if (result.kind() != CXType_LValueReference
        || CTypeReader.constant(target)
        || !method.isMethod()
        || !method.form().isPostfixCall()
        || method.parameters().getFirst().spelling().equals(ValueReader.spelled(target))
        || (values.number(target).isEmpty() && numbersOf(target).isEmpty())) {
      return;
    }
    values
        .parameter("stored", target)
        .ifPresent(
            it ->
                calls.add(
                    Call.setUp(
                        method.name(),
                        new CallForm.Assignment(method.form()),
                        Value.NOTHING,
                        Stream.concat(method.parameters().stream(), Stream.of(it))
                            .toArray(Value[]::new))));
  }

  /** Only a walk from {@code begin} shows what a method such as {@code end} returns. */
  void addRange(Call method, Optional<CXType> owner) {
    if (method.form() instanceof CallForm.Method(String end)
        && end.matches("c?r?end")
        && method.parameters().size() == 1) {
      calls.add(
          new Call(
              method.name(),
              method.kind(),
              new CallForm.Range(end.replace("end", "begin"), end),
              method.parameters(),
              ValueReader.number("", DISTANCE),
              method.overloaded(),
              method.hasMutableTwin()));
      if (end.equals("end")) {
        owner.ifPresent(it -> addElements(method, it));
      }
    }
  }

  /**
   * A view walks a range that has no getter with an index. The order of a hash table may change.
   */
  private void addElements(Call end, CXType owner) {
    String type = ValueReader.spelled(owner);
    if (!end.parameters()
            .getFirst()
            .equals(values.object(Call.RECEIVER, owner, Passing.REFERENCE, true))
        || type.matches("(?i)[^<]*(hash|unordered).*")
        || members.functions(owner).stream().anyMatch(this::isIndexedGetter)) {
      return;
    }
    members
        .elementOf(owner)
        .map(values::result)
        .filter(it -> !it.equals(Value.NOTHING))
        .ifPresent(
            it ->
                calls.add(
                    new Call(
                        end.name().replaceFirst("end$", "item"),
                        Kind.VIEW,
                        new CallForm.Template("*std::next($0.begin(), $1)"),
                        List.of(end.parameters().getFirst(), ValueReader.number("index", DISTANCE)),
                        it,
                        false,
                        false)));
  }

  /** A getter that takes a key cannot walk a map. */
  private boolean isIndexedGetter(CXCursor method) {
    return Cursors.name(method).matches("at|operator\\[]")
        && CppTypes.parameters(method).stream()
            .allMatch(it -> values.number(CppTypes.referred(it)).isPresent());
  }

  private boolean isKindOf(String type, String base) {
    return type.equals(base)
        || Stream.ofNullable(classes.get(type)).anyMatch(it -> it.bases().contains(base));
  }

  private Stream<Value> arguments() {
    return calls.stream().flatMap(it -> it.parameters().stream().skip(it.isMethod() ? 1 : 0));
  }

  /** An interface that callers implement has no real subclass. */
  void addFake(CXType type) {
    String base = ValueReader.spelled(type);
    String name = "Fake" + Cursors.name(clang_getTypeDeclaration(type));
    if (!members.isAbstract(type)
        || classes.containsKey(name)
        || arguments().noneMatch(it -> it.objectClass().equals(Optional.of(base)))
        || calls.stream()
            .map(Call::result)
            .anyMatch(
                it -> it.passing() == Passing.CONSTRUCTION && isKindOf(it.spelling(), base))) {
      return;
    }
    FakeText.subclass(name, base, members.pureMethods(type), values)
        .ifPresent(
            text -> {
              Value made = values.object("", name, Passing.CONSTRUCTION, false);
              List<String> bases = members.lineage(type).map(ValueReader::spelled).toList();
              classes.put(
                  name,
                  new CppInterface.Type(values.record(name), bases, true, "", Set.of(), text));
              calls.add(Call.helper(name, Plain.PARENTHESES, made));
              calls.add(
                  Call.helper(
                      name, Plain.PARENTHESES, made, ValueReader.number("answer", CType.Int.INT)));
            });
  }

  /** A function that takes a pointer may delete it, and one that gives a pointer may not. */
  void addHeapCalls(CXType type) {
    String name = ValueReader.spelled(type);
    Predicate<Value> isOwnable = it -> it.passing() == Passing.POINTER && !it.isConstant();
    Value pointer = values.object("", type, Passing.POINTER, false);
    if (arguments().filter(isOwnable).anyMatch(it -> isKindOf(name, it.spelling()))) {
      List.copyOf(calls).stream()
          .filter(it -> it.result().passing() == Passing.CONSTRUCTION)
          .filter(it -> it.result().spelling().equals(name))
          .forEach(
              it ->
                  calls.add(
                      new Call(
                          it.name(),
                          Kind.HELPER,
                          new CallForm.Allocation(name, it.form()),
                          it.parameters(),
                          pointer,
                          it.overloaded(),
                          false)));
    }
    if (members.isDestructible(type)
        && clang_Type_getSizeOf(type) > 0
        && calls.stream().anyMatch(it -> it.result().equals(pointer))) {
      calls.add(
          new Call(
              "delete",
              Kind.RELEASE,
              Plain.DELETION,
              List.of(pointer.named("object")),
              Value.NOTHING,
              false,
              false));
    }
  }

  /** A library in the style of C may leave blocks from {@code malloc} to its caller. */
  void addFree() {
    Predicate<CType> isBlock =
        it ->
            it instanceof CType.Pointer pointer
                && !pointer.pointeeConst()
                && pointer.pointee().isNumber();
    if (calls.stream()
        .filter(it -> it.kind() == Kind.FUNCTION && !it.isMethod())
        .anyMatch(
            it ->
                isBlock.test(it.result().type())
                    || it.parameters().stream()
                        .anyMatch(
                            each ->
                                each.type() instanceof CType.Pointer outer
                                    && isBlock.test(outer.pointee())))) {
      Value block =
          new Value(
              "block",
              new CType.Pointer(new CType.Void(), false, Long.BYTES),
              Passing.PLAIN,
              "void *");
      calls.add(
          new Call(
              "std::free",
              Kind.RELEASE,
              new CallForm.Function("std::free"),
              List.of(block),
              Value.NOTHING,
              false,
              false));
    }
  }
}
