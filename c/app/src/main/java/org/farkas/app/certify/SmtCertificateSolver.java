package org.farkas.app.certify;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import org.farkas.app.ScratchFolder;
import org.farkas.base.Budget;
import org.farkas.expr.Term;
import org.farkas.job.UserInterface;
import org.farkas.proof.query.Refutations;
import org.farkas.solve.TextSolver;
import org.jspecify.annotations.NullMarked;

/** Gives the queries of another language's checker the solver, time limit and export of C. */
@NullMarked
public record SmtCertificateSolver(CertifyOptions options, UserInterface user, Budget budget)
    implements CertificateSolver {
  @Override
  public String name() {
    return options.solver().orElse(CheckingSolver.DEFAULT);
  }

  @Override
  public Map<String, Boolean> unrefuted(
      String unit, String id, SequencedMap<String, Term> queries) {
    try (ScratchFolder scratch = ScratchFolder.create()) {
      TextSolver solver = CheckingSolver.of(Optional.of(name()), false, scratch.path(), budget);
      Refutations refutations = new Refutations(List.of(), solver, options.timeoutMillis());
      Map<String, Boolean> unrefuted = new HashMap<>();
      queries.forEach(
          (name, query) -> {
            TextSolver.Answer answer = refutations.ask(query, name, options.timeoutMillis());
            if (answer != TextSolver.Answer.UNSAT) {
              unrefuted.put(name, answer == TextSolver.Answer.SAT);
            }
          });
      options
          .export()
          .ifPresent(
              folder ->
                  new QuestionExport(folder, budget).write(unit, id, refutations.all(), user));
      return unrefuted;
    }
  }
}
