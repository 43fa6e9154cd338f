package org.farkas.exec.machine;

import static org.farkas.source.stubs.StubSummary.ABSENT;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.farkas.exec.library.LibraryNames;
import org.farkas.exec.memory.ChoicePointer;
import org.farkas.exec.memory.Contents;
import org.farkas.exec.memory.MemoryObject;
import org.farkas.exec.memory.ValueSlot;
import org.farkas.exec.stubs.ErrorNames;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.eval.Assignment;
import org.farkas.model.Assumption;
import org.farkas.source.CType;
import org.farkas.source.stubs.StubSummary;
import org.farkas.source.stubs.StubSummary.NeverNull;
import org.farkas.source.stubs.StubSummary.ReturnsOneOf;
import org.farkas.source.stubs.StubSummary.ReturnsRange;
import org.farkas.source.stubs.StubSummary.SetsErrno;
import org.farkas.source.stubs.StubSummary.Succeeds;
import org.farkas.source.stubs.StubSummary.Success;
import org.farkas.source.stubs.StubSummary.WritesOutput;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.PointerSlot;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.ScalarCell;
import org.farkas.testcase.StubNames;
import org.jspecify.annotations.NullMarked;

/**
 * What a summary says of the values that a stub has returned and written. A symbolic run assumes
 * it, as a guess. A concrete run notes the first violation.
 */
@NullMarked
final class StubRules {
  private static final int EIO = 5;
  private static final int MAX_LISTED_VALUES = 4;

  private final Execution x;
  private final StubBuffers buffers;

  StubRules(Execution x) {
    this.x = x;
    this.buffers = new StubBuffers(x);
  }

  /**
   * Requires something of the call that has just been made.
   *
   * @param repair values of the call's own variables under which it holds
   * @return false if a concrete run violates it
   */
  boolean require(StubSite site, Term holds, Map<Term, BigInteger> repair, String what) {
    if (x.concrete()) {
      if (holds.isFalse()) {
        violated(site, what);
      }
      return !holds.isFalse();
    }
    if (!holds.isTrue() && !holds.isFalse()) {
      if (!x.manyPaths() && !x.state.evaluator().holds(holds)) {
        x.state.adopt(x.state.model().overriddenBy(new Assignment(repair, Map.of())));
      }
      x.state.assume(holds, Assumption.FAITHFUL_STUBS);
    }
    return true;
  }

  void violated(StubSite site, String what) {
    String subject =
        StubNames.isPointerStub(site.name())
            ? "a function pointer's target"
            : LibraryNames.spelled(site.name()) + "()";
    x.state.inputState().unplanned().violated(new UnfaithfulStub(subject, "must " + what));
  }

  /**
   * Checks the result.
   *
   * @param made the object that holds it, in a symbolic run
   */
  boolean result(StubSite site, Optional<InputObject> made) {
    StubSummary summary = site.summary();
    if (site.op().result() < 0 || summary.facts().isEmpty()) {
      return true;
    }
    if (site.type().result() instanceof CType.Pointer) {
      boolean failsWithNumber = summary.first(ReturnsOneOf.class).isPresent();
      Object result = x.reference(site.op().result());
      if (failsWithNumber && made.isEmpty()) {
        boolean none =
            result instanceof MemoryObject object
                && !object.hasContents()
                && x.bits(site.op().result()) == 0;
        return require(site, x.terms.bool(!none), Map.of(), "not return NULL");
      }
      return !summary.has(new NeverNull())
          || requireObject(site, x.terms.bool(false), result, made, "not return NULL");
    }
    boolean holds = true;
    for (ReturnsOneOf fact : summary.all(ReturnsOneOf.class).toList()) {
      Term result = site.result(x);
      List<Term> cases =
          fact.values().stream()
              .map(
                  each ->
                      x.terms.eq(
                          x.terms.extract(result, 0, width(site)),
                          x.terms.constant(width(site), each)))
              .toList();
      holds &=
          require(
              site,
              x.terms.any(cases),
              holding(made, plainResult(summary)),
              "return " + listed(site, fact));
    }
    for (ReturnsRange fact :
        summary
            .all(ReturnsRange.class)
            .filter(_ -> summary.first(ReturnsOneOf.class).isEmpty())
            .toList()) {
      String what =
          "return at least "
              + fact.least()
              + (fact.atMost() == ABSENT
                  ? ""
                  : ", and at most its argument " + (fact.atMost() + 1));
      holds &= require(site, within(site, fact), holding(made, plainResult(summary)), what);
    }
    return holds;
  }

  private int width(StubSite site) {
    return x.program.width(site.op().resultType());
  }

  /** A number that a function may return; zero if possible. */
  static long plainResult(StubSummary summary) {
    return summary
        .first(ReturnsOneOf.class)
        .map(fact -> fact.values().contains(0L) ? 0 : fact.values().getFirst())
        .orElseGet(
            () ->
                summary
                    .first(ReturnsRange.class)
                    .map(fact -> Math.max(0, fact.least()))
                    .orElse(0L));
  }

  private static String listed(StubSite site, ReturnsOneOf fact) {
    if (site.type().result() instanceof CType.Enumeration type
        && fact.values()
            .containsAll(type.constants().stream().map(CType.EnumConstant::value).toList())) {
      return "an enumerator";
    }
    return fact.values().size() > MAX_LISTED_VALUES
        ? "one of the constants in its source"
        : fact.values().stream().map(String::valueOf).collect(Collectors.joining(" or "));
  }

  private Term within(StubSite site, ReturnsRange fact) {
    Term result = site.result(x);
    Operator atMost = StubSite.isSigned(site.type().result()) ? Operator.SLE : Operator.ULE;
    long least = atMost == Operator.SLE ? fact.least() : Math.max(0, fact.least());
    Term holds = x.terms.make(atMost, x.terms.constant(Long.SIZE, least), result);
    if (fact.atMost() == ABSENT || site.number(x, fact.atMost(), Long.SIZE).tainted()) {
      return holds;
    }
    return x.terms.and(
        holds,
        x.terms.or(
            x.terms.make(atMost, result, x.terms.constant(Long.SIZE, Math.max(0, least))),
            x.terms.make(Operator.ULE, result, site.number(x, fact.atMost(), Long.SIZE))));
  }

  /**
   * Checks, before an output is written, that it changes no byte beyond the call's length argument.
   *
   * @param made the output's object, in a symbolic run
   */
  void length(
      StubSite site,
      int parameter,
      StubBuffers.Extent target,
      MemoryObject output,
      Optional<InputObject> made) {
    MemoryObject buffer = (MemoryObject) x.reference(target.operand());
    Contents contents = x.memory().find(buffer);
    if (output.sizeBytes() < 2
        || target.element().isBool()
        || !buffers.hasByteCount(site.name(), site.type(), parameter)
        || !contents.pointers().isEmpty()) {
      return;
    }
    Term length = site.number(x, parameter + 1, Long.SIZE);
    int start = (int) x.bits(target.operand());
    List<Term> kept = new ArrayList<>();
    Map<Term, BigInteger> repair = new HashMap<>();
    for (int i = 0; i < output.sizeBytes() && start + i < buffer.sizeBytes(); i++) {
      Term written = x.terms.make(Operator.ULT, x.terms.constant(Long.SIZE, i), length);
      if (written.isTrue() || length.tainted() || contents.isIndeterminate(start + i)) {
        continue;
      }
      Term before = x.load(buffer, start + i, Byte.SIZE);
      Term after = x.load(output, i, Byte.SIZE);
      if (!before.tainted()) {
        kept.add(x.terms.or(written, x.terms.eq(before, after)));
        if (made.isPresent() && !x.manyPaths()) {
          repair.put(after, x.state.evaluator().value(before));
        }
      }
    }
    require(
        site,
        x.terms.all(kept),
        repair,
        "write at most as many bytes as argument %d says".formatted(parameter + 2));
  }

  /** Checks that a pointer which the call must write on success points to an object. */
  boolean output(
      StubSite site, int parameter, StubBuffers.Extent target, Optional<InputObject> made) {
    if (!(target.element() instanceof CType.Pointer)
        || !site.summary().has(new WritesOutput(parameter))) {
      return true;
    }
    ValueSlot written = new ValueSlot();
    written.set(0, MemoryObject.ABSOLUTE);
    x.access.pointerAt(
        x.memory(),
        (MemoryObject) x.reference(target.operand()),
        (int) x.bits(target.operand()),
        written);
    return requireObject(
        site,
        x.terms.not(succeeded(site)),
        written.reference,
        made,
        "write a pointer through argument %d when it succeeds".formatted(parameter + 1));
  }

  private boolean requireObject(
      StubSite site, Term unless, Object pointer, Optional<InputObject> made, String what) {
    Map<Term, BigInteger> repair = new HashMap<>();
    for (InputObject object : made.stream().toList()) {
      PointerSlot slot = object.slots().getFirst();
      firstObject(slot)
          .ifPresent(
              target ->
                  repair.put(
                      InputMemory.selector(x.terms, object.id(), slot),
                      BigInteger.valueOf(slot.choices().indexOf(target))));
    }
    boolean possible = !repair.isEmpty() || x.concrete();
    return !possible || require(site, x.terms.or(unless, isObject(pointer)), repair, what);
  }

  /** The first choice that is an object or a function. */
  static Optional<PointerTarget> firstObject(PointerSlot slot) {
    return slot.choices().stream()
        .filter(
            each -> each instanceof PointerTarget.Into || each instanceof PointerTarget.Function)
        .findFirst();
  }

  private Term isObject(Object pointer) {
    if (pointer instanceof ChoicePointer choice) {
      return x.terms.any(
          choice.options().stream()
              .map(each -> x.terms.and(each.guard(), isObject(each.reference())))
              .toList());
    }
    MemoryObject.Kind kind = Pointers.object(pointer).kind();
    return x.terms.bool(kind != MemoryObject.Kind.ABSOLUTE && kind != MemoryObject.Kind.BEYOND);
  }

  /** Checks the value that the call gives {@code errno}. */
  void errorNumber(StubSite site, Term value) {
    Term known = x.terms.make(Operator.ULE, value, x.terms.constant(Integer.SIZE, ErrorNames.LAST));
    Term unchanged = x.isZero(value);
    boolean exactly = site.summary().has(new SetsErrno());
    Term succeeded = succeeded(site);
    boolean fails = exactly && !x.manyPaths() && !x.state.evaluator().holds(succeeded);
    require(
        site,
        exactly ? x.terms.and(known, x.terms.eq(unchanged, succeeded)) : known,
        Map.of(value, BigInteger.valueOf(fails ? EIO : 0)),
        "set errno to an error number if it fails, and only then");
  }

  private Term succeeded(StubSite site) {
    CType type = site.type().result();
    Optional<Success> told = site.summary().first(Succeeds.class).map(Succeeds::when);
    if (site.op().result() < 0 || told.equals(Optional.of(Success.ALWAYS))) {
      return x.terms.bool(true);
    }
    if (type instanceof CType.Pointer) {
      Term object = isObject(x.reference(site.op().result()));
      return told.equals(Optional.of(Success.ZERO)) ? x.terms.not(object) : object;
    }
    if (!type.isInteger() || type.sizeBytes() > Long.BYTES) {
      return x.terms.bool(true);
    }
    Term result = site.result(x);
    Term zero = x.terms.constant(Long.SIZE, 0);
    boolean truth = type.isBool();
    return switch (told.orElse(truth ? Success.NOT_ZERO : Success.NOT_NEGATIVE)) {
      case ALWAYS -> x.terms.bool(true);
      case ZERO -> x.terms.eq(result, zero);
      case NOT_ZERO -> x.terms.not(x.terms.eq(result, zero));
      case NOT_NEGATIVE -> x.terms.make(Operator.SLE, zero, result);
      case POSITIVE -> x.terms.make(Operator.SLT, zero, result);
    };
  }

  private Map<Term, BigInteger> holding(Optional<InputObject> made, long value) {
    return made.map(
            object -> InputMemory.variable(x.terms, object.id(), ScalarCell.of(object).getFirst()))
        .map(variable -> Map.of(variable, x.terms.constant(variable.widthBits(), value).bigValue()))
        .orElse(Map.of());
  }
}
