package org.farkas.frontend.clang.probes;

import static org.bytedeco.llvm.global.clang.clang_getTypeSpelling;
import static org.bytedeco.llvm.global.clang.clang_getUnqualifiedType;

import java.util.Optional;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.Expressions;
import org.farkas.frontend.clang.ast.Syntax;
import org.farkas.ir.MutantSwitch;
import org.jspecify.annotations.NullMarked;

/**
 * Instruments a comparison so that a variable holds the relation of its operands: 1 for equal, 2
 * for the next value below, 3 for the next value above, else 0.
 */
@NullMarked
final class ComparisonText {
  private ComparisonText() {}

  /** Whether the operands are integers, {@code float} or {@code double}. */
  static boolean supports(AstNode comparison) {
    return comparison.children().stream()
            .allMatch(each -> Expressions.integer(each) || Expressions.floating(each))
        && Syntax.scalarBytes(comparison.child(0)) >= Float.BYTES;
  }

  /**
   * Wraps the comparison and its operands.
   *
   * @param firstProbe the number of the probe for relation 1; see {@link MutantSwitch}
   */
  static void wrap(ProbeMarks marks, AstNode comparison, String relation, String firstProbe) {
    AstNode left = comparison.child(0);
    String l = marks.temporary();
    String r = marks.temporary();
    String value = marks.temporary();
    String mutant = marks.temporary();
    String below = neighbour(marks, comparison, l, r, true);
    String above = neighbour(marks, comparison, l, r, false);
    String chosen = "%s - %s".formatted(mutant, firstProbe);
    marks.wrap(
        Stretch.of(comparison),
        "({ %s %s, %s; int %s = %d, %s = "
            .formatted(type(left), l, r, mutant, MutantSwitch.OFF, value),
        "; %s = %s == %s ? 1 : %s < %s ? (%s ? 2 : 0) : %s ? 3 : 0; "
                .formatted(relation, l, r, l, r, below, above)
            + "(unsigned)(%s) < 3 ? %s ^ (%s == %s + 1) : %s; })"
                .formatted(chosen, value, relation, chosen, value));
    marks.wrap(Stretch.of(left), "(" + l + " = (", "))");
    marks.wrap(Stretch.of(comparison.child(1)), "(" + r + " = (", "))");
  }

  private static String type(AstNode operand) {
    boolean wide = Syntax.scalarBytes(operand) == Long.BYTES;
    if (Expressions.floating(operand)) {
      return wide ? "double" : "float";
    }
    return clang_getTypeSpelling(clang_getUnqualifiedType(Cursors.underlying(operand.type())))
        .getString();
  }

  /**
   * A condition for "no value lies between the operands", given that they differ. A floating
   * comparison steps in the coarsest type of its variable operands: no {@code float} is next to the
   * {@code double} 0.1.
   */
  private static String neighbour(
      ProbeMarks marks, AstNode comparison, String l, String r, boolean leftIsLess) {
    if (!Expressions.floating(comparison.child(0))) {
      return "%s %s 1 == %s".formatted(l, leftIsLess ? "+" : "-", r);
    }
    boolean stepLeft = precision(comparison.child(0)) <= precision(comparison.child(1));
    AstNode stepped = Expressions.withoutParentheses(comparison.child(stepLeft ? 0 : 1));
    AstNode other = comparison.child(stepLeft ? 1 : 0);
    String x = stepLeft ? l : r;
    String y = stepLeft ? r : l;
    boolean up = stepLeft == leftIsLess;
    if (Expressions.integer(stepped)) {
      return (up ? "%1$s < %2$s && %1$s + 1 >= %2$s" : "%1$s > %2$s && %1$s - 1 <= %2$s")
          .formatted(x, y);
    }
    boolean single = Syntax.scalarBytes(stepped) == Float.BYTES;
    Optional<Double> constant =
        Expressions.constant(other)
            ? other.floatingValue().map(each -> before(each, single, up)).filter(Double::isFinite)
            : Optional.empty();
    if (constant.isPresent()) {
      return "%s == %s".formatted(x, Double.toHexString(constant.get()));
    }
    String bits = marks.temporary();
    return ("(%1$s %2$s %3$s && ({ union { %4$s f; %5$s i; } %6$s = { %1$s };"
            + " if (%1$s == 0) %6$s.f = %7$s; else %6$s.i += %1$s %2$s 0 ? -1 : 1;"
            + " !(%6$s.f %2$s %3$s); }))")
        .formatted(
            x,
            up ? "<" : ">",
            y,
            single ? "float" : "double",
            single ? "unsigned" : "unsigned long long",
            bits,
            Double.toHexString(before(0, single, !up)));
  }

  /** The value from which one step up, or down, reaches or passes a limit. */
  private static double before(double limit, boolean single, boolean up) {
    if (!single) {
      return up ? Math.nextDown(limit) : Math.nextUp(limit);
    }
    float near = (float) limit;
    if (up) {
      return near < limit ? near : Math.nextDown(near);
    }
    return near > limit ? near : Math.nextUp(near);
  }

  private static int precision(AstNode operand) {
    AstNode own = Expressions.withoutParentheses(operand);
    if (Expressions.constant(operand)) {
      return Integer.MAX_VALUE;
    }
    return Expressions.integer(own) ? 0 : Syntax.scalarBytes(own);
  }
}
