package org.farkas.harness;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.ir.MutantSwitch;
import org.farkas.source.CType;
import org.farkas.source.CppArgument;
import org.farkas.source.CppArgument.Instance;
import org.farkas.source.CppCall;
import org.farkas.source.CppEntry;
import org.farkas.source.EntryWriter;
import org.farkas.source.FunctionInfo;
import org.farkas.source.observers.ObserverText;
import org.jspecify.annotations.NullMarked;

/** Writes the function of a {@link CppEntry}: it calls the builders, and then the unit. */
@NullMarked
final class EntryFunction {
  private static final String RESULT = "__farkas_result";

  private final FunctionInfo function;
  private final CppEntry entry;
  private final EntryFrame frame;
  private final List<Instance> instances;
  private final CallExpressions expressions;
  private final SetUp setUp;

  EntryFunction(FunctionInfo function, CppEntry entry, EntryFrame frame) {
    this.function = function;
    this.entry = entry;
    this.frame = frame;
    this.instances = entry.instances();
    this.expressions = new CallExpressions(frame, instances);
    this.setUp = new SetUp(entry, frame, expressions, new ObjectLifetimes(frame, expressions));
  }

  String text() {
    frame.line("FARKAS_TRY {");
    phase(MutantSwitch.SET_UP);
    setUp.buildArguments(entry.unit());
    callUnit();
    keepObjects();
    frame.line("}");
    int number = 1;
    for (String type : entry.exceptions()) {
      handler(
          number++,
          type + " const &",
          frame.harness.observers.isPresent() ? ObserverText.THROWN : "");
    }
    handler(number, "...", "");
    frame.observe(_ -> ObserverText.AFTER);
    setUp.destroyArguments();
    return head() + frame.body() + "return " + EntryFrame.OUTCOME + "; }\n";
  }

  private void handler(int number, String caught, String hook) {
    frame.line(
        "FARKAS_CATCH("
            + hook
            + frame.output(CppEntry.THROWN)
            + " = "
            + number
            + ", "
            + caught
            + ")");
  }

  private String head() {
    CType.Record outcome = (CType.Record) function.type().result();
    String members =
        outcome.fields().stream()
            .map(EntryFunction::declaration)
            .collect(Collectors.joining(" ", " { ", " };"));
    String parameters =
        IntStream.range(0, function.type().parameters().size())
            .mapToObj(i -> FileHarness.abi(frame.typeOf(i)) + " " + frame.parameter(i).name())
            .collect(Collectors.joining(", "));
    return FileHarness.marker(EntryWriter.MARKER + function.name())
        + "FARKAS_ENTRY(%1$s, %2$s, \"%3$s\", %4$s) {\n%1$s %5$s = {}; __farkas_cxx_start();\n"
            .formatted(
                frame.define("outcome", "struct ", members),
                CppEntry.identifier(function.name()),
                function.name(),
                parameters,
                EntryFrame.OUTCOME);
  }

  private static String declaration(CType.Field member) {
    return member.type() instanceof CType.Array array
        ? "char " + member.name() + "[" + array.count() + "];"
        : FileHarness.abi(member.type()) + " " + member.name() + ";";
  }

  private void callUnit() {
    setUp.begin(Integer.toString(entry.unit().id()));
    phase(MutantSwitch.UNIT);
    String call = expressions.text(entry.unit());
    List<CppEntry.View> views = entry.result();
    boolean whole = !views.isEmpty() && views.getFirst().path().equals(CppEntry.View.WHOLE);
    if (views.isEmpty() && !entry.effects().returnsValue()) {
      frame.line("(void)" + call + ";");
    } else if (whole && frame.outputType(views.getFirst().member()).isNumber()) {
      keep(views, call);
    } else { // a result without views ends before the objects are read
      frame.line((views.isEmpty() ? "{ " : "") + "auto &&" + RESULT + " = " + call + ";");
      keep(views, RESULT);
      if (!whole) {
        keepState("__builtin_addressof(" + RESULT + ")");
      }
      frame.observe(it -> it.result(entry.effects().resultType(), receiverType(), RESULT));
      frame.mark();
      frame.line(views.isEmpty() ? "}" : "");
    }
    phase(MutantSwitch.SET_UP);
  }

  private String receiverType() {
    return entry.unit().hasReceiver()
            && entry.unit().arguments().getFirst() instanceof Instance object
            && !object.recipes().isEmpty()
        ? object.recipes().getFirst().type()
        : "void";
  }

  private void keepObjects() {
    for (CppArgument argument : entry.unit().arguments()) {
      if (argument instanceof Instance object
          && object.passing().owner().isEmpty()
          && object.passing().use() != CppArgument.Use.MOVED) {
        keepState(CallExpressions.typed(object.type(), expressions.address(object.id())));
      }
    }
    for (Instance each : instances) {
      if (!each.views().isEmpty()) {
        String address = expressions.address(each.id());
        frame.line(
            "if (auto *__farkas_it = " + CallExpressions.typed(each.type(), address) + ") {");
        keep(each.views(), "(*__farkas_it)");
        frame.line("}");
      }
    }
  }

  /** A constructor or destructor runs among the other statements. */
  private void phase(int phase) {
    if (frame.harness.forMutants && entry.unit().form() != CppCall.Form.VALUE) {
      frame.line(MutantSwitch.FUNCTION + "(" + phase + ");");
    }
  }

  private void keepState(String pointer) {
    if (frame.harness.forMutants) {
      frame.line("if (" + pointer + ") " + FileHarness.KEEP + "(" + pointer + ");");
    }
  }

  private void keep(List<CppEntry.View> views, String value) {
    for (CppEntry.View view : views) {
      CType type = frame.outputType(view.member());
      String member = frame.output(view.member());
      if (!view.guard().isEmpty()) {
        frame.line("if (" + frame.output(view.guard()) + " > " + view.index() + ")");
      }
      frame.line(
          type instanceof CType.Array array
              ? "__builtin_memcpy(%1$s, %2$s.data(), %3$s < %4$d ? %3$s : %4$d);"
                  .formatted(member, view.readOf(value), frame.output(view.guard()), array.count())
              : member + " = (" + FileHarness.abi(type) + ")" + view.readOf(value) + ";");
    }
  }
}
