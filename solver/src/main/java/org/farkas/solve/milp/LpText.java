package org.farkas.solve.milp;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Writes a program in the LP file format of CPLEX, which CBC, GLPK, HiGHS and SCIP read too. */
@NullMarked
final class LpText {
  /** Some readers limit the length of a line. */
  private static final int SUMMANDS_PER_LINE = 6;

  /** The format has no empty sums, so this variable, fixed at 0, stands for one. */
  private static final String ZERO = "zero";

  private final IntegerProgram program;
  private final Map<Variable, String> names = new HashMap<>();
  private final StringBuilder text = new StringBuilder();

  LpText(IntegerProgram program) {
    this.program = program;
    for (Variable variable : program.variables()) {
      String kind = variable.input().isPresent() ? "x" : variable.isBinary() ? "z" : "t";
      names.put(variable, kind + names.size());
    }
  }

  String text() {
    for (Variable variable : program.variables()) {
      variable
          .input()
          .map(input -> input.name().replaceAll("\\p{Cntrl}", " "))
          .ifPresent(input -> text.append("\\ %s is %s\n".formatted(names.get(variable), input)));
    }
    text.append("Minimize\n cost:");
    summands(program.objective());
    text.append("\nSubject To\n");
    List<Linear> rows = program.rows().isEmpty() ? List.of(Linear.ZERO) : program.rows();
    for (int i = 0; i < rows.size(); i++) {
      text.append(" c").append(i).append(':');
      summands(rows.get(i));
      text.append(" <= ").append(rows.get(i).constant().negate()).append('\n');
    }
    text.append("Bounds\n ").append(ZERO).append(" = 0\n");
    for (Variable variable : program.variables()) {
      text.append(
          " %s <= %s <= %s\n".formatted(variable.low(), names.get(variable), variable.high()));
    }
    text.append("Generals\n ").append(ZERO).append('\n');
    program.variables().forEach(each -> text.append(' ').append(names.get(each)).append('\n'));
    return text.append("End\n").toString();
  }

  private void summands(Linear sum) {
    if (sum.coefficients().isEmpty()) {
      text.append(' ').append(ZERO);
    }
    int written = 0;
    for (Map.Entry<Variable, BigInteger> each : sum.coefficients().entrySet()) {
      text.append(written > 0 && written % SUMMANDS_PER_LINE == 0 ? "\n   " : " ");
      text.append(each.getValue().signum() < 0 ? "- " : "+ ").append(each.getValue().abs());
      text.append(' ').append(names.get(each.getKey()));
      written++;
    }
  }
}
