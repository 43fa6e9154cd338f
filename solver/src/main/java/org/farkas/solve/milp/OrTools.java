package org.farkas.solve.milp;

import com.google.ortools.sat.CpModelProto;
import com.google.ortools.sat.CpSolverResponse;
import com.google.ortools.sat.CpSolverStatus;
import com.google.ortools.sat.LinearConstraintProto;
import com.google.ortools.sat.SatParameters;
import com.google.ortools.sat.SolveWrapper;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.farkas.base.NativeLibraries;
import org.farkas.base.WorkLimit;
import org.farkas.expr.Term;
import org.farkas.expr.eval.Assignment;
import org.farkas.solve.Answer;
import org.jspecify.annotations.NullMarked;

/**
 * Solves integer programs with the CP-SAT solver of OR-Tools. It computes with exact integers. A
 * floating-point solver would accept a switch of 0.999999, which an M of 2^32 turns into a wrong
 * solution. The native library is loaded when this class is first used.
 */
@NullMarked
final class OrTools {
  /** What a solution may spend on becoming optimal, in CP-SAT's deterministic seconds. */
  private static final double OPTIMISING_WORK = 0.01;

  /** What a deterministic second and a row count where work is counted. */
  private static final double NANOS_PER_WORK = 3e9;

  private static final long ROW_NANOS = 10_000;

  private static final double HANG_GUARD_SECONDS = 10;
  private static final double WIDE_GUARD_SECONDS = 0.5;

  private static boolean loaded;

  private final IntegerProgram program;
  private final Map<Variable, Integer> indexes = new HashMap<>();
  private final CpModelProto.Builder model = CpModelProto.newBuilder();

  private OrTools(IntegerProgram program) {
    this.program = program;
    for (Variable variable : program.variables()) {
      indexes.put(variable, indexes.size());
      model
          .addVariablesBuilder()
          .addDomain(variable.low().longValueExact())
          .addDomain(variable.high().longValueExact());
    }
    for (Linear row : program.rows()) {
      LinearConstraintProto.Builder linear = model.addConstraintsBuilder().getLinearBuilder();
      row.coefficients()
          .forEach(
              (variable, factor) ->
                  linear.addVars(index(variable)).addCoeffs(factor.longValueExact()));
      linear.addDomain(Long.MIN_VALUE).addDomain(row.constant().negate().longValueExact());
    }
  }

  /**
   * Values of the program's inputs. An answer of unsatisfiable has no core.
   *
   * @param optimise whether to spend a little work on the objective
   */
  static Answer solve(IntegerProgram program, boolean optimise, WorkLimit limit) {
    load();
    OrTools solver = new OrTools(program);
    if (optimise) {
      Answer answer = solver.run(true, limit);
      if (!(answer instanceof Answer.Unknown)) {
        return answer;
      }
    }
    return solver.run(false, limit);
  }

  private static synchronized void load() {
    if (!loaded) {
      Path folder = NativeLibraries.folder("ortools-linux-x86-64", "libjniortools.so");
      System.load(folder.resolve("libjniortools.so").toString());
      loaded = true;
    }
  }

  private int index(Variable variable) {
    return Objects.requireNonNull(indexes.get(variable));
  }

  private Answer run(boolean optimise, WorkLimit limit) {
    long millis = limit.leftMillis();
    if (millis == 0) {
      return new Answer.Unknown(Answer.Reason.TIMEOUT, "time ran out");
    }
    model.clearObjective();
    if (optimise) {
      program
          .objective()
          .coefficients()
          .forEach(
              (variable, factor) ->
                  model
                      .getObjectiveBuilder()
                      .addVars(index(variable))
                      .addCoeffs(factor.longValueExact()));
    }
    SatParameters.Builder parameters =
        SatParameters.newBuilder().setNumWorkers(1).setCatchSigintSignal(false);
    double work = millis * 1e6 / NANOS_PER_WORK;
    if (optimise || limit.counts()) {
      parameters.setMaxDeterministicTime(optimise ? Math.min(work, OPTIMISING_WORK) : work);
    }
    // Bounds can shrink in steps of one over a large range, which fills the memory and is not
    // counted as work. So real time always limits a run, and only the older propagator checks it.
    parameters.setNewLinearPropagation(false);
    boolean wide = program.variables().stream().anyMatch(Variable::isWide);
    double guard = wide ? WIDE_GUARD_SECONDS : HANG_GUARD_SECONDS;
    parameters.setMaxTimeInSeconds(limit.counts() ? guard : Math.min(guard, millis / 1e3));
    SolveWrapper wrapper = new SolveWrapper();
    try {
      wrapper.setParameters(parameters.build());
      CpSolverResponse response = wrapper.solve(model.build());
      limit.spend(
          (long) (response.getDeterministicTime() * NANOS_PER_WORK)
              + ROW_NANOS * program.rowCount());
      return answer(response);
    } finally {
      wrapper.delete();
    }
  }

  private Answer answer(CpSolverResponse response) {
    CpSolverStatus status = response.getStatus();
    return switch (status) {
      case OPTIMAL, FEASIBLE -> new Answer.Sat(inputs(response));
      case INFEASIBLE -> new Answer.Unsat(List.of());
      case UNKNOWN -> new Answer.Unknown(Answer.Reason.TIMEOUT, "time ran out");
      case MODEL_INVALID, UNRECOGNIZED ->
          new Answer.Unknown(
              Answer.Reason.SOLVER_FAILED, "the numbers of its program are too large");
    };
  }

  private Assignment inputs(CpSolverResponse response) {
    Map<Term, BigInteger> values = new LinkedHashMap<>();
    for (Variable variable : program.variables()) {
      long value = response.getSolution(index(variable));
      variable.input().ifPresent(input -> values.put(input, variable.pattern(value)));
    }
    return new Assignment(values, Map.of());
  }
}
