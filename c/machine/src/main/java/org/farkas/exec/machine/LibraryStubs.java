package org.farkas.exec.machine;

import java.math.BigInteger;
import java.util.Map;
import java.util.Optional;
import org.farkas.exec.library.LibraryNames;
import org.farkas.exec.library.LibraryResults;
import org.farkas.exec.library.LibraryVariables;
import org.farkas.exec.library.StreamFunctions;
import org.farkas.expr.Term;
import org.farkas.expr.eval.Assignment;
import org.farkas.source.CType;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.ScalarCell;
import org.farkas.testcase.StubCall;
import org.jspecify.annotations.NullMarked;

/** What C guarantees of the library's functions that are stubs. Proofs may rely on it. */
@NullMarked
record LibraryStubs(Execution x, Pointers pointers, UnknownEffects effects) {
  /** Gives the value of an environment variable that is an input; whether it is one. */
  boolean environment(Op.Call op) {
    int operand = pointers.resolve(op.arguments()[0], true);
    Optional<String> variable = ConstantText.of(x, operand);
    InputState inputs = x.state.inputState();
    for (int id = 0; variable.isPresent() && id < inputs.objects().size(); id++) {
      if (inputs.input(id).origin().equals(new InputObject.EnvironmentVariable(variable.get()))) {
        if (inputs.callCounts().keySet().stream().anyMatch(LibraryResults::changesEnvironment)
            || LibraryVariables.namesEnvironment(x.program.module())) {
          x.decisions.presume("the program does not change its environment");
        }
        if (op.result() >= 0) {
          new UnitEntry(x).load(x.state, inputs.objects().get(id), 0, op.resultType(), x.slot);
          x.set(op.result(), x.slot);
        }
        return true;
      }
    }
    return false;
  }

  boolean givesInput(String name, Op.Call op) {
    Optional<String> mode =
        StreamFunctions.opens(name) && op.arguments().length > 1
            ? ConstantText.of(x, pointers.resolve(op.arguments()[1], false))
            : Optional.empty();
    return StreamFunctions.givesInput(name, mode);
  }

  /** Takes for granted what C says of a result. */
  void limit(String name, InputObject result) {
    Optional<LibraryResults.Range> range = LibraryResults.range(name);
    if (range.isEmpty() || !effects.ofLibrary(name)) {
      return;
    }
    Term number = InputMemory.variable(x.terms, result.id(), ScalarCell.of(result).getFirst());
    Term within = range.get().holds(x.terms, number);
    if (!x.manyPaths() && !x.state.evaluator().holds(within)) {
      // Nothing on the path looks at it yet.
      Assignment zero = new Assignment(Map.of(number, BigInteger.ZERO), Map.of());
      x.state.adopt(x.state.model().overriddenBy(zero));
    }
    x.state.extend(within, Optional.empty());
  }

  void requireLimit(String name, int result) {
    Optional<LibraryResults.Range> range = LibraryResults.range(name);
    if (range.isPresent() && effects.ofLibrary(name)) {
      ObjectValue value = x.state.inputState().concrete().orElseThrow().values().get(result);
      int width = 8 * value.sizeBytes();
      if (!range.get().contains(value.bits(0, width), width)) {
        throw x.unsupported(
            "a number that %s() does not return".formatted(LibraryNames.spelled(name)));
      }
    }
  }

  /** Requires that what can be read from a stream is an input if it is opened for that only. */
  void requireUse(String name, Op.Call op, StubCall call) {
    InputVector inputs = x.state.inputState().concrete().orElseThrow();
    boolean reading = givesInput(name, op);
    for (int id : call.result().stream().toList()) {
      for (PointerTarget target : inputs.values().get(id).pointers().values()) {
        if (target instanceof PointerTarget.Into into) {
          InputObject stream = inputs.object(into.object());
          if (reading ? CType.Opaque.isStream(stream.elementType()) : stream.isStream()) {
            throw x.unsupported(
                "a stream of the inputs, given by %s() for %s"
                    .formatted(LibraryNames.spelled(name), reading ? "reading" : "writing"));
          }
        }
      }
    }
  }

  /** Whether a function of the C library writes what it returns through a parameter. */
  boolean writesResult(String name, int parameter) {
    return parameter == 0 && LibraryResults.writtenToo(name) && effects.ofLibrary(name);
  }
}
