package org.farkas.certificate.legacy;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.farkas.source.CppCall;
import org.farkas.source.CppEntry;
import org.farkas.source.cpp.CallHistory;
import org.jspecify.annotations.NullMarked;

/** Writes the loops of a {@link CallHistory} into the text of an entry. */
@NullMarked
record HistoryText(EntryText text, EntryLines lines, CppEntry entry, CallHistory history) {
  private static final String POSITION = "__farkas_at";
  private static final String ROUND = "__farkas_round";
  private static final String TIMES = "__farkas_times";

  /** The name of a parameter that is a row. The usual name stands for its current element. */
  static String row(int parameter) {
    return "__farkas_row" + parameter;
  }

  /** Builds the arguments of each chosen call once, in the order of the first occurrences. */
  void buildArguments() {
    openLoop();
    choose(
        EntryText::needsStatements,
        call -> {
          openFirstUse();
          text.buildArguments(call);
          text.line("}");
        });
    text.line("}");
  }

  void makeCalls() {
    openLoop();
    text.line(
        """
        int __farkas_given = %1$s;
        unsigned %2$s = __farkas_given < 0 ? -__farkas_given : __farkas_given;
        if (!%2$s || __farkas_total + %2$s > %3$d) %2$s = 1;
        __farkas_total += %2$s;
        for (unsigned %4$s = 0; %4$s < %2$s; %4$s++) {
        unsigned __farkas_place = %5$s << %6$d | %4$s << %7$d;\
        """,
        element(history.times()),
        TIMES,
        CallHistory.MOST_CALLS,
        ROUND,
        POSITION,
        CallHistory.POSITION_SHIFT,
        CallHistory.ROUND_SHIFT);
    choose(_ -> true, this::makeCall);
    text.line("} }");
  }

  private void makeCall(CppCall call) {
    if (CallHistory.isSingleUse(call)) {
      openFirstUse();
    }
    for (int row : history.rowsOf(call)) {
      text.line("auto %s = %s;", EntryExpressions.parameter(row), element(row));
    }
    history
        .counter(call)
        .map(EntryExpressions::parameter)
        .ifPresent(it -> text.line("if (__farkas_given < 0 && %s > 1) %s = %s;", TIMES, it, ROUND));
    text.line("__farkas_out.step = (%s) | __farkas_place;", lines.id(call.id()));
    CppEntry.View result = entry.earlier().get(call.id());
    if (result == null) {
      text.line("%s;", text.preparation(call));
    } else { // tests check the last call that is not repeated
      text.line("auto __farkas_value = %s;", text.preparation(call));
      text.line("if (%s == 1)", CallHistory.isSingleUse(call) ? "1" : TIMES);
      text.keep(List.of(result), "__farkas_value");
    }
    if (CallHistory.isSingleUse(call)) {
      text.line("}");
    }
  }

  private void openLoop() {
    text.line(
        """
        for (unsigned %1$s = 0, __farkas_used = 0, __farkas_total = 0; %1$s < %2$d; %1$s++) {
        unsigned __farkas_call = %3$s;
        if (__farkas_call - 1 >= %4$d) break;\
        """,
        POSITION, history.length(), element(history.calls()), history.step().choices().size());
  }

  private void openFirstUse() {
    text.line("if (!(__farkas_used >> __farkas_call & 1)) { __farkas_used |= 1u << __farkas_call;");
  }

  private void choose(Predicate<CppCall> wanted, Consumer<CppCall> writer) {
    text.line("switch (__farkas_call) {");
    List<CppCall> choices = history.step().choices();
    for (int i = 0; i < choices.size(); i++) {
      CppCall call = choices.get(i);
      if (wanted.test(call) && !entry.omitted().contains(call.id())) {
        text.line("case %d: {", i + 1);
        lines.marked(Integer.toString(call.id()), () -> writer.accept(call));
        text.line("} break;");
      }
    }
    text.line("}");
  }

  private static String element(int parameter) {
    return "%s.%s[%s]".formatted(row(parameter), CallHistory.ELEMENTS, POSITION);
  }
}
