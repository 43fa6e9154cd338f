package org.farkas.frontend.clang.api;

import static org.bytedeco.llvm.global.clang.CXAvailability_NotAvailable;
import static org.bytedeco.llvm.global.clang.CXCursor_Constructor;
import static org.bytedeco.llvm.global.clang.CXCursor_ConversionFunction;
import static org.bytedeco.llvm.global.clang.CXCursor_FunctionDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_FunctionTemplate;
import static org.bytedeco.llvm.global.clang.CXCursor_ParmDecl;
import static org.bytedeco.llvm.global.clang.CXRefQualifier_RValue;
import static org.bytedeco.llvm.global.clang.CXType_LValueReference;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isConst;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isDefaulted;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isPureVirtual;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isStatic;
import static org.bytedeco.llvm.global.clang.clang_Type_getCXXRefQualifier;
import static org.bytedeco.llvm.global.clang.clang_getCursorAvailability;
import static org.bytedeco.llvm.global.clang.clang_isExpression;
import static org.bytedeco.llvm.global.clang.clang_isFunctionTypeVariadic;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.api.CallForm.Plain;
import org.farkas.frontend.clang.api.CppInterface.Call;
import org.farkas.frontend.clang.api.CppInterface.Kind;
import org.farkas.frontend.clang.api.CppInterface.Passing;
import org.farkas.frontend.clang.api.CppInterface.Value;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.TranslationUnit;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.jspecify.annotations.NullMarked;

/** Turns a function into calls: one with all its arguments, and one without the optional ones. */
@NullMarked
record CallReader(TranslationUnit unit, ValueReader values) {
  private static final int MAX_PARAMETERS = 16;

  /**
   * Where a function is declared.
   *
   * @param owner the class on which it is called, or that it constructs
   * @param overloads the functions of the same name there, itself included
   */
  record Place(Optional<CXType> owner, List<CXCursor> overloads) {}

  static boolean isUsable(CXCursor function) {
    return CppNames.isPublic(function)
        && clang_getCursorAvailability(function) != CXAvailability_NotAvailable;
  }

  /** Whether only the compiler or the library itself calls a function of this name. */
  static boolean isReserved(CXCursor function) {
    return Cursors.name(function).matches("_.*|operator( new| delete|\"\"|,|->\\*| co_await).*");
  }

  /** Its parameters in the text; none if the compiler has declared it. */
  private Stream<AstNode> written(CXCursor function) {
    AstNode node = new AstNode(unit, function, null, 0);
    return node.template().orElse(node).children().stream()
        .filter(it -> it.kind() == CXCursor_ParmDecl);
  }

  private static boolean isPack(AstNode parameter) {
    return CppNames.of(parameter.type()).endsWith("...");
  }

  /** The parameters that have no default. */
  List<AstNode> required(CXCursor function) {
    return written(function)
        .takeWhile(
            it ->
                it.children().isEmpty()
                    || clang_isExpression(it.lastChild().kind()) == 0
                    || it.lastChild().end() < it.end())
        .toList();
  }

  List<Call> of(CXCursor function, Place place) {
    CXType type = CppTypes.of(function);
    if (!isUsable(function)
        || clang_isFunctionTypeVariadic(type) != 0
        || clang_Type_getCXXRefQualifier(type) == CXRefQualifier_RValue
        || isReserved(function)) {
      return List.of();
    }
    List<CXType> types = CppTypes.parameters(type);
    List<Value> all = new ArrayList<>();
    Set<String> names = new HashSet<>();
    for (CXType each : types) {
      String name = CppNames.parameterName(function, all.size());
      String free = names.add(name) ? name : name + all.size();
      Optional<Value> value =
          isKept(each, function, place)
              ? values.variable(free, each)
              : values.parameter(free, each);
      if (value.isEmpty() || all.size() == MAX_PARAMETERS) {
        break;
      }
      all.add(value.get());
    }
    int least =
        written(function).findAny().isEmpty() || written(function).anyMatch(CallReader::isPack)
            ? types.size()
            : Math.min(required(function).size(), types.size());
    return IntStream.of(least, all.size())
        .distinct()
        .filter(count -> count >= least && count <= all.size())
        .boxed()
        .flatMap(count -> call(function, place, all.subList(0, count)).stream())
        .map(it -> CommandLines.joined(it, values))
        .flatMap(new ObjectArrays(values)::forms)
        .toList();
  }

  /** Whether a constructor's object refers to an argument, which then must outlive the call. */
  private boolean isKept(CXType parameter, CXCursor function, Place place) {
    String referred = CppNames.unqualified(CppTypes.referred(parameter));
    return function.kind() == CXCursor_Constructor
        && parameter.kind() == CXType_LValueReference
        && place.owner().stream()
            .flatMap(it -> unit.fields(it).stream())
            .map(CppTypes::of)
            .anyMatch(
                it ->
                    (CppTypes.isReference(it) || it.kind() == CXType_Pointer)
                        && CppNames.unqualified(CppTypes.target(it)).equals(referred));
  }

  private Optional<Call> call(CXCursor function, Place place, List<Value> arguments) {
    List<Value> parameters = new ArrayList<>(arguments);
    boolean constructs = function.kind() == CXCursor_Constructor;
    boolean isConstant = clang_CXXMethod_isConst(function) != 0;
    boolean isMethod =
        !constructs
            && function.kind() != CXCursor_FunctionDecl
            && clang_CXXMethod_isStatic(function) == 0;
    if (isMethod) {
      parameters.addFirst(
          values.object(Call.RECEIVER, place.owner().orElseThrow(), Passing.REFERENCE, isConstant));
    }
    Value result =
        constructs
            ? values.object("", place.owner().orElseThrow(), Passing.CONSTRUCTION, false)
            : values.result(CppTypes.result(function));
    Optional<CallForm> form =
        constructs
            ? Optional.of(
                arguments.isEmpty() && clang_CXXMethod_isDefaulted(function) != 0
                    ? Plain.BRACES
                    : Plain.PARENTHESES)
            : form(function, isMethod, parameters.size(), result);
    int count = CppTypes.parameters(function).size();
    return form.map(
        it ->
            new Call(
                CppNames.qualified(function),
                clang_CXXMethod_isPureVirtual(function) != 0 ? Kind.HELPER : Kind.FUNCTION,
                it,
                parameters,
                result,
                place.overloads().stream().filter(other -> mayTake(other, arguments.size())).count()
                        > 1
                    || Cursors.name(function).startsWith("operator"),
                isConstant
                    && place.overloads().stream()
                        .anyMatch(
                            other ->
                                clang_CXXMethod_isConst(other) == 0
                                    && CppTypes.parameters(other).size() == count)));
  }

  /** Whether a call with so many arguments may mean a function. */
  private static boolean mayTake(CXCursor function, int arguments) {
    return function.kind() == CXCursor_FunctionTemplate
        || clang_isFunctionTypeVariadic(CppTypes.of(function)) != 0
        || CppTypes.parameters(function).size() >= arguments;
  }

  private static Optional<CallForm> form(
      CXCursor function, boolean isMethod, int count, Value result) {
    String name = Cursors.name(function);
    if (function.kind() == CXCursor_ConversionFunction) {
      String type = ValueReader.usual(CppNames.of(CppTypes.result(function)));
      return Optional.<CallForm>of(new CallForm.Function("static_cast<" + type + ">"))
          .filter(_ -> !result.equals(Value.NOTHING));
    } else if (!name.matches("operator\\W+")) {
      return Optional.of(
          isMethod
              ? new CallForm.Method(ValueReader.usual(CppNames.member(function)))
              : new CallForm.Function(
                  ValueReader.usual(CppNames.callee(function).replaceFirst("^::", ""))));
    }
    String sign = name.substring("operator".length());
    return switch (sign) {
      case "()" -> Optional.of(Plain.INVOCATION);
      case "[]" -> Optional.<CallForm>of(Plain.SUBSCRIPT).filter(_ -> count == 2);
      case "->" -> Optional.of(new CallForm.Method(name));
      case "++", "--" ->
          Optional.<CallForm>of(
                  count == 1 ? new CallForm.Operator(sign) : new CallForm.Method(name))
              .filter(_ -> isMethod || count == 1);
      default ->
          Optional.<CallForm>of(new CallForm.Operator(sign))
              .filter(_ -> count > 1 || !sign.equals("&"));
    };
  }
}
