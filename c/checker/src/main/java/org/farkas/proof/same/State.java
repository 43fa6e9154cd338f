package org.farkas.proof.same;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.farkas.expr.Term;
import org.farkas.proof.value.Unrepresented;
import org.jspecify.annotations.NullMarked;

/** All paths to one point of a version. */
@NullMarked
final class State {
  /** The cell that stands for all calls and volatile accesses so far, in their order. */
  static final String WORLD = "world";

  /** The cell with all memory that other code can reach. */
  static final String MEMORY = "memory";

  Term guard;

  /** Those two, and the memory of each private local. */
  final Map<String, Term> cells;

  final Map<Integer, Word> registers;

  State(Term guard, Map<String, Term> cells, Map<Integer, Word> registers) {
    this.guard = guard;
    this.cells = new LinkedHashMap<>(cells);
    this.registers = new HashMap<>(registers);
  }

  State under(Term other) {
    return new State(other, cells, registers);
  }

  Term cell(String name) {
    Term value = cells.get(name);
    if (value == null) {
      throw new Unrepresented("a local variable that no longer exists");
    }
    return value;
  }

  Word register(int index) {
    return Objects.requireNonNull(registers.get(index));
  }
}
