package org.farkas.exec.machine;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.base.SourceSpan;
import org.farkas.exec.memory.Addresses;
import org.farkas.exec.memory.ChoicePointer;
import org.farkas.exec.memory.Memory;
import org.farkas.exec.memory.MemoryAccess;
import org.farkas.exec.memory.MemoryObject;
import org.farkas.exec.memory.ValueSlot;
import org.farkas.exec.semantics.UndefinedKind;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.model.Assumption;

/**
 * What the parts of the interpreter share: the state they work on, its innermost frame, and ways to
 * end a path. One per machine, pointed at one state after the other.
 */
final class Execution {
  /** See {@link Machine#takeLikelyResults}. */
  boolean takesLikelyResults;

  /** See {@link Machine#listVariableWrites}. */
  boolean listsVariableWrites;

  final ProgramImage program;
  final TermContext terms;
  final Addresses addresses;
  final MemoryAccess access;
  final MachineOptions options;
  final Decisions decisions;
  final PathRanges ranges;
  final Marks marks;
  final SharingWatch sharing;
  final Placements placements = new Placements(this);
  final Taints taints = new Taints();
  final Definedness definedness;

  /** The same of approximate values. */
  final Definedness exactness;

  /** For results that are taken up at once. */
  final ValueSlot slot = new ValueSlot();

  /** Above the serial numbers that states give. */
  private static final int FIRST_SERIAL_ANYWHERE = 1 << 28;

  private int beyondVersions;
  private int anywhere;
  private final Map<String, MemoryObject> pointeesBeyond = new HashMap<>();

  /** While a run is watched for it: the bytes of each object that it has read or written. */
  Map<MemoryObject, BitSet> accessed;

  /** Those of these bytes that are read before they are written. */
  final Map<MemoryObject, BitSet> readFirst = new HashMap<>();

  State state;
  Frame frame;

  /** Set once, by {@link Stubs}. */
  PlayedEffects effects;

  Execution(
      ProgramImage program, Addresses addresses, MemoryAccess access, MachineOptions options) {
    this.program = program;
    this.terms = program.terms();
    this.addresses = addresses;
    this.access = access;
    this.options = options;
    this.definedness = new Definedness(terms, Term.VariableKind.INDETERMINATE, false);
    this.exactness = new Definedness(terms, Term.VariableKind.APPROXIMATE, false);
    this.decisions = new Decisions(this);
    this.ranges = new PathRanges(this);
    this.marks = new Marks(this);
    access.ignoreLogsWhile(this::manyPaths);
    this.sharing = new SharingWatch(this);
  }

  /** Whether states stand for many paths: then all sides are followed, and models mean nothing. */
  boolean manyPaths() {
    return marks.haveListener();
  }

  /** Whether the run is one on given inputs. */
  boolean concrete() {
    return state.inputState().concrete().isPresent();
  }

  /** Notes an access for {@link #accessed}. */
  void access(MemoryObject object, long offset, long size, boolean write) {
    if (object.kind() != MemoryObject.Kind.STACK
        && object.kind() != MemoryObject.Kind.HEAP
        && state.inputState().observed().isPresent()) {
      state.inputState().observed().get().accesses.accessed(object, offset, size, write);
    }
    if (accessed != null
        && object.kind() != MemoryObject.Kind.STACK
        && offset >= 0
        && size >= 0
        && offset <= object.sizeBytes() - size) {
      BitSet bytes = accessed.computeIfAbsent(object, _ -> new BitSet());
      if (!write && bytes.nextClearBit((int) offset) < offset + size) {
        readFirst
            .computeIfAbsent(object, _ -> new BitSet())
            .set((int) offset, (int) (offset + size));
      }
      bytes.set((int) offset, (int) (offset + size));
    }
  }

  /** An access needs this alignment. */
  void aligned(MemoryObject object, int alignBytes) {
    if (alignBytes > 1 && state.inputState().observed().isPresent()) {
      state.inputState().observed().get().accesses.aligned(object, alignBytes);
    }
  }

  void enter(State newState) {
    state = newState;
    frame = newState.top();
  }

  /** A number that no state has had for what lies behind guessed sizes. */
  int nextBeyondVersion() {
    return ++beyondVersions;
  }

  /** What a pointer leads to of which nothing is known, if it is not NULL. */
  MemoryObject anywhere() {
    Assumption unknown =
        new Assumption(
            Assumption.Kind.POINTER_DEPTH,
            "",
            "the target of a pointer that is set in a loop",
            false);
    return MemoryObject.beyond(unknown, FIRST_SERIAL_ANYWHERE + ++anywhere);
  }

  /** The same for a pointer that lies in memory of which nothing is known. */
  MemoryObject anywhereFrom(String place) {
    return pointeesBeyond.computeIfAbsent(place, _ -> anywhere());
  }

  Memory memory() {
    return state.memory();
  }

  long bits(int operand) {
    return frame.bits[operand];
  }

  Object reference(int operand) {
    return frame.references[operand];
  }

  /** A scalar or pointer operand as a term. */
  Term term(int operand, int width) {
    return addresses.number(memory(), bits(operand), reference(operand), width);
  }

  Term isZero(Term number) {
    return terms.eq(number, terms.constant(number.widthBits(), 0));
  }

  /** The guarded pointers that a value may be: itself, unless it is a choice. */
  List<ChoicePointer.Option> choices(long bits, Object reference) {
    return reference instanceof ChoicePointer choice
        ? choice.options()
        : List.of(new ChoicePointer.Option(terms.bool(true), bits, reference));
  }

  /** A number in memory; the access is not checked. */
  Term load(MemoryObject object, int offset, int width) {
    ValueSlot value = new ValueSlot();
    access.load(memory(), object, offset, width, false, value);
    return addresses.number(memory(), value.bits, value.reference, width);
  }

  void store(MemoryObject object, int offset, Term number) {
    ValueSlot value = new ValueSlot();
    MemoryAccess.setTerm(number, value);
    access.store(memory(), object, offset, number.widthBits(), value.bits, value.reference);
  }

  /** A new approximate value for the result of a function. */
  Term unknownResult(String function, int width) {
    String name = function + "#" + state.inputState().takeUnknownResult() + "." + width;
    return terms.variable(name, width, Term.VariableKind.APPROXIMATE);
  }

  void set(int result, long bits, Object reference) {
    if (result >= 0) {
      frame.bits[result] = bits;
      frame.references[result] = reference;
    }
  }

  void set(int result, ValueSlot value) {
    set(result, value.bits, value.reference);
  }

  /** Stores a scalar term: as bits if it is constant and fits. */
  void set(int result, Term term) {
    if (term.isConstant() && term.widthBits() <= 64) {
      set(result, term.value(), null);
    } else {
      set(result, 0, term);
    }
  }

  void setBool(int result, boolean value) {
    set(result, value ? 1 : 0, null);
  }

  SourceSpan where() {
    return state.where();
  }

  Interruption undefined(UndefinedKind kind) {
    return undefined(kind, kind.label());
  }

  Interruption undefined(UndefinedKind kind, String message) {
    return undefined(kind, message, Optional.empty());
  }

  Interruption undefined(UndefinedKind kind, String message, Optional<String> guess) {
    return Interruption.end(new PathEnd.Undefined(kind, where(), message, guess));
  }

  Interruption unsupported(String reason) {
    return Interruption.end(new PathEnd.Unsupported(reason, where()));
  }

  Interruption bound(Assumption assumption) {
    return Interruption.end(new PathEnd.Bound(assumption, where()));
  }

  /** Ends the path where the inputs are not followed: the pointer may lead into any object. */
  void requireFollowed(MemoryObject object) {
    if (object.kind() == MemoryObject.Kind.BEYOND) {
      throw bound(Pointers.notFollowed(object));
    }
  }

  Interruption cut(PathEnd.Limit limit, String reason) {
    return Interruption.end(new PathEnd.Cut(limit, reason, where()));
  }

  /** Ends the path at an operation that only a native run can perform. */
  Interruption uninterpreted(String reason) {
    return Interruption.end(new PathEnd.Unsupported(reason, where(), true));
  }
}
