package org.farkas.search.confirm;

import java.util.Optional;
import java.util.function.Function;
import org.farkas.exec.machine.PathEnd;
import org.farkas.exec.semantics.UndefinedKind;
import org.farkas.model.Assumption;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.SanitizedRun;
import org.jspecify.annotations.NullMarked;

/** Translates what a sanitizer reports into the end of a path, as the machine would give it. */
@NullMarked
final class SanitizerFaults {
  private SanitizerFaults() {}

  /**
   * The end that a problem stands for.
   *
   * @param otherwise makes the end for a problem that is no fault of the unit, from a description
   */
  static PathEnd end(SanitizedRun.Problem problem, Function<String, PathEnd> otherwise) {
    return switch (problem.kind()) {
      case BEYOND_OBJECT -> undefined(problem, UndefinedKind.OUT_OF_BOUNDS);
      case BEYOND_INPUT -> beyondInput(problem);
      case USE_AFTER_FREE -> undefined(problem, UndefinedKind.USE_AFTER_FREE);
      case USE_AFTER_SCOPE ->
          undefined(problem, UndefinedKind.DANGLING_LOCAL, "an object is used after its lifetime");
      case DOUBLE_FREE -> undefined(problem, UndefinedKind.DOUBLE_FREE);
      case INVALID_FREE -> undefined(problem, UndefinedKind.INVALID_FREE);
      case NULL_POINTER -> undefined(problem, UndefinedKind.NULL_DEREFERENCE);
      case MISALIGNED -> undefined(problem, UndefinedKind.MISALIGNED_ACCESS);
      case SIGNED_OVERFLOW -> undefined(problem, UndefinedKind.SIGNED_OVERFLOW);
      case DIVISION_BY_ZERO -> undefined(problem, UndefinedKind.DIVISION_BY_ZERO);
      case SHIFT -> undefined(problem, UndefinedKind.SHIFT_AMOUNT, "a shift is out of range");
      case POINTER_OVERFLOW -> undefined(problem, UndefinedKind.POINTER_ARITHMETIC);
      case INVALID_VALUE ->
          undefined(
              problem,
              UndefinedKind.INDETERMINATE_VALUE,
              "a bool or enumeration is uninitialised or out of range");
      case FLOAT_CAST -> undefined(problem, UndefinedKind.FLOAT_TO_INTEGER);
      case INVALID_ARGUMENT -> undefined(problem, UndefinedKind.LIBRARY_ARGUMENT);
      case UNREACHABLE -> undefined(problem, UndefinedKind.UNREACHABLE);
      case ARRAY_SIZE -> undefined(problem, UndefinedKind.VARIABLE_ARRAY_SIZE);
      case ASSERTION ->
          new PathEnd.Aborted(problem.where(), problem.assertion(), PathEnd.AbortCause.ASSERTION);
      case STUB_OVERFLOW -> otherwise.apply("has a stub that writes beyond a buffer");
      case SYSTEM_CALL -> otherwise.apply("uses files, threads or other system calls");
      case TOO_MUCH_MEMORY -> otherwise.apply("allocates too much memory");
    };
  }

  /** An access outside an input whose size is a guess is no fault. */
  private static PathEnd beyondInput(SanitizedRun.Problem problem) {
    return problem
        .input()
        .filter(InputObject::guessedCount)
        .filter(each -> problem.beforeInput() || !each.terminated() || each.terminatorGuessed())
        .<PathEnd>map(each -> new PathEnd.Bound(exceeded(each, problem), problem.where()))
        .orElseGet(() -> undefined(problem, UndefinedKind.OUT_OF_BOUNDS));
  }

  private static Assumption exceeded(InputObject input, SanitizedRun.Problem problem) {
    String amount = input.count() + (input.count() == 1 ? " element" : " elements");
    return problem.beforeInput()
        ? Assumption.objectStart(input.name())
        : Assumption.atMost(
            Assumption.Kind.CAPACITY, input.name(), new Assumption.Size(amount, false), false);
  }

  private static PathEnd undefined(SanitizedRun.Problem problem, UndefinedKind kind) {
    return undefined(problem, kind, kind.label());
  }

  private static PathEnd undefined(SanitizedRun.Problem problem, UndefinedKind kind, String text) {
    return new PathEnd.Undefined(
        kind, problem.where(), text + ", found by a sanitizer", Optional.empty());
  }
}
