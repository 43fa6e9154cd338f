package org.farkas.job;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.farkas.base.Category;
import org.farkas.base.DiagnosticException;
import org.farkas.criteria.SuitePlan;
import org.farkas.criteria.mutants.MutantRun;
import org.farkas.job.output.OutputFile;
import org.farkas.report.Remark;
import org.jspecify.annotations.NullMarked;

/**
 * The files of a suite, and what became of its tests.
 *
 * @param remarks by the name of a test, why it is missing or not compared
 * @param problem why a test program is missing
 * @param mutants runs the suite on the mutants of a unit; see {@link UnitOutcome#runMutants}
 */
@NullMarked
public record Delivered(
    List<OutputFile> files,
    Map<String, Remark> remarks,
    Optional<DiagnosticException> problem,
    Function<SuiteUnit, Map<Integer, MutantRun>> mutants) {
  public Delivered {
    files = List.copyOf(files);
    remarks = Map.copyOf(remarks);
  }

  /** A suite that cannot run itself on mutants. */
  public Delivered(
      List<OutputFile> files, Map<String, Remark> remarks, Optional<DiagnosticException> problem) {
    this(files, remarks, problem, _ -> Map.of());
  }

  /** A suite for which no test program could be written. */
  public static Delivered withoutPrograms(SuitePlan plan, DiagnosticException problem) {
    Map<String, Remark> remarks = new HashMap<>();
    plan.tests().forEach(test -> remarks.put(test.name(), notWritten(problem)));
    plan.findings().forEach(name -> remarks.put(name, notWritten(problem)));
    return new Delivered(List.of(), remarks, Optional.of(problem));
  }

  /** The remark on a test whose program is missing. */
  public static Remark.LeftOut notWritten(DiagnosticException problem) {
    return new Remark.LeftOut(
        "no test program was written: " + problem.diagnostic().message(),
        problem.diagnostic().category() == Category.INTERNAL
            ? Remark.LeftOut.Kind.LOST
            : Remark.LeftOut.Kind.UNFIT);
  }
}
