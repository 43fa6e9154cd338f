package org.farkas.strategy.bounded;

import java.util.List;
import org.farkas.certificate.Certificate;
import org.farkas.exec.guarded.GuardedExecution;
import org.farkas.exec.guarded.HavocSet;
import org.farkas.exec.guarded.LoopFact;
import org.farkas.ir.Value;

/** Turns what a round supposed of loops into the argument of a certificate. */
final class RoundCertificate {
  private RoundCertificate() {}

  static Certificate.Argument of(RoundPlan plan, GuardedExecution execution) {
    List<String> facts = execution.loopFacts().stream().map(LoopFact::toString).toList();
    return plan.byInduction()
        ? new Certificate.KInduction(
            plan.window(),
            execution.followedIterations(),
            execution.havocSets().stream().map(RoundCertificate::havoc).toList(),
            facts)
        : new Certificate.Unrolling(plan.iterations(), facts);
  }

  private static Certificate.Havoc havoc(HavocSet set) {
    return new Certificate.Havoc(
        set.loop(),
        set.where(),
        set.registers().stream().map(RoundCertificate::text).toList(),
        List.copyOf(set.memory()));
  }

  /** What LLVM's mem2reg makes of a variable is called after it, with a number behind a dot. */
  private static String text(Value.Register register) {
    String variable = register.name().replaceFirst("\\.\\d+$", "");
    return variable.isEmpty() ? "%" + register.index() : "%" + register.index() + " " + variable;
  }
}
