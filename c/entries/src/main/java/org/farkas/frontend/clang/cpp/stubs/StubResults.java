package org.farkas.frontend.clang.cpp.stubs;

import static org.bytedeco.llvm.global.clang.CXCursor_Constructor;
import static org.bytedeco.llvm.global.clang.CXType_LValueReference;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.CXType_Void;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.regex.Pattern;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.farkas.frontend.clang.cpp.declared.MethodRoles;
import org.farkas.frontend.clang.cpp.declared.PlainTypes;
import org.farkas.source.CType;
import org.jspecify.annotations.NullMarked;

/** Chooses how a stub of C++ makes its result from that of a stub of C. */
@NullMarked
final class StubResults {
  /** Calls the stub of C, and ignores its result. */
  static final String SKIPPED = "@; ";

  /** The name of a planned result. */
  static final String RESULT = "result";

  private static final Pattern FACTORY = Pattern.compile("(?i)(create|make|new|clone|alloc).*");

  /** The names of functions and parameters that suggest that an object is an output. */
  private static final Pattern OUTPUT =
      Pattern.compile(
          "(?i)_?(try_?)?(get|read|recv|receive|load|parse|fill|fetch|decode|deseriali[sz]e|pop|peek"
              + "|poll|query|find|lookup|measure|out|result).*");

  private final StubPlan plan;
  private final PlainTypes types;
  private final StubShape shape;

  StubResults(StubPlan plan, StubShape shape) {
    this.plan = plan;
    this.types = plan.context().types();
    this.shape = shape;
  }

  /**
   * How a stub gets its result.
   *
   * @param type that the stub of C returns
   * @param spelling of that in C++
   * @param complete whether it can yield every value of the declared type
   * @param initialisers of a constructor
   * @param needs the declarations that its text names
   */
  record Outcome(
      CType type,
      String spelling,
      String ending,
      boolean complete,
      String initialisers,
      Set<String> needs) {
    Outcome(CType type, String spelling, String ending, boolean complete) {
      this(type, spelling, ending, complete, "", Set.of());
    }
  }

  /**
   * The outcome that builds objects: the result, the outputs, or the members of a constructor.
   *
   * @param stub its identifier
   */
  Outcome withObjects(String stub) {
    PlannedValues planned = new PlannedValues(stub + "_values");
    boolean called =
        shape.declaration().isEmpty()
            || shape.isFactory()
            || plan.context().seen().names(shape.simpleName());
    boolean constructor = shape.is(CXCursor_Constructor);
    StubValues values =
        new StubValues(
            plan, shape.owner(), Optional.of(planned).filter(_ -> called || constructor));
    Outcome simple = simple();
    String initialisers = "";
    Optional<String> body;
    if (constructor) {
      StubConstructor members = new StubConstructor(plan, shape);
      initialisers = members.initialisers();
      values.needs().addAll(members.needs());
      body = Optional.of(members.assignments(values, planned));
    } else {
      String outputs = setter() + (called ? outputs(values, planned) : "");
      boolean plain = shape.result().kind() == CXType_Void || !simple.spelling().equals("void");
      if (outputs.isEmpty() && (plain || returnsItsObject())) {
        return simple;
      }
      body = result(values).map(outputs::concat);
    }
    if (body.isEmpty()) {
      return simple;
    }
    String ending = body.get().strip();
    if (planned.isEmpty()) {
      return new Outcome(
          new CType.Void(),
          "void",
          (SKIPPED + ending).strip(),
          constructor && ending.isEmpty(),
          initialisers,
          values.needs());
    }
    plan.declarations().put(planned.name(), planned.declaration());
    values.needs().add(planned.name());
    return new Outcome(
        planned.type(),
        planned.name(),
        planned.before(ending),
        false,
        initialisers,
        values.needs());
  }

  private Optional<String> result(StubValues values) {
    CXType result = shape.result();
    int passed =
        shape.parameters().stream().map(CppNames::of).toList().indexOf(CppNames.of(result));
    if (passed >= 0
        && !returnsItsObject()
        && result.kind() == CXType_LValueReference
        && !CTypeReader.constant(CppTypes.referred(result))) {
      return Optional.of("return a%d;".formatted(passed)); // as operator<< does
    }
    if (result.kind() == CXType_Void || returnsItsObject()) {
      return Optional.of(result.kind() == CXType_Void ? "" : "return *this;");
    }
    if (CppTypes.template(result).equals("std::shared_ptr") && shape.isGetter()) {
      return values
          .kept(result, CppTypes.argument(result, 0), RESULT)
          .or(() -> values.statements(result, RESULT));
    }
    return result.kind() == CXType_Pointer && types.read(result).isEmpty()
        ? values.pointer(result, RESULT, FACTORY.matcher(shape.simpleName()).matches())
        : values.statements(result, RESULT);
  }

  /** The assignment of a setter, if the file can see it. */
  private String setter() {
    return shape
        .declaration()
        .flatMap(new MethodRoles(plan.context().classes())::memberOfSetter)
        .filter(plan.context().seen()::uses)
        .map(field -> "this->%s = a0; ".formatted(field.spelling()))
        .orElse("");
  }

  /** The statements that write through parameters. Each output is left alone unless planned. */
  private String outputs(StubValues values, PlannedValues planned) {
    StringBuilder out = new StringBuilder();
    List<CXType> parameters = shape.parameters();
    for (int i = 0; i < parameters.size(); i++) {
      CXType parameter = parameters.get(i);
      boolean pointer = parameter.kind() == CXType_Pointer;
      String name =
          shape.parameterName(i).isEmpty() ? "argument" + (i + 1) : shape.parameterName(i);
      if ((pointer || parameter.kind() == CXType_LValueReference)
          && isOutput(CppTypes.target(parameter), name)) {
        String place = (pointer ? "(*a%d)" : "a%d").formatted(i);
        String writes = values.assignment(CppTypes.target(parameter), place, name);
        if (!writes.isEmpty()) {
          String test = planned.flag("sets_" + name) + (pointer ? " && a" + i : "");
          out.append("if (%s) { %s} ".formatted(test, writes));
        }
      }
    }
    return out.toString();
  }

  private boolean isOutput(CXType type, String name) {
    return types.read(type).isEmpty()
        && (StubLibraryValues.has(type)
            || type.kind() == CXType_Pointer
            || OUTPUT.matcher(shape.simpleName()).matches()
            || OUTPUT.matcher(name).matches());
  }

  /** The outcome with a plain, empty or null result. It compiles where the other one may not. */
  Outcome simple() {
    if (shape.is(CXCursor_Constructor)) {
      String initialisers = new StubConstructor(plan, shape).simpleInitialisers();
      return new Outcome(new CType.Void(), "void", "@;", true, initialisers, Set.of());
    }
    CXType result = shape.result();
    CXType referred = CppTypes.referred(result);
    String type = CppNames.unqualified(referred);
    boolean reference = CppTypes.isReference(result);
    Optional<CType> plain = types.read(referred).filter(StubPlan::isResult);
    if (plain.isPresent()) {
      String kept = "static %s result; result = @; return result;".formatted(type);
      return new Outcome(plain.get(), type, reference ? kept : "return @;", !reference);
    }
    if (type.equals("std::basic_string<char>") && !reference) {
      String ending = "const char *text = @; return text ? text : \"\";";
      return new Outcome(types.characters(), "const char *", ending, false);
    }
    Optional<CType> inner =
        CppTypes.template(result).equals("std::optional")
            ? types.read(CppTypes.argument(result, 0))
            : Optional.empty();
    if (inner.isPresent()) {
      String name = "farkas_optional<%s>".formatted(CppNames.of(CppTypes.argument(result, 0)));
      String ending = "auto result = @; if (!result.present) return {}; return result.value;";
      return new Outcome(optional(name, inner.get()), name, ending, true);
    }
    boolean none = result.kind() == CXType_Void;
    String ending = none ? "@;" : SKIPPED + (reference ? referring(type) : "return {};");
    return new Outcome(new CType.Void(), "void", ending, none);
  }

  private static CType optional(String name, CType value) {
    SequencedMap<String, CType> members = new LinkedHashMap<>(Map.of("present", PlainTypes.BOOL));
    members.put("value", value);
    return PlainTypes.structure(name, members);
  }

  /** Returns a reference to an object of a class. */
  private String referring(String type) {
    return returnsItsObject()
        ? "return *this;"
        : "static %s result{}; return result;".formatted(type);
  }

  private boolean returnsItsObject() {
    return CppTypes.isReference(shape.result())
        && shape
            .receiver()
            .map(CppNames::of)
            .filter(CppNames.unqualified(CppTypes.referred(shape.result()))::equals)
            .isPresent();
  }
}
