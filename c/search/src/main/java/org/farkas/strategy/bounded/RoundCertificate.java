package org.farkas.strategy.bounded;

import java.util.List;
import org.farkas.certificate.Certificate;
import org.farkas.criteria.Target;
import org.farkas.exec.guarded.GuardedExecution;
import org.farkas.exec.guarded.HavocSet;
import org.farkas.exec.guarded.LoopFact;
import org.farkas.ir.Value;
import org.farkas.model.Assumption;
import org.farkas.search.UnitTask;

/** Turns what a round supposed of loops into a certificate. */
final class RoundCertificate {
  private final UnitTask task;
  private final RoundPlan plan;
  private final GuardedExecution execution;

  RoundCertificate(UnitTask task, RoundPlan plan, GuardedExecution execution) {
    this.task = task;
    this.plan = plan;
    this.execution = execution;
  }

  Certificate of(String id, List<Target> infeasible, List<Assumption> assumptions) {
    List<String> facts = execution.loopFacts().stream().map(LoopFact::toString).toList();
    return new Certificate(
        id,
        task.source().file().getFileName().toString(),
        task.function().name(),
        infeasible.stream().map(Certificate.Claim::of).toList(),
        plan.byInduction()
            ? new Certificate.KInduction(
                plan.window(),
                execution.followedIterations(),
                execution.havocSets().stream().map(RoundCertificate::havoc).toList(),
                facts)
            : new Certificate.Unrolling(plan.iterations(), facts),
        assumptions);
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
