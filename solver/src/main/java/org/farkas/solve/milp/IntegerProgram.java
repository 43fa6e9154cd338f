package org.farkas.solve.milp;

import java.util.List;
import java.util.stream.Stream;
import org.farkas.expr.Term;
import org.jspecify.annotations.NullMarked;

/** Minimise a sum over bounded integer variables, subject to rows of the form {@code sum <= 0}. */
@NullMarked
public final class IntegerProgram {
  private final List<Linear> rows;
  private final Linear objective;
  private final List<Variable> variables;

  IntegerProgram(List<Linear> rows, Linear objective) {
    this.rows = List.copyOf(rows);
    this.objective = objective;
    this.variables =
        Stream.concat(rows.stream(), Stream.of(objective))
            .flatMap(sum -> sum.coefficients().keySet().stream())
            .distinct()
            .toList();
  }

  List<Linear> rows() {
    return rows;
  }

  Linear objective() {
    return objective;
  }

  List<Variable> variables() {
    return variables;
  }

  public int rowCount() {
    return rows.size();
  }

  /** The variables of the terms that occur in the rows. */
  public List<Term> inputs() {
    return variables.stream().flatMap(variable -> variable.input().stream()).toList();
  }

  /** The program in the LP file format of CPLEX. */
  public String lpText() {
    return new LpText(this).text();
  }
}
