package org.farkas.harness;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.farkas.source.CallHistory;
import org.farkas.source.CppCall;
import org.farkas.source.observers.ObserverText;
import org.jspecify.annotations.NullMarked;

/** Writes the loops that follow the rows of a {@link CallHistory}. */
@NullMarked
record HistoryLoops(SetUp setUp, EntryFrame frame, CallHistory history) {
  private static final String FIRST_USE =
      "if (!(__farkas_used >> __farkas_call & 1)) { __farkas_used |= 1u << __farkas_call;";

  /** Builds the arguments of each chosen call once, in the order of the first occurrences. */
  void buildArguments() {
    frame.builder(
        true,
        () -> {
          openLoop();
          frame.line(FIRST_USE);
          choose(SetUp::needsStatements, setUp::buildArguments);
          frame.line("} }");
        });
  }

  void makeCalls() {
    frame.builder(
        true,
        () -> {
          openLoop();
          openRepetitions();
          choose(_ -> true, this::makeCall);
          frame.line("} }");
        });
  }

  private void openLoop() {
    frame.line(
        """
        for (unsigned __farkas_at = 0, __farkas_used = 0, __farkas_total = 0; __farkas_at < %d; __farkas_at++) {
        unsigned __farkas_call = %s;
        if (__farkas_call - 1 >= %d) break;\
        """
            .formatted(
                history.length(), element(history.calls()), history.step().choices().size()));
  }

  private void openRepetitions() {
    frame.line(
        """
        int __farkas_given = %s;
        unsigned __farkas_times = __farkas_given < 0 ? -__farkas_given : __farkas_given;
        if (!__farkas_times || __farkas_total + __farkas_times > %d) __farkas_times = 1;
        __farkas_total += __farkas_times;
        for (unsigned __farkas_round = 0; __farkas_round < __farkas_times; __farkas_round++) {
        unsigned __farkas_place = __farkas_at << %d | __farkas_round << %d;\
        """
            .formatted(
                element(history.times()),
                CallHistory.MOST_CALLS,
                CallHistory.POSITION_SHIFT,
                CallHistory.ROUND_SHIFT));
  }

  private void makeCall(CppCall call) {
    boolean once = CallHistory.isSingleUse(call);
    if (once) {
      frame.line(FIRST_USE);
    }
    for (int row : history.rowsOf(call)) {
      frame.line("auto " + frame.scope().declare(frame.element(row)) + " = " + element(row) + ";");
    }
    history
        .counter(call)
        .ifPresent(
            row ->
                frame.line(
                    "if (__farkas_given < 0 && __farkas_times > 1) "
                        + frame.input(row)
                        + " = __farkas_round;"));
    String step = "(" + frame.scope().id(call.id()) + ") | __farkas_place";
    setUp.begin(step);
    Optional<String> result = setUp.resultOf(call);
    if (result.isEmpty()) {
      frame.line(setUp.preparation(call) + ";");
    } else { // tests check the last call that is not repeated
      frame.line("auto __farkas_value = " + setUp.preparation(call) + ";");
      frame.observe(_ -> ObserverText.earlier(step, "__farkas_value"));
      frame.line(
          (once ? "" : "if (__farkas_times == 1) ")
              + frame.output(result.get())
              + " = __farkas_value;");
    }
    if (once) {
      frame.line("}");
    }
  }

  private void choose(Predicate<CppCall> wanted, Consumer<CppCall> writer) {
    frame.line("switch (__farkas_call) {");
    List<CppCall> choices = history.step().choices();
    for (int i = 0; i < choices.size(); i++) {
      CppCall call = choices.get(i);
      if (wanted.test(call) && !setUp.entry().omitted().contains(call.id())) {
        frame.line("case " + (i + 1) + ": {");
        frame.blaming(call, () -> writer.accept(call));
        frame.line("} break;");
      }
    }
    frame.line("}");
  }

  private String element(int row) {
    return frame.scope().use(frame.parameter(row)) + "." + CallHistory.ELEMENTS + "[__farkas_at]";
  }
}
