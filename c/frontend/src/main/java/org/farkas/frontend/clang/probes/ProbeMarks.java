package org.farkas.frontend.clang.probes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.farkas.base.SourceSpan;
import org.farkas.frontend.clang.instrument.RequestedMarks;
import org.farkas.frontend.clang.instrument.Site;
import org.farkas.model.Condition;
import org.farkas.model.Decision;
import org.farkas.model.Probe;
import org.jspecify.annotations.NullMarked;

/** The probes of a file, and the text that passes them. They are numbered after all other marks. */
@NullMarked
final class ProbeMarks {
  /** A constant of the instrumented text: the condition number of the first probe. */
  private static final String FIRST = "__farkas_first_probe";

  private final List<Pending> marks = new ArrayList<>();
  private final List<Site> sites = new ArrayList<>();
  private int temporaries;

  private record Pending(RequestedMarks.Mark mark, Probe probe) {}

  /** Adds a probe, and returns an expression for its condition number. */
  String add(Decision.Kind kind, String function, SourceSpan where, String text, Probe probe) {
    marks.add(
        new Pending(new RequestedMarks.Mark(kind, function, where, text, text, false), probe));
    return "(%s + %d)".formatted(FIRST, marks.size() - 1);
  }

  /** A statement that passes a probe if a condition holds. */
  static String pass(String condition, String probe) {
    return "if (%s) __farkas_condition(2 * %s + 1); ".formatted(condition, probe);
  }

  /** A name that the text does not use yet. */
  String temporary() {
    return "__farkas_t" + temporaries++;
  }

  /** Inserts text around a stretch. Of equal stretches, the first added is the outer one. */
  void wrap(Stretch stretch, String before, String after) {
    sites.add(new Site.Text(stretch.start(), stretch.end(), before, after));
  }

  /** Runs statements after an expression is evaluated, and keeps its value. */
  void after(Stretch expression, String declarations, String statements) {
    if (statements.isEmpty()) {
      return;
    }
    if (expression.value() == Stretch.Value.NONE) {
      wrap(expression, "({ " + declarations, "; " + statements + "(void)0; })");
      return;
    }
    String value = temporary();
    String promotion = expression.value() == Stretch.Value.INTEGER ? "+" : "";
    wrap(
        expression,
        "({ %s__auto_type %s = %s(".formatted(declarations, value, promotion),
        "); %s%s; })".formatted(statements, value));
  }

  /** Runs one of two lists of statements after a condition is evaluated, and keeps its truth. */
  void branch(Stretch condition, String before, String whenTrue, String whenFalse) {
    wrap(
        condition,
        "(({ %s(void)0; }), (".formatted(before),
        ") ? ({ %s1; }) : ({ %s0; }))".formatted(whenTrue, whenFalse));
  }

  List<Site> sites() {
    return sites;
  }

  /** Appends the probes to the file's marks, and returns what the text must declare. */
  String number(List<Decision> decisions, List<Condition> conditions) {
    String declaration = "enum { %s = %d };\n".formatted(FIRST, conditions.size());
    marks.forEach(each -> each.mark().appendTo(decisions, conditions, Optional.of(each.probe())));
    return marks.isEmpty() ? "" : declaration;
  }
}
