package org.farkas.app.certify;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.farkas.base.Budget;
import org.farkas.base.DiagnosticException;
import org.farkas.base.OwnedFiles;
import org.farkas.job.UserInterface;
import org.farkas.proof.query.Query;
import org.farkas.solve.sat.ClausalProof;

/**
 * Files that hold the questions which a proof rests on: as SMT-LIB 2 scripts, and, where plain
 * satisfiability is enough to refute them, as clauses with a DRAT proof.
 */
final class QuestionExport {
  private static final long PROOF_MILLIS = 20_000;

  private final Path folder;
  private final Budget budget;

  QuestionExport(Path folder, Budget budget) {
    this.folder = folder;
    this.budget = budget;
  }

  /** Writes the questions of one certificate, and says how many have no DRAT proof. */
  void write(String unit, String certificate, List<Query> questions, UserInterface user) {
    Path target = folder.resolve(unit).resolve(certificate);
    int proved = 0;
    try {
      OwnedFiles files = OwnedFiles.in(folder, OwnedFiles.Evidence.NONE);
      for (Query question : questions) {
        String name = unit + "/" + certificate + "/" + question.name();
        files.write(name + ".smt2", question.smtLib().getBytes(StandardCharsets.UTF_8));
        Path clauses = files.reserve(name + ".cnf");
        Path proof = files.reserve(name + ".drat");
        boolean written =
            ClausalProof.write(question.terms(), clauses, proof, budget.work(PROOF_MILLIS));
        proved += written ? 1 : 0;
      }
    } catch (IOException e) {
      throw DiagnosticException.resources(
          "output-unwritable",
          "can't write into " + target,
          "give a writable folder with --export");
    }
    if (proved < questions.size()) {
      user.note(
          ("%s, %s: %d of %d exported queries have no DRAT proof: they use floating point, or are"
                  + " too hard for a SAT solver")
              .formatted(unit, certificate, questions.size() - proved, questions.size()));
    }
  }
}
