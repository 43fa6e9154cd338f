package org.farkas.search.confirm;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BiConsumer;
import org.farkas.base.SourceSpan;
import org.farkas.exec.machine.PathEnd;
import org.farkas.exec.machine.UnfaithfulStub;
import org.farkas.exec.semantics.UndefinedKind;
import org.farkas.model.Assumption;
import org.farkas.model.PreconditionKind;
import org.farkas.model.RunEnd;
import org.farkas.model.RunFault;
import org.farkas.schedule.OptionalStep;
import org.farkas.search.Finding;
import org.farkas.search.RequiredPrecondition;
import org.farkas.search.SuspectPointers;
import org.farkas.search.UnitTask;
import org.farkas.source.CType;
import org.farkas.source.CallSequence;
import org.farkas.source.marks.Postcondition;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.farkas.testcase.Played;

/**
 * What runs show to be wrong: findings, which inputs within the contract reach, and preconditions
 * that callers must see to, where only a guess about the inputs makes the fault possible. Safe for
 * use by several threads.
 */
public final class Faults {
  /** The kind of a finding. */
  public static final String FAILING_ASSERTION = "failing assertion";

  /** How the message of a precondition begins that only inputs with shared memory break. */
  public static final String SHARED = "must not alias another input";

  /** The kind of a finding: the real program dies although the machine sees nothing undefined. */
  public static final String CRASH = "crash";

  /** The kind of a finding that only a check of UBSan shows. */
  public static final String REPORTED = "undefined behaviour";

  static final String EXHAUSTED_STACK =
      "the program is killed by signal %d without undefined behaviour, which indicates a stack"
          + " overflow from recursion";

  private final UnitTask task;
  private final Map<SourceSpan, Boolean> registerAccesses = new HashMap<>();
  private final Map<SourceSpan, Optional<String>> divisors = new HashMap<>();
  private final PointerRelevance relevance;
  private final AddressRuns addressRuns;
  private final SequencedMap<String, Finding> findings = new LinkedHashMap<>();
  private final SequencedMap<String, RequiredPrecondition> preconditions = new LinkedHashMap<>();

  /**
   * Those that only inputs with shared memory or unfaithful stubs break, by what goes wrong then.
   */
  private final SequencedMap<String, RequiredPrecondition> apart = new LinkedHashMap<>();

  Faults(UnitTask task) {
    this.task = task;
    this.relevance = new PointerRelevance(task);
    this.addressRuns = new AddressRuns(task.ledger());
  }

  /** The runs that cannot be tests, because they depend on an address. */
  public AddressRuns addressRuns() {
    return addressRuns;
  }

  synchronized void record(
      PathEnd end, InputVector inputs, NativeRun run, Optional<UnfaithfulStub> unfaithful) {
    OptionalStep.run(
        "the analysis of a fault",
        task.progress(),
        () ->
            unfaithful.ifPresentOrElse(
                stub -> requireFaithful(end, stub), () -> classify(end, inputs, run)));
  }

  /** What only an impossible stub result leads to is no fault of the unit. */
  private void requireFaithful(PathEnd end, UnfaithfulStub stub) {
    BiConsumer<String, SourceSpan> note =
        (kind, where) ->
            apart.putIfAbsent(
                kind + "@" + where,
                new RequiredPrecondition(
                    stub.subject(), stub.requirement(), where, PreconditionKind.REQUIREMENT));
    if (end instanceof PathEnd.Undefined undefined && undefined.guessedSubject().isEmpty()) {
      note.accept(undefined.kind().label(), undefined.where());
    } else if (end instanceof PathEnd.Aborted aborted && aborted.failedAssertion()) {
      note.accept(FAILING_ASSERTION, aborted.where());
    }
  }

  /**
   * Takes a run in which the machine finds no fault.
   *
   * @return what UBSan has reported in it
   */
  synchronized Optional<RunFault> recordFailedCheck(
      InputVector inputs, NativeRun run, boolean faithful) {
    return run.failedCheck()
        .map(
            check -> {
              SourceSpan where = check.where(task.source()).orElse(task.function().where());
              String message = check.text() + ", found by UBSan";
              if (faithful && check.isOfCode(inputs)) {
                find(REPORTED, where, message, inputs, run);
              }
              return new RunFault(RunFault.Kind.FAULT, "%s (%s)".formatted(message, where), where);
            });
  }

  private void classify(PathEnd end, InputVector inputs, NativeRun run) {
    switch (end) {
      case PathEnd.Undefined division
          when division.kind() == UndefinedKind.DIVISION_BY_ZERO
              && divisorAt(division.where()).isPresent() ->
          demand(
              divisorAt(division.where()).orElseThrow(),
              "must not be 0, because the code divides by it",
              division.where());
      case PathEnd.Undefined undefined -> {
        if (undefined.guessedSubject().isEmpty()
            && undefined.kind() == UndefinedKind.NULL_DEREFERENCE
            && registerAccesses.computeIfAbsent(
                undefined.where(), where -> RegisterAccess.isAt(task.module(), where))) {
          demand("base address", "must be the address of device registers", undefined.where());
        } else if (undefined.guessedSubject().isEmpty() || NullChecks.contradict(task, undefined)) {
          find(undefined.kind().label(), undefined.where(), undefined.message(), inputs, run);
        } else if (!mayMisname(undefined.guessedSubject().get(), inputs)) {
          require(undefined.guessedSubject().get(), undefined.message(), undefined.where());
        }
      }
      case PathEnd.Aborted aborted -> {
        if (aborted.failedAssertion()) {
          Optional<String> violated = Postcondition.violatedIn(aborted.message());
          String kind = violated.isPresent() ? Postcondition.VIOLATED : FAILING_ASSERTION;
          find(kind, aborted.where(), violated.orElse(aborted.message()), inputs, run);
        }
      }
      case PathEnd.Bound bound -> {
        if (!mayMisname(bound.assumption().subject(), inputs)) {
          requireShape(bound.assumption(), bound.where());
        }
      }
      case PathEnd.Cut cut -> {
        // Behind another limit, what went wrong may as well be undefined, or beyond a guess.
        if (cut.limit() == PathEnd.Limit.CALL_DEPTH && run.end().kind() == RunEnd.Kind.CRASHED) {
          find(CRASH, cut.where(), EXHAUSTED_STACK.formatted(run.end().code()), inputs, run);
        }
      }
      case PathEnd.Approximate address -> addressRuns.record(address, run.trace());
      case PathEnd.Returned _, PathEnd.Exited _, PathEnd.Unsupported _ -> {}
    }
  }

  private Optional<String> divisorAt(SourceSpan where) {
    return divisors.computeIfAbsent(where, new Divisors(task)::parameterAt);
  }

  /** Whether a precondition on this input might name memory that the unit never accesses. */
  boolean mayMisname(String subject, InputVector inputs) {
    return SuspectPointers.reachedByAlias(subject, inputs, task.options());
  }

  private void find(
      String kind, SourceSpan where, String message, InputVector inputs, NativeRun run) {
    String fault = kind + "@" + where;
    if (findings.containsKey(fault)
        || Played.isIn(inputs, task.source())
        || overrunsHandleVariable(message, inputs)) {
      return;
    }
    Optional<String> shared =
        relevance.firstUsed(SuspectPointers.aliasing(inputs, task.options()), fault, inputs);
    if (shared.isPresent()) {
      // Nobody declared that inputs share memory: what goes wrong only then is no fault of the
      // unit.
      String input = CallSequence.withoutNumbers(shared.get());
      String what = SHARED + ": " + CallSequence.withoutNumbers(message);
      apart.putIfAbsent(
          fault, new RequiredPrecondition(input, what, where, PreconditionKind.REQUIREMENT));
      return;
    }
    if (kind.equals(UndefinedKind.TRUTH_VALUE.label())) {
      // Whoever filled a union, or bytes that a cast makes one, knows what it is.
      require("_Bool", "a value read as _Bool must be 0 or 1", where);
      return;
    }
    Optional<String> union =
        relevance.firstUsed(SuspectPointers.ofUnion(kind, inputs), fault, inputs);
    if (union.isPresent()) {
      demand(
          union.get(),
          "must be a union whose active member is the one that is read: " + message,
          where);
      return;
    }
    Optional<String> severalTypes =
        relevance.firstUsed(SuspectPointers.ofSeveralTypes(kind, inputs), fault, inputs);
    if (severalTypes.isPresent()) {
      demand(
          severalTypes.get(),
          "must point to an object of the type that is accessed: " + message,
          where);
      return;
    }
    findings.put(
        fault, new Finding(kind, where, CallSequence.withoutNumbers(message), inputs, run));
  }

  /** A function that takes the address of a handle may expect an array of handles. */
  private static boolean overrunsHandleVariable(String message, InputVector inputs) {
    return inputs.layout().objects().stream()
        .filter(each -> each.isBlank() && each.elementType() instanceof CType.Pointer)
        .anyMatch(each -> message.startsWith(each.name() + ", which has"));
  }

  /** Notes that callers must avoid a fault, once per input. */
  public synchronized void require(String subject, String fault, SourceSpan where) {
    note(subject, fault, where, kind(subject, fault));
  }

  static PreconditionKind kind(String subject, String fault) {
    if (fault.equals(PathEnd.Undefined.SAME_OBJECT)) {
      return PreconditionKind.REQUIREMENT;
    }
    boolean isNull = fault.equals(PathEnd.Undefined.nullMessage(subject));
    return isNull ? PreconditionKind.NOT_NULL : PreconditionKind.FAULT;
  }

  private void demand(String subject, String requirement, SourceSpan where) {
    note(subject, requirement, where, PreconditionKind.REQUIREMENT);
  }

  private void note(String subject, String message, SourceSpan where, PreconditionKind kind) {
    String input = CallSequence.withoutNumbers(subject); // whichever call it is about
    preconditions.putIfAbsent(
        input, new RequiredPrecondition(input, CallSequence.withoutNumbers(message), where, kind));
  }

  /**
   * Notes that callers must see to what a path relied on, if it is about an object's extent.
   *
   * @return whether it is
   */
  public synchronized boolean requireShape(Assumption assumption, SourceSpan where) {
    String message;
    if (assumption.kind() == Assumption.Kind.CAPACITY) {
      message =
          "must point to a large enough buffer: the code needs more than "
              + assumption.size().map(Assumption.Size::amount).orElse(assumption.detail());
    } else if (assumption.kind() == Assumption.Kind.OBJECT_START) {
      message = "must point into an array, because the code uses an address before it";
    } else {
      return false;
    }
    String object = CallSequence.withoutNumbers(assumption.subject());
    if (task.source().fixedMemory().stream().anyMatch(f -> object.equals("*" + f.pointer()))) {
      return false; // no caller passes it
    }
    String pointer = object.startsWith("*") ? object.substring(1) : object;
    preconditions.putIfAbsent(
        object, new RequiredPrecondition(pointer, message, where, PreconditionKind.REQUIREMENT));
    return true;
  }

  /** Whether a finding at this place is known already. */
  public synchronized boolean knowsFinding(String kind, SourceSpan where) {
    return findings.containsKey(kind + "@" + where)
        || (kind.equals(UndefinedKind.DIVISION_BY_ZERO.label())
            && divisors.getOrDefault(where, Optional.empty()).isPresent());
  }

  /** Whether a required precondition about this input is known already. */
  public synchronized boolean knowsPrecondition(String subject) {
    return preconditions.containsKey(CallSequence.withoutNumbers(subject));
  }

  /** In the order of the source. */
  public synchronized List<Finding> findings() {
    return findings.values().stream()
        .sorted(Comparator.comparing(Finding::where).thenComparing(Finding::kind))
        .toList();
  }

  /** That inputs lie apart is none of them where the same goes wrong if they do. */
  public synchronized List<RequiredPrecondition> requiredPreconditions() {
    List<RequiredPrecondition> result = new ArrayList<>(preconditions.values());
    Set<String> subjects = new HashSet<>();
    apart.forEach(
        (fault, precondition) -> {
          if (!findings.containsKey(fault) && subjects.add(precondition.subject())) {
            result.add(precondition);
          }
        });
    return List.copyOf(result);
  }
}
