package org.farkas.harness;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.farkas.harness.script.Action;
import org.farkas.harness.script.Operand;
import org.farkas.source.CppCall;
import org.farkas.source.CppEntry;
import org.farkas.source.cpp.CallHistory;
import org.farkas.source.observers.ObserverText;
import org.jspecify.annotations.NullMarked;

/** Writes the actions that follow the rows of a {@link CallHistory}. */
@NullMarked
record HistoryLoops(SetUp setUp, ScriptFrame frame, CallHistory history) {
  /** Builds the arguments of each chosen call once, in the order of the first occurrences. */
  void buildArguments() {
    frame.routine(() -> follow(Optional.empty(), _ -> true, setUp::buildArguments));
  }

  void makeCalls() {
    frame.routine(
        () ->
            follow(
                Optional.of(frame.element(history.times())),
                CallHistory::isSingleUse,
                this::makeCall));
  }

  private void follow(
      Optional<Operand.Element> times, Predicate<CppCall> once, Consumer<CppCall> writer) {
    List<Action.Choice> choices = new ArrayList<>();
    for (CppCall call : history.step().choices()) {
      List<Action> actions =
          setUp.entry().omitted().contains(call.id())
              ? List.of()
              : frame.block(() -> frame.blaming(call, () -> writer.accept(call)));
      choices.add(new Action.Choice(once.test(call), actions));
    }
    frame.add(new Action.History(frame.element(history.calls()), times, history.length(), choices));
  }

  private void makeCall(CppCall call) {
    setUp.begin(call);
    frame.counting(history.counter(call).orElse(-1), () -> frame.call(() -> statements(call)));
  }

  /** Tests check the last call that is not repeated. */
  private String statements(CppCall call) {
    Optional<String> result = setUp.resultOf(call);
    if (result.isEmpty()) {
      return setUp.preparation(call) + ";";
    }
    return "auto __farkas_value = "
        + setUp.preparation(call)
        + "; "
        + frame.hook(_ -> ObserverText.earlier(frame.output(CppEntry.STEP), "__farkas_value"))
        + (CallHistory.isSingleUse(call)
            ? ""
            : "if (" + frame.number(new Operand.Times()) + " == 1) ")
        + frame.output(result.get())
        + " = __farkas_value;";
  }
}
