package org.farkas.app.project.findings;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.semantics.UndefinedKind;
import org.farkas.report.ModuleReport.Rank;
import org.farkas.search.Finding;
import org.farkas.source.CppArgument;
import org.farkas.source.CppEntry;
import org.farkas.source.CppStub;
import org.farkas.source.FunctionInfo;
import org.farkas.source.cpp.HiddenAccess;
import org.farkas.testcase.calls.SelectedCalls;
import org.jspecify.annotations.NullMarked;

/** What a fault of a C++ function needs because of the objects and stubs that its test builds. */
@NullMarked
record CppFaults(Finding finding, FunctionInfo unit, CppEntry entry) {
  private static final Pattern INTERNAL = Pattern.compile("(?i)(.*::)?_*(details?|aux_?)::.*");

  /** What the zeros, null pointers and unchanged objects of a stub lead to. */
  private static final Set<UndefinedKind> OF_MISSING_VALUES =
      Set.of(
          UndefinedKind.NULL_DEREFERENCE,
          UndefinedKind.PROMISED_NOT_NULL,
          UndefinedKind.INVALID_POINTER,
          UndefinedKind.INDETERMINATE_VALUE,
          UndefinedKind.DIVISION_BY_ZERO,
          UndefinedKind.POINTER_ARITHMETIC,
          UndefinedKind.POINTER_COMPARISON,
          UndefinedKind.POINTER_DIFFERENCE);

  /** A rank from 3 on, if it needs an invalid argument or a stub's missing effects. */
  Optional<Rank> ofInputs() {
    if (is(UndefinedKind.NULL_DEREFERENCE, UndefinedKind.PROMISED_NOT_NULL) && passesNull()) {
      return Optional.of(Rank.NULL);
    }
    if (is(UndefinedKind.VARIABLE_ARGUMENT)
        && unit.qualifiedName().matches("(?i).*(log|print|format).*")) {
      return Optional.of(Rank.INPUT); // the format is an input, and may not fit the arguments
    }
    if (entry.unit().arguments().stream().anyMatch(CppFaults::isPosition)) {
      return Optional.of(Rank.INPUT); // the container may be empty
    }
    if (is(UndefinedKind.INVALID_FREE) && !entry.unit().arguments().isEmpty()) {
      return Optional.of(Rank.INPUT); // the arguments of a test are not on the heap
    }
    boolean missing = is(OF_MISSING_VALUES.toArray(UndefinedKind[]::new));
    return Optional.of(Rank.STUB)
        .filter(_ -> missing && AssumedStubs.calledStubs(finding).contains(CppStub.BEYOND));
  }

  /** A rank of 2, if it needs more than public constructors and a public call. */
  Optional<Rank> ofCalls(Machine machine) {
    if (selection().setsPrivateMembers()) {
      return Optional.of(Rank.STATE);
    }
    if (HiddenAccess.isGenerated(entry.unit().callee())
        || INTERNAL.matcher(unit.qualifiedName()).matches()) {
      return Optional.of(Rank.INTERNAL);
    }
    // A member that is null or has no value usually waits for a call that the test lacks.
    boolean unprepared =
        !entry.instances().isEmpty()
            && is(UndefinedKind.NULL_DEREFERENCE, UndefinedKind.INDETERMINATE_VALUE);
    return Optional.of(Rank.ORDER)
        .filter(_ -> unprepared || !selection().earlierSteps().isEmpty() || isInSetUp(machine));
  }

  private static boolean isPosition(CppArgument argument) {
    return switch (argument) {
      case CppArgument.Composed it -> it.beyond().equals(CppArgument.OTHER_POSITION);
      case CppArgument.Instance it -> it.beyond().equals(CppArgument.OTHER_POSITION);
      default -> false;
    };
  }

  private boolean is(UndefinedKind... kinds) {
    return Stream.of(kinds).anyMatch(each -> each.label().equals(finding.kind()));
  }

  private boolean passesNull() {
    return entry.instances().stream()
        .anyMatch(
            each ->
                each.recipes().isEmpty()
                    ? entry.unit().arguments().contains(each)
                    : selection().isNull(each));
  }

  private SelectedCalls selection() {
    return new SelectedCalls(entry, finding.inputs());
  }

  /** Whether the fault is in a call that builds or destroys the unit's objects. */
  private boolean isInSetUp(Machine machine) {
    return AssumedState.repeats(finding, finding.inputs(), machine)
        && machine.functionsAtEnd(finding.inputs(), AssumedState.MAX_INSTRUCTIONS).stream()
            .skip(1)
            .noneMatch(
                each ->
                    each.line() == unit.where().line() && each.file().equals(unit.where().file()));
  }
}
