package org.farkas.solve.smt;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Context;
import com.microsoft.z3.Expr;
import com.microsoft.z3.Optimize;
import com.microsoft.z3.Params;
import com.microsoft.z3.Status;
import com.microsoft.z3.Z3Exception;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.base.WorkLimit;
import org.farkas.expr.Footprint;
import org.farkas.expr.Footprints;
import org.farkas.expr.Term;
import org.farkas.expr.Terms;
import org.farkas.solve.Answer;
import org.farkas.solve.Optimiser;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Z3's MaxSAT optimiser. Nothing is loaded before the first query. */
@NullMarked
public final class Z3Optimiser implements Optimiser {
  /** Z3 may ignore its limits while it bit-blasts a large formula. */
  private static final int MAX_TERMS = 3_000;

  /** What Z3 counts in about a millisecond. */
  private static final long STEPS_PER_MILLI = 300;

  /** Where work is counted, the timeout is only a guard, this many times the limit. */
  private static final long PATIENCE = 20;

  private final Footprints footprints = new Footprints();
  private @Nullable Session session;

  @Override
  public Answer maximise(List<Term> hard, List<Term> soft, WorkLimit limit) {
    List<Term> all = Stream.concat(hard.stream(), soft.stream()).toList();
    if (all.stream().anyMatch(each -> footprints.of(each).floatUse() == Footprint.FloatUse.COMPUTED)
        || Terms.exceed(all, MAX_TERMS, _ -> true)) {
      return new Answer.Unknown(
          Answer.Reason.UNSUPPORTED,
          "floating-point arithmetic or too many terms for Z3's optimiser");
    }
    if (session == null) {
      Z3Solver.load();
      session = new Session();
    }
    try {
      return session.maximise(hard, soft, all, limit.afresh());
    } catch (Z3Exception | UnsupportedTermException e) {
      return new Answer.Unknown(Answer.Reason.SOLVER_FAILED, "Z3: " + e.getMessage());
    }
  }

  @Override
  public void close() {
    if (session != null) {
      session.context.close();
      session = null;
    }
  }

  private final class Session {
    private final Context context = new Context();
    private final Z3Terms library = new Z3Terms(context);
    private final Translation<Expr<?>> translation = new Translation<>(library);
    private final Optimize optimize = context.mkOptimize();

    Answer maximise(List<Term> hard, List<Term> soft, List<Term> all, WorkLimit limit) {
      optimize.Push();
      try {
        hard.forEach(each -> add(translation.formula(each)));
        soft.forEach(each -> optimize.AssertSoft((BoolExpr) translation.formula(each), 1, "soft"));
        all.forEach(each -> translation.definitionsOf(each).forEach(this::add));
        return switch (check(limit)) {
          case SATISFIABLE ->
              new Answer.Sat(
                  BackendModel.read(
                      all, footprints, new Z3Model(optimize.getModel(), library, translation)));
          case UNSATISFIABLE -> new Answer.Unsat(hard);
          case UNKNOWN ->
              new Answer.Unknown(Answer.Reason.TIMEOUT, "Z3: " + optimize.getReasonUnknown());
        };
      } finally {
        optimize.Pop();
      }
    }

    private void add(Expr<?> formula) {
      optimize.Add(new BoolExpr[] {(BoolExpr) formula});
    }

    private Status check(WorkLimit limit) {
      long millis = Math.clamp(limit.leftMillis(), 1, 60_000);
      Params limits = context.mkParams();
      limits.add("timeout", (int) (limit.counts() ? PATIENCE * millis : millis));
      limits.add("rlimit", (int) (limit.counts() ? STEPS_PER_MILLI * millis : 0));
      optimize.setParameters(limits);
      long before = Z3Session.steps(optimize.getStatistics());
      Status status = optimize.Check(new BoolExpr[0]);
      limit.spend(
          (Z3Session.steps(optimize.getStatistics()) - before) * 1_000_000L / STEPS_PER_MILLI);
      return status;
    }
  }
}
