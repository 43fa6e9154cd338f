package org.farkas.exec.machine;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.farkas.exec.library.LibraryNames;
import org.farkas.exec.library.OutputFunctions;
import org.farkas.exec.library.PlainOutput;
import org.farkas.exec.library.RequiredArguments;
import org.farkas.exec.memory.MemoryObject;
import org.farkas.ir.Type;

/** Calls of functions of the C library that have no model: what they require of their arguments. */
final class UnmodelledCalls {
  private final Execution x;
  private final Pointers pointers;
  private final AccessChecks checks;
  private final TextArguments texts;

  UnmodelledCalls(Execution x, Pointers pointers, AccessChecks checks) {
    this.x = x;
    this.pointers = pointers;
    this.checks = checks;
    this.texts = new TextArguments(x, pointers, checks);
  }

  /** Calls a function that only writes to the outside; its result is not known. */
  void output(String name, Op.Call op) {
    requireArguments(name, op);
    requireOnlyOutput(name, op);
    if (name.startsWith("fwrite") && x.concrete()) {
      requireWrittenBytes(op.arguments());
    }
    if (op.result() >= 0) {
      x.set(op.result(), 0, x.unknownResult(name, x.program.width(op.resultType())));
    }
  }

  /** Only a run on given inputs knows how many bytes {@code fwrite} reads. */
  private void requireWrittenBytes(int[] arguments) {
    if (arguments.length < 3
        || x.reference(arguments[1]) != null
        || x.reference(arguments[2]) != null) {
      return;
    }
    long size = x.bits(arguments[1]) * x.bits(arguments[2]);
    pointers.resolve(arguments[0], false);
    pointers.requireNotNull(arguments[0]); // C requires this even for no bytes
    if (size != 0 && x.reference(arguments[0]) instanceof MemoryObject object) {
      long tooMany = object.sizeBytes() + 1L;
      checks.check(
          x.bits(arguments[0]), object, size < 0 ? tooMany : Math.min(size, tooMany), false);
    }
  }

  /** Requires what C does of the pointers and texts that the function is given. */
  void requireArguments(String name, Op.Call op) {
    for (int argument : RequiredArguments.of(name)) {
      if (argument < op.arguments().length) {
        pointers.requireNotNull(op.arguments()[argument]);
      }
    }
    texts.require(name, op);
  }

  /**
   * The conversion n is the one by which printf and its like write into memory; s is the one that
   * reads it.
   */
  private void requireOnlyOutput(String name, Op.Call op) {
    OptionalInt format = OutputFunctions.format(name);
    if (format.isEmpty() || format.getAsInt() >= op.arguments().length) {
      return;
    }
    Optional<String> text = ConstantText.of(x, op.arguments()[format.getAsInt()]);
    if (text.filter(PlainOutput::writes).isPresent()) {
      throw x.unsupported("the conversion %n in a format of " + LibraryNames.spelled(name) + "()");
    }
    int first = format.getAsInt() + 1;
    if (text.isEmpty()
        && Arrays.stream(op.argumentTypes()).skip(first).anyMatch(Type.Pointer.class::isInstance)) {
      x.decisions.presume(
          "the format of " + LibraryNames.spelled(name) + "() has no conversion %n");
    }
    if (OutputFunctions.takesList(name)) {
      return;
    }
    List<PlainOutput.Text> asked = text.map(PlainOutput::texts).orElse(List.of());
    for (PlainOutput.Text each : asked) {
      int argument = first + each.behind();
      if (argument < op.arguments().length
          && op.argumentTypes()[argument] instanceof Type.Pointer) {
        pointers.requireNotNull(op.arguments()[argument]);
      }
    }
    texts.require(name, op, first, asked);
  }
}
