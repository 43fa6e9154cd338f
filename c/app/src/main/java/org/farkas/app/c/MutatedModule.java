package org.farkas.app.c;

import java.util.Optional;
import java.util.function.Predicate;
import org.farkas.base.Budget;
import org.farkas.base.Category;
import org.farkas.base.Deadline;
import org.farkas.base.DiagnosticException;
import org.farkas.frontend.clang.Program;
import org.farkas.ir.Module;
import org.farkas.model.Mutant;
import org.farkas.schedule.OptionalStep;
import org.farkas.schedule.Progress;
import org.jspecify.annotations.NullMarked;

/** A file's program with all mutants. If it cannot be built, that is reported once. */
@NullMarked
final class MutatedModule {
  /** About how much of the plain program's bitcode is compiled and read in a millisecond. */
  private static final long BYTES_PER_MILLI = 750;

  private final Program program;
  private volatile boolean omitted;

  MutatedModule(Program program) {
    this.program = program;
    this.omitted = program.source().mutants().isEmpty();
  }

  /** Leaves out the other mutants. If none is left, nothing is built. */
  synchronized void keepOnly(Predicate<Mutant> wanted) {
    program.mutated().keepOnly(wanted);
    omitted |= program.source().mutants().stream().noneMatch(wanted);
  }

  /** Gives it up if its build would take longer. Returns whether it does. */
  synchronized boolean omitBeyond(long millis) {
    boolean slow =
        !omitted && program.bitcode().own().getFirst().toFile().length() / BYTES_PER_MILLI > millis;
    omitted |= slow;
    return slow;
  }

  /** Builds it, or gives it up at the end of the budget. Returns whether the time was enough. */
  synchronized boolean buildWithin(Optional<Budget> budget, Progress progress) {
    try {
      var _ = Deadline.within(budget, () -> get(progress));
      return true;
    } catch (Deadline.Passed _) {
      omitted = true;
      return false;
    }
  }

  /** Without mutants it is the plain program, so that tests still get distinct values. */
  synchronized Module get(Progress progress) {
    Optional<Module> module =
        omitted
            ? Optional.empty()
            : OptionalStep.get("the build of the mutants", progress, this::build);
    omitted = module.isEmpty();
    return module.orElse(program.module());
  }

  /** The user's text compiles, so an error in this one is Farkas's. */
  private Module build() {
    try {
      return program.mutated().module();
    } catch (DiagnosticException e) {
      if (e.diagnostic().category() == Category.RESOURCES) {
        throw e;
      }
      throw DiagnosticException.internal(
          "instrumented-text", e.diagnostic().where() + ": " + e.diagnostic().message());
    }
  }
}
