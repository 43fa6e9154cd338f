package org.farkas.exec.machine;

import static org.farkas.source.stubs.StubSummary.RESULT;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.farkas.exec.library.LengthNames;
import org.farkas.exec.memory.ChoicePointer.Option;
import org.farkas.exec.memory.Contents;
import org.farkas.exec.memory.MemoryObject;
import org.farkas.exec.memory.ValueSlot;
import org.farkas.exec.stubs.MemberPointer;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.source.CType;
import org.farkas.source.stubs.StubSummary.DerivedPointer;
import org.farkas.source.stubs.StubSummary.NeverNull;
import org.farkas.source.stubs.StubSummary.PointsInto;
import org.farkas.source.stubs.StubSummary.PointsIntoItself;
import org.farkas.testcase.StubCall;
import org.jspecify.annotations.NullMarked;

/**
 * Pointers that a stub derives from those that it gets: a cursor, a result within an argument, a
 * member that points into its own structure. The offset is an input.
 */
@NullMarked
record DerivedPointers(Execution x, Pointers pointers, StubRules rules) {
  /** A pointer stays within so many characters of a string's start. */
  private static final int MAX_CHARACTERS = 64;

  /** Those for which a call has a place, by their {@link StubCall#offsetKey}. */
  SortedMap<Integer, DerivedPointer> of(StubSite site, List<Optional<StubBuffers.Extent>> targets) {
    SortedMap<Integer, DerivedPointer> found = new TreeMap<>();
    List<DerivedPointer> all = site.summary().all(DerivedPointer.class).toList();
    for (int i = 0; i < all.size(); i++) {
      int place = place(all.get(i));
      boolean possible = place == RESULT ? site.op().result() >= 0 : targets.get(place).isPresent();
      if (possible
          && (!(all.get(i) instanceof PointsInto fact)
              || fact.buffer() != place
              || sources(site, fact).stream()
                  .anyMatch(each -> Pointers.object(each.reference()).hasContents()))) {
        found.put(StubCall.offsetKey(i), all.get(i));
      }
    }
    return found;
  }

  /** The parameter through which the pointer is written, or the result. */
  static int place(DerivedPointer fact) {
    return switch (fact) {
      case PointsInto into -> into.pointer();
      case PointsIntoItself own -> own.structure();
    };
  }

  /** Sets the pointer, after the call's result and outputs. */
  void set(StubSite site, DerivedPointer fact, Term offset) {
    switch (fact) {
      case PointsInto into -> setInBuffer(site, into, offset);
      case PointsIntoItself own -> setMember(site, own, offset);
    }
  }

  private void setInBuffer(StubSite site, PointsInto fact, Term offset) {
    Term bytes = pointers.extended(offset);
    Term none = isNegative(offset);
    boolean mayFail = fact.pointer() == RESULT && !site.summary().has(new NeverNull());
    List<Term> allowed = new ArrayList<>(List.of(is(offset, 0), is(offset, mayFail ? -1 : 0)));
    List<Option> moved = new ArrayList<>();
    for (Option source : sources(site, fact)) {
      boolean buffer = Pointers.object(source.reference()).hasContents();
      if (buffer) {
        allowed.add(
            x.terms.all(
                List.of(source.guard(), x.terms.not(none), fits(site, fact, source, bytes))));
      }
      moved.add(moved(source, x.terms.not(none), buffer ? bytes : number(0)));
    }
    rules.require(
        site,
        x.terms.any(allowed),
        Map.of(offset, BigInteger.ZERO),
        "give a pointer into its buffer");
    ValueSlot value = new ValueSlot();
    if (fact.pointer() == RESULT) {
      String path =
          StubObjects.nameOfResult(site.name(), x.state.inputState().callsOf(site.name()) - 1);
      moved.add(new Option(none, 0, MemoryObject.absolute(Optional.of(path))));
      pointers.combine(moved, value);
      x.set(site.op().result(), value);
    } else {
      int operand = site.argument(fact.pointer());
      store((MemoryObject) x.reference(operand), (int) x.bits(operand), moved, none);
    }
  }

  private void setMember(StubSite site, PointsIntoItself fact, Term offset) {
    MemberPointer member = MemberPointer.of(site.type(), fact).orElseThrow();
    Term within =
        x.terms.make(Operator.ULE, offset, x.terms.constant(Integer.SIZE, member.arrayBytes()));
    rules.require(
        site,
        x.terms.or(within, is(offset, -1)),
        Map.of(offset, BigInteger.ZERO),
        "make '%s' point into '%s'".formatted(fact.pointer(), fact.array()));
    int operand = fact.structure() == RESULT ? site.op().result() : site.argument(fact.structure());
    for (Option structure : x.choices(x.bits(operand), x.reference(operand))) {
      if (structure.reference() instanceof MemoryObject object
          && object.hasContents()
          && x.memory().find(object) != null) {
        Term bytes = x.terms.make(Operator.ADD, number(member.array()), pointers.extended(offset));
        Option inside =
            moved(
                new Option(x.terms.bool(true), structure.bits(), object),
                x.terms.not(isNegative(offset)),
                bytes);
        store(
            object, (int) structure.bits() + member.pointer(), List.of(inside), isNegative(offset));
      }
    }
  }

  /** Stores a pointer, unless the old one is to be kept. */
  private void store(MemoryObject object, int at, List<Option> options, Term kept) {
    List<Option> all = new ArrayList<>(options);
    ValueSlot value = new ValueSlot();
    value.set(0, MemoryObject.ABSOLUTE);
    x.access.pointerAt(x.memory(), object, at, value);
    x.choices(value.bits, value.reference)
        .forEach(
            old ->
                all.add(new Option(x.terms.and(kept, old.guard()), old.bits(), old.reference())));
    pointers.combine(all, value);
    x.sharing.accessed(object, true);
    x.access.store(x.memory(), object, at, x.program.pointerBits(), value.bits, value.reference);
  }

  private List<Option> sources(StubSite site, PointsInto fact) {
    int operand = site.argument(fact.buffer());
    if (fact.buffer() != fact.pointer()) {
      return x.choices(x.bits(operand), x.reference(operand));
    }
    ValueSlot cursor = new ValueSlot();
    return x.access.pointerAt(
            x.memory(), (MemoryObject) x.reference(operand), (int) x.bits(operand), cursor)
        ? x.choices(cursor.bits, cursor.reference)
        : List.of();
  }

  private Option moved(Option source, Term when, Term bytes) {
    ValueSlot value = new ValueSlot();
    pointers.add(source.bits(), source.reference(), bytes, value);
    return new Option(x.terms.and(source.guard(), when), value.bits, value.reference);
  }

  /**
   * Whether a step stays within the object, and within the length or the end that the call gets.
   */
  private Term fits(StubSite site, PointsInto fact, Option source, Term bytes) {
    MemoryObject object = Pointers.object(source.reference());
    Term end =
        x.terms.make(Operator.ADD, pointers.offset(source.bits(), source.reference()), bytes);
    List<Term> limits = new ArrayList<>();
    for (int i = fact.buffer() + 1; i < site.type().parameters().size(); i++) {
      int operand = site.argument(i);
      CType type = site.type().parameters().get(i);
      if (type instanceof CType.Int && type.sizeBytes() <= Long.BYTES && isLength(site, i)) {
        limits.add(x.terms.make(Operator.ULE, bytes, site.number(x, i, Long.SIZE)));
      } else if (type instanceof CType.Pointer) {
        x.choices(x.bits(operand), x.reference(operand)).stream()
            .filter(other -> Pointers.object(other.reference()).equals(object))
            .forEach(
                other ->
                    limits.add(
                        x.terms.or(
                            x.terms.not(other.guard()),
                            x.terms.make(
                                Operator.ULE,
                                end,
                                pointers.offset(other.bits(), other.reference())))));
      }
    }
    if (limits.isEmpty() && isString(site, fact) && source.reference() instanceof MemoryObject) {
      limits.add(withinString(object, source.bits(), bytes));
    }
    limits.add(
        x.terms.make(Operator.ULE, end, object.sizeTerm().orElse(number(object.sizeBytes()))));
    return x.terms.all(limits.stream().filter(each -> !each.tainted()).toList());
  }

  private boolean isLength(StubSite site, int parameter) {
    return x.program.function(site.name()).stream()
        .flatMap(each -> each.parameters().stream())
        .skip(parameter)
        .limit(1)
        .anyMatch(each -> LengthNames.isLength(each.name()));
  }

  private static boolean isString(StubSite site, PointsInto fact) {
    CType.Pointer buffer = (CType.Pointer) site.type().parameters().get(fact.buffer());
    CType.Pointer text = buffer.pointee() instanceof CType.Pointer cursor ? cursor : buffer;
    return text.pointee().isChar() && (text.pointeeConst() || fact.pointer() != fact.buffer());
  }

  /** Whether a step passes no NUL. */
  private Term withinString(MemoryObject object, long start, Term bytes) {
    Contents contents = x.memory().find(object);
    List<Term> conditions = new ArrayList<>();
    int passed = 0;
    for (;
        contents != null
            && start >= 0
            && passed < MAX_CHARACTERS
            && start + passed < object.sizeBytes() - 1
            && !contents.isIndeterminate((int) start + passed);
        passed++) {
      Term character = x.load(object, (int) start + passed, Byte.SIZE);
      conditions.add(
          x.terms.or(
              x.terms.make(Operator.ULE, bytes, number(passed)), x.terms.not(is(character, 0))));
    }
    conditions.add(x.terms.make(Operator.ULE, bytes, number(passed)));
    return x.terms.all(conditions);
  }

  private Term isNegative(Term offset) {
    return x.terms.make(Operator.SLT, offset, x.terms.constant(Integer.SIZE, 0));
  }

  private Term is(Term term, long value) {
    return x.terms.eq(term, x.terms.constant(term.widthBits(), value));
  }

  private Term number(long value) {
    return x.terms.constant(Long.SIZE, value);
  }
}
