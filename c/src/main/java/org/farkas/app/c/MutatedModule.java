package org.farkas.app.c;

import java.util.Optional;
import org.farkas.base.Category;
import org.farkas.base.DiagnosticException;
import org.farkas.frontend.clang.Program;
import org.farkas.ir.Module;
import org.farkas.schedule.OptionalStep;
import org.farkas.schedule.Progress;
import org.jspecify.annotations.NullMarked;

/** A file's program with all mutants. If it cannot be built, that is reported once. */
@NullMarked
final class MutatedModule {
  private final Program program;
  private boolean failed;

  MutatedModule(Program program) {
    this.program = program;
  }

  /** Without mutants it is the plain program, so that tests still get distinct values. */
  synchronized Module get(Progress progress) {
    Optional<Module> module =
        failed || program.source().mutants().isEmpty()
            ? Optional.empty()
            : OptionalStep.get("the build of the mutants", progress, this::build);
    failed = module.isEmpty();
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
