package org.farkas.search.graph;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.cfg.regions.Activation;
import org.farkas.cfg.regions.Region;
import org.farkas.criteria.Target;
import org.farkas.exec.library.LibraryCalls;
import org.farkas.exec.library.LibraryModels;
import org.farkas.exec.library.OpaqueCalls;
import org.farkas.exec.library.UnsupportedFunctions;
import org.farkas.exec.semantics.BitFunction;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.NotNull;
import org.farkas.ir.Type;
import org.farkas.ir.Value;

/** What calls do in a segment: marks, functions with and without a body, the compiler's own. */
final class SegmentCalls {

  private final SegmentState state;
  private final SegmentMemory memory;
  private final Segments shared;
  private final Vocabulary words;
  private final TermContext terms;

  SegmentCalls(SegmentState state, SegmentMemory memory, Segments shared, Vocabulary words) {
    this.state = state;
    this.memory = memory;
    this.shared = shared;
    this.words = words;
    this.terms = words.terms();
  }

  /** Lets foreign code run, if it may at a volatile access or a barrier. */
  void interrupt(Instruction instruction) {
    if (shared.foreign().runsAt(state.activation.function(), instruction)) {
      state.writes.add(new Write.Havoc(Region.ANYWHERE));
    }
  }

  /** Executes a call; false if the segment ends with it. */
  boolean call(Instruction.Call call) {
    if (!(call.callee() instanceof Value.FunctionAddress callee)) {
      return throughPointer(call);
    }
    String name = callee.name();
    if (LibraryModels.mayChangeErrno(name)
        && shared.module().globals().containsKey(OpaqueCalls.ERROR_NUMBER)) {
      state.writes.add(new Write.Havoc(new Region.Variable(OpaqueCalls.ERROR_NUMBER)));
    }
    if (name.contains("setjmp") || UnsupportedFunctions.contains(name)) {
      // What follows it may be anywhere.
      state.go(
          new Place.Left(List.of(), "function '" + name + "'", state.where()),
          state.guard(),
          Map.of());
      return false;
    }
    Function called = shared.module().functions().get(name);
    if (called != null && !called.declaration() && !shared.foreign().overrides(name)) {
      return withBody(call, called);
    }
    List<Type> given = call.arguments().stream().map(Value::type).toList();
    if (!LibraryCalls.fits(name, given, 8 * shared.module().pointerBytes())) {
      throw new Leave(
          "'" + state.spoken(name) + "', whose signature differs from that of the C library");
    }
    if (OpaqueCalls.endsRun(name)) {
      return false;
    }
    if (name.startsWith("__farkas_")) {
      return mark(call, name);
    }
    if (name.startsWith("llvm.")) {
      intrinsic(call, name.substring("llvm.".length()));
      return true;
    }
    opaque(call, "'" + state.spoken(name) + "'");
    return true;
  }

  /** A call of a function without source that a pointer leads to, if it can lead to no other. */
  private boolean throughPointer(Instruction.Call call) {
    if (shared.calls().mayLeadToBody(call)) {
      throw new Leave("a call through a pointer that may point to a function of the program");
    }
    opaque(call, "a function called through a pointer");
    return true;
  }

  /** A call that is not followed. */
  private void opaque(Instruction.Call call, String spoken) {
    String name = call.callee() instanceof Value.FunctionAddress callee ? callee.name() : "";
    if (!shared.foreign().runsAt(name)
        && call.arguments().stream().anyMatch(Value.FunctionAddress.class::isInstance)) {
      throw new Leave(spoken + ", which may call its function pointer arguments");
    }
    OpaqueCalls.changed(
            shared.module(),
            shared.source(),
            shared.foreign(),
            shared.regions(),
            state.activation,
            call)
        .forEach(region -> state.writes.add(new Write.Havoc(region)));
    result(call);
  }

  /** Nothing is known of what a call gives. */
  private void result(Instruction.Call call) {
    call.result()
        .filter(register -> !(register.type() instanceof Type.Void))
        .ifPresent(register -> state.put(register, state.unknown(register.type())));
  }

  private void result(Instruction.Call call, long value) {
    call.result()
        .ifPresent(
            register ->
                state.put(
                    register,
                    new Datum.Scalar(terms.constant(words.bits(register.type()), value))));
  }

  private boolean mark(Instruction.Call call, String name) {

    if (name.equals(NotNull.REQUIRED) || name.equals(NotNull.PROMISED)) {
      memory.requireNotNull(call.arguments().getFirst());
      result(call, 0);
      return true;
    }
    if (!Labels.isMark(name)
        || !(call.arguments().getFirst() instanceof Value.IntConstant payload)) {
      throw new Leave("the behaviour of the environment");
    }
    int id = (int) payload.bits();
    switch (name) {
      case Labels.CONDITION -> {
        state.assigned.put(words.mark(state.activation, id >> 1), terms.constant(2, 2 + (id & 1)));
        shared.labels().condition(id >> 1, (id & 1) == 1, this::mark).forEach(this::label);
        result(call, id & 1);
      }
      case Labels.BEGIN -> {
        for (int condition : shared.source().decisions().get(id).conditions()) {
          state.assigned.put(words.mark(state.activation, condition), terms.constant(2, 0));
        }
        result(call, 0);
      }
      case Labels.END -> {
        shared.labels().end(id >> 1, (id & 1) == 1, this::mark).forEach(this::label);
        result(call, id & 1);
      }
      default ->
          shared.labels().switched(id, state.number(call.arguments().get(1))).forEach(this::label);
    }
    return true;
  }

  private Term mark(int condition) {
    Term variable = words.mark(state.activation, condition);
    return state.assigned.getOrDefault(variable, variable);
  }

  private void label(Target target, Term when) {
    state.go(new Place.Label(target), terms.and(state.guard(), when), Map.of());
  }

  private void intrinsic(Instruction.Call call, String name) {
    if (name.startsWith("dbg.") || name.startsWith("lifetime.") || name.equals("sideeffect")) {
      return;
    }
    if (name.startsWith("memcpy") || name.startsWith("memmove") || name.startsWith("memset")) {
      memory.copy(call, name.startsWith("memset"));
      return;
    }
    Optional<BitFunction> bits = BitFunction.named(name.split("\\.")[0]);
    if (bits.isPresent()) {
      List<Term> operands =
          call.arguments().stream().limit(bits.get().arity()).map(state::number).toList();
      call.result()
          .ifPresent(
              result -> state.put(result, new Datum.Scalar(bits.get().apply(terms, operands))));
    } else if (name.startsWith("expect")) {
      call.result()
          .ifPresent(result -> state.put(result, state.datum(call.arguments().getFirst())));
    } else {
      opaque(call, "the compiler's " + name);
    }
  }

  /** A call of a function with a body; false if it is entered. */
  private boolean withBody(Instruction.Call call, Function function) {
    String name = function.name();
    String spoken = "'" + state.spoken(name) + "'";
    Optional<Activation> inner =
        OpaqueCalls.dependsOnEnvironment(name)
            ? Optional.empty()
            : shared.calls().enter(state.activation, state.behind(), call);
    if (inner.isPresent()) {
      enter(call, inner.get());
      return false;
    }
    if (!shared.calls().silent(function)) {
      throw new Leave(
          state.activation.active(name)
              ? "recursion of " + spoken
              : "a call of "
                  + spoken
                  + (function.variadic()
                      ? " with variable arguments"
                      : ", which can't be inlined"));
    }
    opaque(call, spoken);
    return true;
  }

  private void enter(Instruction.Call call, Activation inner) {
    Map<Term, Term> parameters = new LinkedHashMap<>();
    for (int i = 0; i < call.arguments().size(); i++) {
      Value argument = call.arguments().get(i);
      if (Type.isScalar(argument.type())) {
        Term parameter = words.register(inner, i, words.bits(argument.type()));
        if (inner.copiedBytes(i) > 0) {
          memory.copy(new Region.Local(inner, i), parameter, argument, inner.copiedBytes(i));
        } else {
          parameters.put(parameter, state.number(argument));
        }
      }
    }
    state.go(new Place.Code(inner, 0, 0), state.guard(), parameters);
  }
}
