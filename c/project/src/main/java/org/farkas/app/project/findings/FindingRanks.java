package org.farkas.app.project.findings;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;
import org.farkas.app.UnitEngine;
import org.farkas.app.generate.InputListing;
import org.farkas.app.project.scope.ProjectUsage;
import org.farkas.base.Budget;
import org.farkas.base.Deadline;
import org.farkas.exec.library.LengthNames;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.semantics.UndefinedKind;
import org.farkas.report.InputValue;
import org.farkas.report.ModuleReport.Rank;
import org.farkas.search.Finding;
import org.farkas.search.confirm.Faults;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.farkas.source.entries.Constructor;
import org.farkas.source.entries.Preparation;
import org.farkas.source.marks.Postcondition;
import org.farkas.testcase.FailedCheck;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.calls.PreparedInputs;
import org.jspecify.annotations.NullMarked;

/**
 * Ranks a finding by the least likely thing that it needs. Its inputs are simplified, so a value
 * that is not zero matters. Not thread-safe.
 */
@NullMarked
public final class FindingRanks {
  /** Numbers from this magnitude on are extreme. */
  private static final double EXTREME = 1 << 24;

  private static final Set<String> INTERNAL = Set.of("internal", "private", "priv", "impl");
  private static final Set<String> ALLOCATORS = Set.of("malloc", "calloc", "realloc");

  private final UnitEngine engine;
  private final Machine machine;
  private final BiPredicate<String, Collection<String>> declaredPublic;
  private final Function<Finding, Optional<Boolean>> withRealCallees;
  private final Map<Finding, Rank> ranks = new HashMap<>();

  /**
   * Prepares the ranks of one program.
   *
   * @param withRealCallees whether a fault also occurs with the functions that its stubs replace;
   *     empty if the project defines none of them
   */
  public FindingRanks(UnitEngine engine, Function<Finding, Optional<Boolean>> withRealCallees) {
    this(engine, withRealCallees, (_, _) -> true);
  }

  /**
   * @param declaredPublic see {@link ProjectUsage#isPublic}
   */
  public FindingRanks(
      UnitEngine engine,
      Function<Finding, Optional<Boolean>> withRealCallees,
      BiPredicate<String, Collection<String>> declaredPublic) {
    this.declaredPublic = declaredPublic;
    this.engine = engine;
    this.machine = engine.machine();
    this.withRealCallees = withRealCallees;
  }

  public Rank of(Finding finding) {
    return ranks.computeIfAbsent(finding, this::rank);
  }

  /** The same within a budget of real time, because the machine may run its test many times. */
  public Rank of(Finding finding, Optional<Budget> budget) {
    try {
      return Deadline.within(budget, () -> of(finding));
    } catch (Deadline.Passed _) {
      ranks.put(finding, Rank.UNKNOWN);
      return Rank.UNKNOWN;
    }
  }

  private Rank rank(Finding finding) {
    InputVector inputs = finding.inputs();
    FunctionInfo unit = engine.source().function(inputs.kind().unit()).orElseThrow();
    if (finding.kind().equals(Postcondition.VIOLATED)) {
      return Rank.FAULT; // the user has said what is right
    }
    if (finding.kind().equals(Faults.FAILING_ASSERTION) && !isOfLibrary(finding, unit)) {
      return Rank.ASSERTION;
    }
    if (finding.kind().equals(Faults.REPORTED)
        && finding.run().failedCheck().filter(FailedCheck::concernsNull).isPresent()) {
      return Rank.NULL;
    }
    Set<Integer> ordinary = ReadStructures.of(finding, unit, engine.source(), machine.module());
    if (InputListing.of(inputs).values().stream().anyMatch(FindingRanks::isExtreme)
        && !overflowsSize(finding, unit)) {
      return Rank.EXTREME;
    }
    Optional<CppFaults> cpp = unit.entry().map(entry -> new CppFaults(finding, unit, entry));
    Optional<Rank> ofInputs = cpp.flatMap(CppFaults::ofInputs);
    if (ofInputs.isPresent() || InvalidArguments.areNeededBy(finding, ordinary, machine)) {
      return ofInputs.orElse(Rank.INPUT);
    }
    Rank rank =
        cpp.flatMap(each -> each.ofCalls(machine))
            .orElseGet(() -> ofCalls(finding, unit, ordinary));
    Optional<Boolean> real = rank == Rank.FAULT ? withRealCallees.apply(finding) : Optional.empty();
    return real.orElseGet(() -> !AssumedStubs.areNeededBy(finding, machine)) ? rank : Rank.STUB;
  }

  private Rank ofCalls(Finding finding, FunctionInfo unit, Set<Integer> ordinary) {
    if (unit.helper() || (unit.fileLocal() && !unit.inline())) {
      return unit.cpp().isPresent() ? Rank.INTERNAL : Rank.HELPER;
    }
    if (!isPublic(unit)
        || Preparation.named(finding.inputs().layout().function(), engine.source()).stream()
            .flatMap(it -> it.steps().stream())
            .flatMap(it -> PreparedInputs.callOf(finding.inputs(), it).stream())
            .anyMatch(it -> !isPublic(it.function()))) {
      return Rank.INTERNAL;
    }
    if (readsInventedList(finding, unit)
        || (AssumedState.isNeededBy(finding, ordinary, machine)
            && !AssumedState.overrunsAtStart(finding, engine.source(), machine))) {
      return Rank.STATE;
    }
    return usesDependentHandle(finding) || givesOnePointerTwice(finding) ? Rank.ORDER : Rank.FAULT;
  }

  /** A direct test passes a {@code va_list} of zeros, which holds no arguments. */
  private static boolean readsInventedList(Finding finding, FunctionInfo unit) {
    return unit.type().parameters().stream().anyMatch(CType::isArgumentList)
        && Stream.of(UndefinedKind.NULL_DEREFERENCE, UndefinedKind.VARIABLE_ARGUMENT)
            .anyMatch(each -> each.label().equals(finding.kind()));
  }

  private boolean isPublic(FunctionInfo function) {
    List<String> siblings =
        engine.source().functions().stream()
            .filter(it -> it.defined() && !it.fileLocal() && !it.fromSystemHeader())
            .map(FindingRanks::simpleName)
            .toList();
    String name = simpleName(function);
    return !function.qualifiedName().startsWith("_")
        && !Constructor.isNamed(function, INTERNAL)
        && (name.equals("main") || declaredPublic.test(name, siblings));
  }

  private static String simpleName(FunctionInfo function) {
    return function.qualifiedName().replaceAll(".*::~?|\\W.*", "");
  }

  /** An assertion of the standard library stands for undefined behaviour, not for a contract. */
  private boolean isOfLibrary(Finding finding, FunctionInfo unit) {
    return unit.cpp().isPresent()
        && (finding.message().matches("(?s).*\\b(__[a-z]|_M_).*")
            || machine.functionsAtEnd(finding.inputs(), AssumedState.MAX_INSTRUCTIONS).stream()
                .anyMatch(it -> it.file().contains("/c++/")));
  }

  /** A container that owns its elements frees one twice if a repeated call inserts it twice. */
  private boolean givesOnePointerTwice(Finding finding) {
    return Stream.of(UndefinedKind.DOUBLE_FREE, UndefinedKind.USE_AFTER_FREE)
            .anyMatch(each -> each.label().equals(finding.kind()))
        && Preparation.named(finding.inputs().layout().function(), engine.source()).stream()
            .flatMap(each -> each.steps().stream())
            .filter(step -> PreparedInputs.times(finding.inputs(), step) > 1)
            .flatMap(step -> PreparedInputs.callOf(finding.inputs(), step).stream())
            .flatMap(call -> call.inputIndices().stream())
            .anyMatch(
                id ->
                    id >= 0
                        && finding.inputs().values().get(id).pointers().values().stream()
                            .anyMatch(PointerTarget.Into.class::isInstance));
  }

  /** An iterator or a node is valid only after some calls, and until others. */
  private boolean usesDependentHandle(Finding finding) {
    return Preparation.named(finding.inputs().layout().function(), engine.source()).stream()
        .flatMap(each -> each.steps().stream())
        .filter(step -> step.builds().isPresent())
        .anyMatch(
            step ->
                step.calls().getFirst().arguments().stream()
                    .anyMatch(
                        each ->
                            each instanceof Preparation.Handle
                                && !each.equals(step.builds().get())));
  }

  /** A size that wraps before an allocation gives a block that is too small. */
  private boolean overflowsSize(Finding finding, FunctionInfo unit) {
    return finding.kind().equals(UndefinedKind.SIGNED_OVERFLOW.label())
        && !Collections.disjoint(engine.calls().directCallees(unit.name()), ALLOCATORS)
        && arguments(finding, unit)
            .anyMatch(
                each ->
                    LengthNames.isLength(each.name())
                        && InvalidArguments.number(finding, each) >= EXTREME);
  }

  private static Stream<InputObject> arguments(Finding finding, FunctionInfo unit) {
    return finding.inputs().layout().objects().stream()
        .filter(
            each ->
                each.origin() instanceof InputObject.Parameter(int index)
                    && index < unit.parameters().size());
  }

  private static boolean isExtreme(InputValue value) {
    return switch (value) {
      case InputValue.Whole whole -> Math.abs(whole.value().doubleValue()) >= EXTREME;
      case InputValue.Real real -> !(Math.abs(real.value()) < EXTREME);
      case InputValue.Text _, InputValue.Word _ -> false;
    };
  }
}
