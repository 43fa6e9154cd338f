package org.farkas.harness;

import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.farkas.harness.script.Action;
import org.farkas.harness.script.Operand;
import org.farkas.harness.script.Passing;
import org.farkas.harness.script.Script;
import org.farkas.ir.MutantSwitch;
import org.farkas.source.CType;
import org.farkas.source.CppArgument;
import org.farkas.source.CppArgument.Instance;
import org.farkas.source.CppCall;
import org.farkas.source.CppEntry;
import org.farkas.source.FunctionInfo;
import org.farkas.source.observers.ObserverText;
import org.jspecify.annotations.NullMarked;

/** Writes the script of a {@link CppEntry}, and the thunk that calls its unit. */
@NullMarked
final class ScriptWriter {
  private static final String RESULT = "__farkas_result";

  private final FunctionInfo function;
  private final CppEntry entry;
  private final ScriptFrame frame;
  private final List<Instance> instances;
  private final CallExpressions expressions;
  private final SetUp setUp;
  private final String outcome;

  /** The statements of the unit's thunk. */
  private final StringJoiner lines = new StringJoiner("\n", "\n", "\n");

  ScriptWriter(FunctionInfo function, CppEntry entry, ScriptFrame frame) {
    this.function = function;
    this.entry = entry;
    this.frame = frame;
    this.instances = entry.instances();
    this.expressions = new CallExpressions(frame, instances);
    this.setUp = new SetUp(entry, frame, expressions, new ObjectLifetimes(frame, expressions));
    String members =
        ((CType.Record) function.type().result())
            .fields().stream().map(ScriptWriter::declaration).collect(Collectors.joining(" "));
    this.outcome = frame.define(FileHarness.Kind.OUTCOME, "", members);
  }

  private static String declaration(CType.Field member) {
    return member.type() instanceof CType.Array array
        ? "char " + member.name() + "[" + array.count() + "];"
        : FileHarness.abi(member.type()) + " " + member.name() + ";";
  }

  Script script() {
    List<Action> test =
        frame.block(
            () -> {
              setUp.buildArguments(entry.unit());
              setUp.begin(entry.unit());
              frame.add(frame.thunk(FileHarness.Kind.UNIT, this::unit, Optional.empty()));
            });
    List<Action> end = frame.block(setUp::destroyArguments);
    frame.call(
        () ->
            clear(Script.OUTCOME, function.type().result().sizeBytes())
                + " __farkas_cxx_start(); "
                + phase(MutantSwitch.SET_UP));
    if (frame.slots() > 0) {
      frame.call(() -> clear(Script.SLOTS, (long) Operand.Slot.BYTES * frame.slots()));
    }
    frame.add(
        new Action.Guard(
            frame.thunk(FileHarness.Kind.THUNK, this::handlers, Optional.empty()), test));
    end.forEach(frame::add);
    return frame.script();
  }

  private String clear(Operand address, long bytes) {
    return "__builtin_memset(" + frame.pointer(address) + ", 0, " + bytes + ");";
  }

  private String handlers() {
    StringBuilder text = new StringBuilder("FARKAS_TRY { " + Script.GUARDED + "(); }\n");
    List<String> types = entry.exceptions();
    for (int i = 0; i <= types.size(); i++) {
      text.append("FARKAS_CATCH(")
          .append(i < types.size() ? frame.hook(_ -> ObserverText.THROWN) : "")
          .append(frame.output(CppEntry.THROWN) + " = " + (i + 1) + ", ")
          .append(i < types.size() ? types.get(i) + " const &)\n" : "...)\n");
    }
    return text + frame.hook(_ -> ObserverText.AFTER);
  }

  private String unit() {
    String marker = FileHarness.marker(FileHarness.MARKER + function.name());
    lines.add(marker + phase(MutantSwitch.UNIT));
    String call = expressions.text(entry.unit());
    List<CppEntry.View> views = entry.result();
    boolean whole = !views.isEmpty() && views.getFirst().path().equals(CppEntry.View.WHOLE);
    if (views.isEmpty() && !entry.effects().returnsValue()) {
      lines.add("(void)" + call + ";");
    } else if (whole && frame.member(views.getFirst().member()).type().isNumber()) {
      keep(views, call);
    } else { // a result without views ends before the objects are read
      lines.add((views.isEmpty() ? "{ " : "") + "auto &&" + RESULT + " = " + call + ";");
      keep(views, RESULT);
      if (!whole) {
        keepState("__builtin_addressof(" + RESULT + ")");
      }
      lines.add(frame.hook(it -> it.result(entry.effects().resultType(), receiverType(), RESULT)));
      lines.add(marker + (views.isEmpty() ? "}" : ""));
    }
    lines.add(phase(MutantSwitch.SET_UP));
    keepObjects();
    return lines.toString();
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
        lines.add("if (auto *__farkas_it = " + CallExpressions.typed(each.type(), address) + ") {");
        keep(each.views(), "(*__farkas_it)");
        lines.add("}");
      }
    }
  }

  /** A constructor or destructor runs among the other statements. */
  private String phase(int phase) {
    return frame.harness.forMutants && entry.unit().form() != CppCall.Form.VALUE
        ? MutantSwitch.FUNCTION + "(" + phase + ");"
        : "";
  }

  private void keepState(String pointer) {
    if (frame.harness.forMutants) {
      lines.add("if (" + pointer + ") " + FileHarness.KEEP + "(" + pointer + ");");
    }
  }

  private String output(String member) {
    return frame.text(Script.OUTCOME, Passing.ADDRESS, outcome + " &") + "." + member;
  }

  private void keep(List<CppEntry.View> views, String value) {
    for (CppEntry.View view : views) {
      CType type = frame.member(view.member()).type();
      String member = output(view.member());
      if (!view.guard().isEmpty()) {
        lines.add("if (" + output(view.guard()) + " > " + view.index() + ")");
      }
      lines.add(
          type instanceof CType.Array array
              ? "__builtin_memcpy(%1$s, %2$s.data(), %3$s < %4$d ? %3$s : %4$d);"
                  .formatted(member, view.readOf(value), output(view.guard()), array.count())
              : member + " = (" + FileHarness.abi(type) + ")" + view.readOf(value) + ";");
    }
  }
}
