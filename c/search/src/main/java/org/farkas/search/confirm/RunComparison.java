package org.farkas.search.confirm;

import java.util.Set;
import org.farkas.base.SourceSpan;
import org.farkas.exec.machine.PathEnd;
import org.farkas.model.PreconditionKind;
import org.farkas.model.RunEnd;
import org.farkas.model.RunFault;
import org.farkas.source.marks.Postcondition;

/** How the ends of a run in the machine and of one of the real program relate. */
public final class RunComparison {
  /** What {@code __builtin_trap} and {@code __builtin_debugtrap} end with: SIGILL, SIGTRAP. */
  private static final Set<RunEnd> TRAPS =
      Set.of(new RunEnd(RunEnd.Kind.CRASHED, 4), new RunEnd(RunEnd.Kind.CRASHED, 5));

  private RunComparison() {}

  /** Whether the machine ran to an end that the C standard and the author of the unit allow. */
  public static boolean isClean(PathEnd end) {
    return switch (end) {
      case PathEnd.Returned _, PathEnd.Exited _ -> true;
      case PathEnd.Aborted aborted -> !aborted.failedAssertion();
      case PathEnd.Cut cut -> cut.stopped();
      case PathEnd.Undefined _, PathEnd.Unsupported _, PathEnd.Bound _, PathEnd.Approximate _ ->
          false;
    };
  }

  /** Whether the real program ended as the machine says; true where the machine can't say. */
  public static boolean agree(PathEnd end, RunEnd run) {
    return switch (end) {
      case PathEnd.Returned _ -> run.kind() == RunEnd.Kind.RETURNED;
      case PathEnd.Exited exited ->
          run.kind() == RunEnd.Kind.EXITED && (exited.code() & 0xff) == (run.code() & 0xff);
      case PathEnd.Aborted aborted ->
          run.kind() == RunEnd.Kind.ABORTED || isTrap(aborted) && TRAPS.contains(run);
      case PathEnd.Cut cut -> !cut.stopped() || run.equals(RunEnd.STOPPED);
      case PathEnd.Undefined _, PathEnd.Unsupported _, PathEnd.Bound _, PathEnd.Approximate _ ->
          true;
    };
  }

  private static boolean isTrap(PathEnd.Aborted aborted) {
    return aborted.cause() == PathEnd.AbortCause.TRAP_INSTRUCTION;
  }

  /** How a run that is not clean goes wrong, for a reader. */
  static RunFault fault(PathEnd end, RunEnd run) {
    return switch (end) {
      case PathEnd.Undefined undefined ->
          at(kind(undefined), undefined.message(), undefined.where());
      case PathEnd.Aborted aborted when aborted.failedAssertion() ->
          at(RunFault.Kind.FAULT, assertion(aborted.message()), aborted.where());
      case PathEnd.Bound bound ->
          RunFault.of("an access beyond the assumed size of the inputs: " + bound.assumption());
      case PathEnd.Unsupported(String reason, SourceSpan where, _) ->
          at(RunFault.Kind.UNSUPPORTED, "an unsupported construct: " + reason, where);
      case PathEnd.Approximate(String reason, SourceSpan where) ->
          at(RunFault.Kind.ADDRESS, reason, where);
      case PathEnd.Cut cut
          when cut.limit() == PathEnd.Limit.CALL_DEPTH && run.kind() == RunEnd.Kind.CRASHED ->
          RunFault.of(Faults.EXHAUSTED_STACK.formatted(run.code()));
      case PathEnd.Cut _ when run.kind() == RunEnd.Kind.TIMEOUT -> RunFault.of("it times out");
      case PathEnd.Cut cut when run.kind() == RunEnd.Kind.CRASHED ->
          RunFault.of(
              "the program is killed by signal %d after the last point that Farkas can analyse: %s"
                  .formatted(run.code(), cut.reason()));
      case PathEnd.Cut cut -> RunFault.of("its run is too long to analyse: " + cut.reason());
      case PathEnd.Returned _, PathEnd.Exited _, PathEnd.Aborted _ ->
          RunFault.of("the real program behaves differently from the prediction");
    };
  }

  private static RunFault.Kind kind(PathEnd.Undefined end) {
    String input = end.guessedSubject().orElse("");
    return input.endsWith("()") && Faults.kind(input, end.message()) == PreconditionKind.NOT_NULL
        ? RunFault.Kind.NULL_FROM_STUB
        : RunFault.Kind.FAULT;
  }

  private static String assertion(String message) {
    return Postcondition.violatedIn(message)
        .map(name -> Postcondition.VIOLATED + ": " + name)
        .orElse(Faults.FAILING_ASSERTION + ": " + message);
  }

  private static RunFault at(RunFault.Kind kind, String message, SourceSpan where) {
    return new RunFault(kind, message + where.remark(""), where);
  }
}
