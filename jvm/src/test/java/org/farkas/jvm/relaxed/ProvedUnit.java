package org.farkas.jvm.relaxed;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.farkas.expr.Term;
import org.farkas.jvm.classes.ClassPath;
import org.farkas.jvm.classes.ClassUnit;
import org.farkas.jvm.classes.LoopFact;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.jvm.classes.TypeHierarchy;
import org.farkas.jvm.proof.MethodFormula;
import org.farkas.jvm.trial.Javac;
import org.farkas.schedule.Progress;
import org.farkas.solve.Answer;
import org.farkas.solve.sat.Sat4jSolver;
import org.farkas.testing.CountedWork;

/** A class {@code Unit} with the prover's verdicts on all its branches. */
record ProvedUnit(ClassUnit unit, DeadBranches dead) implements AutoCloseable {
  private static final long METHOD_MILLIS = 2_000;

  static ProvedUnit of(String source, int release, Path folder) throws IOException {
    Javac.Output output = Javac.compile(Map.of("Unit.java", source), List.of(), List.of(), release);
    assertThat(output.problems()).isEmpty();
    for (Map.Entry<String, byte[]> each : output.classes().entrySet()) {
      Files.write(folder.resolve(each.getKey() + ".class"), each.getValue());
    }
    ClassUnit unit = new ClassUnit(new ClassPath(List.of(folder)), "Unit");
    ProvedUnit proved = new ProvedUnit(unit, new DeadBranches(unit, Progress.NONE));
    for (MethodFacts method : unit.methods()) {
      proved.dead.prove(proved.branchesOf(method), CountedWork.budget(METHOD_MILLIS));
    }
    return proved;
  }

  BitSet branchesOf(MethodFacts method) {
    BitSet branches = new BitSet();
    IntStream.range(0, unit.goals().size())
        .filter(i -> unit.goals().get(i).isBranch() && unit.goals().get(i).method().equals(method))
        .forEach(branches::set);
    return branches;
  }

  /** The checker's answer for each branch, with the prover's loop facts. */
  void check(MethodFacts method, BitSet refuted, BitSet satisfiable) {
    BitSet branches = branchesOf(method);
    List<LoopFact> facts =
        branches.stream()
            .boxed()
            .flatMap(goal -> dead.proved().getOrDefault(goal, List.of()).stream())
            .toList();
    MethodFormula formula = formula(method, facts);
    Sat4jSolver solver = new Sat4jSolver();
    Answer broken = ask(solver, formula.brokenFact());
    assertThat(broken).as("loop facts of " + method.title()).isNotInstanceOf(Answer.Sat.class);
    for (int goal : branches.stream().toArray()) {
      Answer answer = ask(solver, formula.taken(unit.goals().get(goal).edges()));
      refuted.set(goal, answer instanceof Answer.Unsat && broken instanceof Answer.Unsat);
      satisfiable.set(goal, answer instanceof Answer.Sat);
    }
  }

  MethodFormula formula(MethodFacts method, List<LoopFact> facts) {
    return MethodFormula.of(method, new TypeHierarchy(unit.classPath()), facts).orElseThrow();
  }

  static Answer ask(Sat4jSolver solver, Term query) {
    return solver.check(query, CountedWork.limit(METHOD_MILLIS / 4));
  }

  @Override
  public void close() {
    unit.classPath().close();
  }
}
