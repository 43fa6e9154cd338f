package org.farkas.frontend.clang.cpp;

import static org.bytedeco.llvm.global.clang.CXAvailability_NotAvailable;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXMethod;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXThisExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_Constructor;
import static org.bytedeco.llvm.global.clang.CXCursor_Destructor;
import static org.bytedeco.llvm.global.clang.CXCursor_MemberRefExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_ReturnStmt;
import static org.bytedeco.llvm.global.clang.CXRefQualifier_RValue;
import static org.bytedeco.llvm.global.clang.CXType_LValueReference;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isConst;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isStatic;
import static org.bytedeco.llvm.global.clang.clang_CXXRecord_isAbstract;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getArgument;
import static org.bytedeco.llvm.global.clang.clang_Cursor_isVariadic;
import static org.bytedeco.llvm.global.clang.clang_Type_getCXXRefQualifier;
import static org.bytedeco.llvm.global.clang.clang_getArgType;
import static org.bytedeco.llvm.global.clang.clang_getCanonicalType;
import static org.bytedeco.llvm.global.clang.clang_getCursorAvailability;
import static org.bytedeco.llvm.global.clang.clang_getCursorDefinition;
import static org.bytedeco.llvm.global.clang.clang_getCursorResultType;
import static org.bytedeco.llvm.global.clang.clang_getCursorSemanticParent;
import static org.bytedeco.llvm.global.clang.clang_getCursorSpelling;
import static org.bytedeco.llvm.global.clang.clang_getCursorType;
import static org.bytedeco.llvm.global.clang.clang_getNumArgTypes;
import static org.bytedeco.llvm.global.clang.clang_getPointeeType;
import static org.bytedeco.llvm.global.clang.clang_isDeclaration;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Expressions;
import org.farkas.source.CType;
import org.farkas.source.CppEntry;
import org.farkas.source.FunctionInfo;
import org.jspecify.annotations.NullMarked;

/** Chooses the parameters, calls and results of the {@link CppEntry} of one function. */
@NullMarked
final class EntryPlan {
  /** The run-time text names this number in the reason of what it leaves open. */
  private static final int PREPARING_CALLS = 2;

  private static final int MOST_CONSTRUCTORS = 4;
  private static final int MOST_METHODS = 12;
  private static final CType SELECTOR =
      new CType.Int("unsigned char", 8, false, CType.IntKind.OTHER, 1);
  private static final CType INT = new CType.Int("int", 32, true, CType.IntKind.OTHER, 4);

  private final PlainTypes types;
  private final Predicate<CXCursor> overloaded;
  private final List<FunctionInfo.Parameter> parameters = new ArrayList<>();
  private final List<CType> passed = new ArrayList<>();
  private final Map<String, CType> results = new LinkedHashMap<>();
  private final List<CppEntry.Step> steps = new ArrayList<>();
  private String objectType = "";

  EntryPlan(PlainTypes types, Predicate<CXCursor> overloaded) {
    this.types = types;
    this.overloaded = overloaded;
    results.put(CppEntry.STEP, INT);
    results.put(CppEntry.THROWN, INT);
  }

  /** Plans the calls. Returns why tests cannot call the function, if that is so. */
  Optional<String> plan(CXCursor function) {
    Optional<String> obstacle = obstacle(function);
    if (obstacle.isPresent()) {
      return obstacle;
    }
    CXCursor scope = clang_getCursorSemanticParent(function);
    if (!CppNames.isClass(scope.kind()) || clang_CXXMethod_isStatic(function) != 0) {
      unit(function, "::" + CppNames.qualified(function), List.of());
      return Optional.empty();
    }
    CXType owner = clang_getCursorType(scope);
    String name = clang_getCursorSpelling(function).getString();
    boolean constant = clang_CXXMethod_isConst(function) != 0;
    if (types.read(owner).isPresent()) {
      CType.Pointer self = types.pointerTo(owner);
      String type = CppNames.of(owner) + (constant ? " const" : "");
      unit(
          function,
          "." + name,
          List.of(
              reference(
                  "self", type, new CType.Pointer(self.pointee(), constant, self.sizeBytes()))));
      return Optional.empty();
    }
    objectType = CppNames.of(owner);
    if (clang_CXXRecord_isAbstract(scope) != 0 || !PlainTypes.nameable(owner)) {
      return Optional.of("its class is abstract, private, unnamed or a template");
    }
    if (function.kind() == CXCursor_Constructor) {
      steps.add(
          new CppEntry.Step(CppEntry.Kind.CONSTRUCT, -1, List.of(call(function, "", "", ""))));
    } else {
      if (!construct(owner)) {
        return Optional.of("its class has no public constructor with supported parameters");
      }
      prepare(owner);
      if (function.kind() == CXCursor_Destructor) {
        steps.add(new CppEntry.Step(CppEntry.Kind.UNIT, -1, List.of()));
        return Optional.empty();
      }
      unit(function, method(function), List.of());
    }
    observe(owner);
    return Optional.empty();
  }

  private Optional<String> obstacle(CXCursor function) {
    if (clang_Cursor_isVariadic(function) != 0) {
      return Optional.of("it has variable arguments");
    }
    for (CXType type : parameterTypes(function)) {
      boolean reference = type.kind() == CXType_LValueReference;
      CXType value = reference ? clang_getPointeeType(type) : type;
      if (PlainTypes.text(type).isEmpty()
          && ElementList.of(type, types).isEmpty()
          && types.read(value).filter(each -> !(each instanceof CType.Array)).isEmpty()) {
        return Optional.of(
            "parameters of type '%s' are not supported".formatted(CppNames.of(type)));
      }
    }
    return Optional.empty();
  }

  private static List<CXType> parameterTypes(CXCursor function) {
    CXType type = clang_getCanonicalType(clang_getCursorType(function));
    return IntStream.range(0, clang_getNumArgTypes(type))
        .mapToObj(i -> clang_getArgType(type, i))
        .toList();
  }

  private List<AstNode> usable(CXType owner, int kind) {
    return types.members(owner).stream()
        .filter(each -> each.kind() == kind && CppNames.isPublic(each.cursor()))
        .filter(each -> clang_getCursorAvailability(each.cursor()) != CXAvailability_NotAvailable)
        .filter(each -> clang_CXXMethod_isStatic(each.cursor()) == 0)
        .filter(each -> clang_Type_getCXXRefQualifier(each.type()) != CXRefQualifier_RValue)
        .filter(each -> obstacle(each.cursor()).isEmpty())
        .toList();
  }

  private boolean construct(CXType owner) {
    List<AstNode> constructors =
        usable(owner, CXCursor_Constructor).stream().limit(MOST_CONSTRUCTORS).toList();
    int selector = constructors.size() > 1 ? add("constructor", SELECTOR, SELECTOR) : -1;
    List<CppEntry.Call> calls = new ArrayList<>();
    for (AstNode each : constructors) {
      calls.add(call(each.cursor(), "", "new%d_".formatted(calls.size() + 1), ""));
    }
    if (types.members(owner).stream().noneMatch(each -> each.kind() == CXCursor_Constructor)) {
      calls.add(new CppEntry.Call("", List.of(), false, ""));
    }
    steps.add(new CppEntry.Step(CppEntry.Kind.CONSTRUCT, selector, calls));
    return !calls.isEmpty();
  }

  private void prepare(CXType owner) {
    List<AstNode> methods =
        usable(owner, CXCursor_CXXMethod).stream()
            .filter(each -> clang_CXXMethod_isConst(each.cursor()) == 0)
            .limit(MOST_METHODS)
            .toList();
    for (int number = 1; number <= PREPARING_CALLS; number++) {
      int selector = add("call" + number, SELECTOR, SELECTOR);
      List<CppEntry.Call> calls = new ArrayList<>();
      for (AstNode each : methods) {
        String prefix = "call%d_%s_".formatted(number, CppNames.identifier(each.spelling()));
        calls.add(call(each.cursor(), method(each.cursor()), prefix, ""));
      }
      steps.add(new CppEntry.Step(CppEntry.Kind.PREPARE, selector, calls));
    }
  }

  /** Calls the methods that only return a number that is a member: they cannot fail. */
  private void observe(CXType owner) {
    for (AstNode each : usable(owner, CXCursor_CXXMethod)) {
      AstNode definition =
          new AstNode(each.unit(), clang_getCursorDefinition(each.cursor()), null, -1);
      Optional<CType> result = types.read(clang_getCursorResultType(each.cursor()));
      if (parameterTypes(each.cursor()).isEmpty()
          && result.filter(it -> !it.containsPointer()).isPresent()
          && returnsMember(definition)) {
        String member = "observed" + steps.size();
        results.put(member, result.orElseThrow());
        steps.add(
            new CppEntry.Step(
                CppEntry.Kind.OBSERVE,
                -1,
                List.of(call(each.cursor(), method(each.cursor()), "", member))));
      }
    }
  }

  private static boolean returnsMember(AstNode method) {
    if (clang_isDeclaration(method.kind()) == 0 || method.children().isEmpty()) {
      return false;
    }
    List<AstNode> body = method.lastChild().children();
    if (body.size() != 1 || body.getFirst().kind() != CXCursor_ReturnStmt) {
      return false;
    }
    AstNode value = Expressions.withoutParentheses(body.getFirst().child(0));
    return value.kind() == CXCursor_MemberRefExpr
        && value.children().stream().allMatch(each -> each.kind() == CXCursor_CXXThisExpr);
  }

  private String method(CXCursor method) {
    boolean cast = clang_CXXMethod_isConst(method) != 0 && overloaded.test(method);
    String object =
        cast
            ? "static_cast<const %s &>(%s)".formatted(objectType, CppEntry.OBJECT)
            : CppEntry.OBJECT;
    return object + "." + clang_getCursorSpelling(method).getString();
  }

  private void unit(CXCursor function, String callee, List<CppEntry.Argument> receiver) {
    CXType result = clang_getCanonicalType(clang_getCursorResultType(function));
    Optional<CType> value =
        types
            .read(result.kind() == CXType_LValueReference ? clang_getPointeeType(result) : result)
            .filter(each -> !(each instanceof CType.Array));
    value.ifPresent(each -> results.put("result", each));
    List<CppEntry.View> views = new ArrayList<>();
    ResultViews.of(result, types)
        .forEach(
            (accessor, type) -> {
              views.add(new CppEntry.View("part" + views.size(), accessor));
              results.put(views.getLast().member(), type);
            });
    CppEntry.Call call = call(function, callee, "", value.isPresent() ? "result" : "");
    List<CppEntry.Argument> all =
        Stream.concat(receiver.stream(), call.arguments().stream()).toList();
    steps.add(
        new CppEntry.Step(
            CppEntry.Kind.UNIT,
            -1,
            List.of(new CppEntry.Call(callee, all, call.overloaded(), call.result(), views))));
  }

  private CppEntry.Call call(CXCursor function, String callee, String prefix, String result) {
    List<CppEntry.Argument> arguments = new ArrayList<>();
    for (CXType type : parameterTypes(function)) {
      CXCursor parameter = clang_Cursor_getArgument(function, arguments.size());
      String own = CppNames.identifier(clang_getCursorSpelling(parameter).getString());
      String name = prefix + (own.isEmpty() ? "argument" + (arguments.size() + 1) : own);
      Optional<String> text = PlainTypes.text(type);
      Optional<ElementList> list = ElementList.of(type, types);
      if (list.isPresent()) {
        arguments.add(elements(name, list.get()));
      } else if (text.isPresent()) {
        CType characters = types.characters();
        arguments.add(
            new CppEntry.Argument(
                add(name, characters, characters), text.get(), CppEntry.Passing.TEXT));
      } else if (type.kind() == CXType_LValueReference) {
        CXType referred = clang_getPointeeType(type);
        arguments.add(reference(name, CppNames.of(referred), types.pointerTo(referred)));
      } else {
        CType value = types.read(type).orElseThrow();
        arguments.add(
            new CppEntry.Argument(
                add(name, value, value), CppNames.of(type), CppEntry.Passing.VALUE));
      }
    }
    return new CppEntry.Call(callee, arguments, overloaded.test(function), result);
  }

  private CppEntry.Argument elements(String name, ElementList list) {
    boolean fixed = list.passing() == CppEntry.Passing.ALL_ELEMENTS;
    int size = fixed ? -1 : add(name + "_size", SELECTOR, SELECTOR);
    List<CppEntry.Argument> elements = new ArrayList<>();
    for (CXType each : list.elements()) {
      CType type = types.number(each).orElseThrow();
      elements.add(
          new CppEntry.Argument(
              add(name + "_" + elements.size(), type, type),
              CppNames.unqualified(each),
              CppEntry.Passing.VALUE));
    }
    return new CppEntry.Argument(size, list.type(), list.passing(), elements);
  }

  /** A reference is a pointer to one element that is never NULL, like {@code T name[1]} in C. */
  private CppEntry.Argument reference(String name, String type, CType.Pointer pointer) {
    int index = add(name, new CType.Array(pointer.pointee(), 1), pointer.to(pointer.pointee(), 1));
    return new CppEntry.Argument(index, type, CppEntry.Passing.REFERENCE);
  }

  private int add(String name, CType declared, CType adjusted) {
    boolean taken = parameters.stream().anyMatch(each -> each.name().equals(name));
    parameters.add(
        new FunctionInfo.Parameter(taken ? name + "_" + parameters.size() : name, declared));
    passed.add(adjusted);
    return parameters.size() - 1;
  }

  List<FunctionInfo.Parameter> parameters() {
    return List.copyOf(parameters);
  }

  CppEntry entry(List<String> exceptions) {
    return new CppEntry(objectType, List.copyOf(steps), exceptions);
  }

  /** The type of the entry of this name. */
  CType.Function type(String name) {
    List<CType.Field> fields = new ArrayList<>();
    long size = 0;
    int alignment = 1;
    for (Map.Entry<String, CType> each : results.entrySet()) {
      CType type = each.getValue();
      long offset = Math.ceilDiv(size, type.alignBytes()) * type.alignBytes();
      fields.add(new CType.Field(each.getKey(), type, offset * Byte.SIZE, -1));
      size = offset + type.sizeBytes();
      alignment = Math.max(alignment, type.alignBytes());
    }
    CType.Record outcome = new CType.Record("__farkas_outcome_" + name, false);
    outcome.complete(Math.ceilDiv(size, alignment) * alignment, alignment, fields);
    return new CType.Function(outcome, List.copyOf(passed), false, true);
  }
}
