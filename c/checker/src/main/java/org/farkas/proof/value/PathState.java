package org.farkas.proof.value;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.farkas.expr.Term;

/**
 * All ways to a point of the program in one: under which condition control comes there without
 * anything undefined before, and what then is where.
 */
public final class PathState {
  public Term guard;
  public Memory memory;

  /** By index, of the function that runs; null where it has no value. */
  public final Datum[] registers;

  /** By condition: what the decisions under way in this function's activation gave so far. */
  public final Map<Integer, Evaluated> conditions;

  /** Where this activation finds its variable arguments. */
  public Optional<Place> passed = Optional.empty();

  /** Whether a condition was evaluated, and to what. */
  public record Evaluated(Term evaluated, Term value) {}

  public PathState(Term guard, Memory memory, int registers) {
    this(guard, memory, new Datum[registers], new HashMap<>());
  }

  private PathState(
      Term guard, Memory memory, Datum[] registers, Map<Integer, Evaluated> conditions) {
    this.guard = guard;
    this.memory = memory;
    this.registers = registers;
    this.conditions = conditions;
  }

  /** The same with another guard. */
  public PathState copy(Term otherGuard) {
    PathState result =
        new PathState(otherGuard, memory.copy(), registers.clone(), new HashMap<>(conditions));
    result.passed = passed;
    return result;
  }

  /** This one or another one, which is of the same activation; their guards exclude each other. */
  public PathState merged(Data data, PathState other) {
    Term which = guard;
    PathState result =
        new PathState(
            data.terms().or(guard, other.guard),
            memory.merged(which, other.memory),
            registers.clone(),
            new HashMap<>(conditions));
    result.passed = passed; // they are of one activation
    for (int i = 0; i < registers.length; i++) {
      if (registers[i] == null) {
        result.registers[i] = other.registers[i];
      } else if (other.registers[i] != null) {
        result.registers[i] = data.choose(which, registers[i], other.registers[i]);
      }
    }
    Evaluated never = new Evaluated(data.terms().bool(false), data.terms().bool(false));
    Map<Integer, Evaluated> all = new HashMap<>(conditions);
    all.putAll(other.conditions);
    for (int id : all.keySet()) {
      Evaluated one = conditions.getOrDefault(id, never);
      Evaluated two = other.conditions.getOrDefault(id, never);
      result.conditions.put(
          id,
          new Evaluated(
              data.terms().ite(which, one.evaluated(), two.evaluated()),
              data.terms().ite(which, one.value(), two.value())));
    }
    return result;
  }
}
