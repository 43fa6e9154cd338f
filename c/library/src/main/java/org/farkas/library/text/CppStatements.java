package org.farkas.library.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.farkas.frontend.clang.api.CallForm;
import org.farkas.frontend.clang.api.CallForm.Operand;
import org.farkas.frontend.clang.api.CppInterface;
import org.farkas.frontend.clang.api.CppInterface.Call;
import org.farkas.frontend.clang.api.CppInterface.Passing;
import org.farkas.frontend.clang.api.CppInterface.Value;
import org.farkas.library.api.ApiOperation;
import org.farkas.library.api.ApiParameter;
import org.farkas.library.api.ApiParameter.Role;
import org.farkas.library.api.LibraryApi;
import org.farkas.source.CType;
import org.farkas.testcase.scenario.Scenario;
import org.farkas.testcase.scenario.ScenarioValue;
import org.jspecify.annotations.NullMarked;

/** Writes the steps of a scenario in C++. */
@NullMarked
final class CppStatements extends Statements {
  private static final int MAX_TYPE_NAME = 48;

  CppStatements(LibraryApi api, Scenario scenario) {
    super(api, scenario);
  }

  @Override
  Code code(Scenario.Operation step, ApiOperation operation) {
    Call call = operation.cpp().orElseThrow();
    if (operation.purpose() == ApiOperation.Purpose.PROGRAM) {
      return program(
          operation.parameters().stream()
              .map(
                  it ->
                      argument(
                              it,
                              step.arguments().getOrDefault(it.name(), new ScenarioValue.Null()),
                              call)
                          .text())
              .toList(),
          "nullptr");
    }
    String expression = expression(step, operation, call);
    boolean constructs = call.result().passing() == Passing.CONSTRUCTION;
    String type = CppSupport.declarable(call.result().spelling());
    if (step.result().isPresent()) {
      String name = step.result().get();
      makers.put(name, operation.result());
      return code(
          "",
          constructs
              ? type + " " + name + expression
              : declaration(call.result()) + name + " = " + expression);
    }
    String value = constructs ? type + (expression.isEmpty() ? "()" : expression) : expression;
    return code(value, call.form().standsAlone() ? value : "(void)(" + value + ")");
  }

  private static String declaration(Value result) {
    String type = result.spelling().length() > MAX_TYPE_NAME ? "auto" : result.spelling();
    String qualified = result.isConstant() ? "const " + type : type;
    return switch (result.passing()) {
      case POINTER -> qualified + " *";
      case REFERENCE -> qualified + " &";
      default -> type.endsWith("*") ? type : type + " ";
    };
  }

  private String expression(Scenario.Operation step, ApiOperation operation, Call call) {
    List<Operand> arguments = new ArrayList<>();
    for (ApiParameter each : operation.parameters()) {
      ScenarioValue value = step.arguments().getOrDefault(each.name(), new ScenarioValue.Null());
      if (copiesLiteral(call) && DataParameter.of(value).isPresent()) {
        return stringArguments(DataParameter.of(value).orElseThrow());
      } else if (copiesLiteral(call) && isLiteral(value)) {
        return each.cpp().orElseThrow().passing() == Passing.ELEMENTS
            ? list(each, value)
            : CppLiterals.stringArguments(LibraryCalls.contents(value));
      }
      arguments.add(
          each.role() == Role.END && value instanceof ScenarioValue.Scalar(String offset)
              ? new Operand(arguments.getLast().text() + " + " + offset)
              : argument(each, value, call));
    }
    return call.form().text(arguments);
  }

  private static String stringArguments(DataParameter data) {
    return "(" + data.text() + (data.isSized() ? ", " + data.size() : "") + ")";
  }

  /** A string or container that is made from a literal needs no second one as its argument. */
  private static boolean copiesLiteral(Call call) {
    return call.kind() == CppInterface.Kind.SET_UP
        && call.form() == CallForm.Plain.PARENTHESES
        && call.parameters().size() == 1
        && List.of(Passing.ELEMENTS, Passing.STRING)
            .contains(call.parameters().getFirst().passing())
        && call.parameters().getFirst().spelling().equals(call.result().spelling());
  }

  private static boolean isLiteral(ScenarioValue value) {
    return value instanceof ScenarioValue.Text || value instanceof ScenarioValue.Bytes;
  }

  private static String list(ApiParameter parameter, ScenarioValue value) {
    String data = LibraryCalls.contents(value);
    return data.isEmpty() ? "{}" : ValueText.list(data, parameter.pointee());
  }

  private Operand argument(ApiParameter parameter, ScenarioValue value, Call call) {
    return switch (value) {
      case ScenarioValue.Made it -> use(parameter, it.name(), call);
      case ScenarioValue.Address it -> {
        if (makers.putIfAbsent(it.name(), parameter) == null) {
          declare(it.name(), parameter, Objects.requireNonNull(scenario.objects().get(it.name())));
        }
        yield use(parameter, it.name(), call);
      }
      default -> new Operand(literal(parameter, value, call.overloaded()));
    };
  }

  private String literal(ApiParameter parameter, ScenarioValue value, boolean exact) {
    Value cpp = parameter.cpp().orElseThrow();
    return switch (value) {
      case ScenarioValue.Scalar(String text)
          when cpp.isTemporary() && CppLiterals.isParameter(text) ->
          CppLiterals.cast(cpp.spelling(), text);
      case ScenarioValue.Composed it when cpp.isTemporary() && DataParameter.of(it).isPresent() ->
          CppLiterals.cast(
              cpp.spelling(),
              converted(
                  parameter,
                  CType.Int.CHAR,
                  true,
                  DataParameter.of(it).orElseThrow().text(),
                  false));
      case ScenarioValue.Scalar it -> CppLiterals.number(it.text(), cpp.type(), exact);
      case ScenarioValue.Composed it when DataParameter.of(it).isPresent() -> {
        DataParameter data = DataParameter.of(it).orElseThrow();
        yield cpp.passing() != Passing.STRING
            ? converted(parameter, CType.Int.CHAR, true, data.text(), exact)
            : exact || data.isSized()
                // With parentheses, the argument of a constructor would declare a function.
                ? cpp.spelling()
                    + "{"
                    + data.text()
                    + (data.isSized() ? ", " + data.size() : "")
                    + "}"
                : data.text();
      }
      case ScenarioValue.Composed it when it.form().equals(LibraryCalls.FILE) -> {
        String path = file(it.parts().firstEntry().getValue());
        if (cpp.passing() == Passing.STRING) {
          yield exact ? cpp.spelling() + "{" + path + "}" : path;
        }
        yield parameter.role() == Role.NUMBER
            ? path
            : converted(parameter, CType.Int.CHAR, false, path, exact);
      }
      case ScenarioValue.Composed it when it.form().equals(LibraryCalls.DESCRIPTOR) ->
          it.form().replace("$0", literal(parameter, it.parts().firstEntry().getValue(), false));
      case ScenarioValue.Composed it -> {
        String text = composed(it);
        yield parameter.role() == Role.NUMBER && exact && !cpp.spelling().equals("int")
            ? CppLiterals.cast(cpp.spelling(), text)
            : text;
      }
      case ScenarioValue.Text _, ScenarioValue.Bytes _ -> {
        String data = LibraryCalls.contents(value);
        yield switch (cpp.passing()) {
          case STRING -> CppLiterals.string(data, cpp.spelling(), exact);
          case ELEMENTS -> cpp.spelling() + list(parameter, value);
          default -> converted(parameter, CType.Int.CHAR, true, ValueText.string(data), exact);
        };
      }
      default -> exact ? CppLiterals.cast(pointerType(cpp), "nullptr") : "nullptr";
    };
  }

  private static String composed(ScenarioValue value) {
    return value instanceof ScenarioValue.Composed it
        ? it.form()
            .replace("$0", composed(it.parts().firstEntry().getValue()))
            .replaceFirst("^0 \\+ ", "")
        : ValueText.number(((ScenarioValue.Scalar) value).text());
  }

  private static String pointerType(Value value) {
    return value.passing() == Passing.PLAIN
        ? value.spelling()
        : (value.isConstant() ? "const " : "") + value.spelling() + " *";
  }

  @Override
  boolean isObject(String name) {
    ApiParameter maker = maker(name);
    return maker.role() == Role.CELL
        ? scenario.objects().get(name) instanceof ScenarioValue.Scalar
        : maker.role() == Role.OBJECT && (maker.isByValue() || maker.isReference());
  }

  private Operand use(ApiParameter parameter, String name, Call call) {
    if (samples.contains(name)) {
      return new Operand(sampleArgument(parameter, name, call));
    }
    return parameter.role() == Role.OBJECT
        ? object(parameter, name, call)
        : new Operand(plainVariable(parameter, name, call));
  }

  private String sampleArgument(ApiParameter parameter, String name, Call call) {
    Value cpp = parameter.cpp().orElseThrow();
    return switch (cpp.passing()) {
      case STRING -> cpp.spelling() + "{" + name + "}";
      case ELEMENTS -> "%1$s(%2$s.begin(), %2$s.end())".formatted(cpp.spelling(), name);
      default -> converted(parameter, CType.Int.CHAR, false, pointer(name), call.overloaded());
    };
  }

  @Override
  void declareSample(String variable, SampleData sample) {
    samples.add(variable);
    before.addAll(sample.cppStatements(variable));
  }

  @Override
  String sizeOfSample(String variable) {
    return variable + ".size()";
  }

  @Override
  String pointer(String variable) {
    return samples.contains(variable) ? "&" + variable + "[0]" : super.pointer(variable);
  }

  private String plainVariable(ApiParameter parameter, String name, Call call) {
    ApiParameter maker = maker(name);
    Value cpp = parameter.cpp().orElseThrow();
    if (parameter.role() == Role.VARIABLE || parameter.role() == Role.CELL) {
      return cpp.passing() == Passing.REFERENCE
          ? name
          : parameter.role() == Role.VARIABLE ? "&" + name : pointer(name);
    }
    CType held = maker.pointee() instanceof CType.Pointer it ? it.pointee() : maker.pointee();
    return parameter.role() == Role.STREAM
        ? name
        : converted(
            parameter,
            maker.role() == Role.DATA || maker.role() == Role.ANY ? held.voidAsBytes() : held,
            maker.isConstant(),
            pointer(name),
            call.overloaded());
  }

  private Operand object(ApiParameter parameter, String name, Call call) {
    ApiParameter maker = maker(name);
    Value cpp = parameter.cpp().orElseThrow();
    boolean isReceiver = parameter.name().equals(Call.RECEIVER);
    boolean needsType =
        maker.type() != parameter.type()
            && (isReceiver ? isHidden(maker, parameter, call) : call.overloaded());
    boolean needsConst =
        !maker.isConstant() && (isReceiver ? call.hasMutableTwin() : hasMutableTwin(cpp, call));
    if (cpp.passing() == Passing.POINTER) {
      return new Operand(
          needsType ? CppLiterals.cast(pointerType(cpp), pointer(name)) : pointer(name));
    }
    Operand object = new Operand(name, !isObject(name));
    if (needsType) {
      object =
          new Operand(CppLiterals.cast(pointerType(cpp).replaceFirst("\\*$", "&"), object.text()));
    } else if (needsConst) {
      object = new Operand("farkas_const(" + object.text() + ")");
    }
    return cpp.passing() == Passing.MOVE ? new Operand("std::move(" + object.text() + ")") : object;
  }

  /** Whether another overload may take a variable that this one takes as a constant. */
  private boolean hasMutableTwin(Value parameter, Call call) {
    int position = call.parameters().indexOf(parameter);
    return call.overloaded()
        && position >= 0
        && parameter.isConstant()
        && api.cpp().orElseThrow().calls().stream()
            .filter(it -> it.name().equals(call.name()) && it.parameters().size() > position)
            .anyMatch(
                twin -> {
                  Value it = twin.parameters().get(position);
                  return it.passing() == Passing.REFERENCE
                      && !it.isConstant()
                      && (it.spelling().equals(parameter.spelling())
                          || call.namesInstance()
                          || twin.namesInstance());
                });
  }

  /** Whether the class of an object, or one between, has another member of this name. */
  private boolean isHidden(ApiParameter object, ApiParameter receiver, Call call) {
    CppInterface.Type base = api.types().get(receiver.type()).cpp().orElseThrow();
    String ending = "::" + call.simpleName();
    return (call.overloaded() && base.polymorphic())
        || api.types().get(object.type()).cpp().orElseThrow().hides().stream()
            .anyMatch(it -> it.endsWith(ending) && !base.hides().contains(it));
  }

  /** A pointer to numbers or bytes, as the parameter takes it. */
  private static String converted(
      ApiParameter parameter, CType element, boolean isConstant, String pointer, boolean exact) {
    CType wanted = parameter.pointee();
    boolean fits =
        wanted instanceof CType.Void
            ? !exact
            : (wanted.equals(element) || (wanted.isChar() && element.isChar()))
                && (!exact || isConstant == parameter.isConstant());
    return fits ? pointer : "(" + parameter.cpp().orElseThrow().spelling() + ")" + pointer;
  }

  private void declare(String name, ApiParameter parameter, ScenarioValue value) {
    CType type = parameter.pointee().voidAsBytes();
    String data = LibraryCalls.contents(value);
    Value cpp = parameter.cpp().orElseThrow();
    Optional<SampleData> sample = SampleData.of(value);
    if (sample.isPresent() && parameter.role() == Role.STREAM) {
      before.addAll(openSample(name, sample.get()));
      closings.add("std::fclose(" + name + ");");
    } else if (sample.isPresent()) {
      declareSample(name, sample.get());
    } else if (DataParameter.of(value).isPresent()) {
      before.addAll(declareCopy(name, parameter, DataParameter.of(value).orElseThrow()));
    } else if (parameter.role() == Role.VARIABLE) {
      String pointer =
          cpp.passing() == Passing.PLAIN ? cpp.spelling().replaceFirst("\\*$", "") : cpp.spelling();
      before.add(pointer + name + " = nullptr;");
    } else if (value instanceof ScenarioValue.Scalar(String text)) {
      before.add(api.declare(type, name) + " = " + CppLiterals.number(text, type, false) + ";");
    } else if (parameter.role() == Role.STREAM) {
      before.addAll(CStatements.openStream(name, data));
      closings.add("std::fclose(" + name + ");");
    } else {
      before.add(CStatements.array(api, name, parameter, value, /* roomForEnd= */ true));
    }
  }
}
