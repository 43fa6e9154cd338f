package org.farkas.exec.machine;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.farkas.base.WeakIdentityCache;
import org.farkas.exec.library.LibraryModels;
import org.farkas.exec.library.LibraryNames;
import org.farkas.exec.memory.MemoryObject;
import org.farkas.expr.Term;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.Value;

/**
 * What is not known of {@code errno}: what it holds when the unit is called, and whether library
 * functions set it that the machine or a model carries out (C11 7.5p3, 7.12.1). Only stubs give it
 * values that tests choose; what it decides elsewhere is approximate.
 */
final class ErrorNumber {
  private static final WeakIdentityCache<Function, Boolean> READS =
      new WeakIdentityCache<>(ErrorNumber::reads);

  private final Execution x;
  private final Map<String, Boolean> readers = new HashMap<>();
  private final Map<Callee, Boolean> writers = new IdentityHashMap<>();
  private final java.util.function.Function<Callee, Boolean> mayWrite;

  ErrorNumber(Execution x) {
    this.x = x;
    this.mayWrite =
        callee ->
            !callee.name().startsWith("_Z")
                && x.program.errorNumber().isPresent()
                && LibraryModels.mayChangeErrno(callee.name());
  }

  /** The unit is about to be called. */
  void atEntry() {
    x.program.errorNumber().ifPresent(object -> change("errno at entry", object));
  }

  /** A function is about to be called. */
  void called(Callee callee) {
    // Marks and the calls of C++ come every few instructions.
    if (!(callee instanceof Callee.Instrumentation) && writers.computeIfAbsent(callee, mayWrite)) {
      change("errno after " + spoken(callee.name()), x.program.errorNumber().orElseThrow());
    }
  }

  /** A stub may have set it. */
  void changedBy(String stub) {
    x.program.errorNumber().ifPresent(object -> change("errno after " + stub, object));
  }

  /** Whether the user's code that the unit may run reads it. */
  boolean isRead() {
    return x.program.errorNumber().isPresent()
        && readers.computeIfAbsent(
            x.state.inputState().layout().function(),
            unit ->
                x.program.reachableFrom(unit).stream()
                    .filter(x.program::isUserCode)
                    .map(x.program.module().functions()::get)
                    .anyMatch(function -> function != null && READS.get(function)));
  }

  private static boolean reads(Function function) {
    Set<Value> locations = new HashSet<>();
    Set<Value> loaded = new HashSet<>();
    for (Instruction instruction : function.instructions().toList()) {
      if (instruction instanceof Instruction.Load load) {
        loaded.add(load.address());
      } else if (instruction instanceof Instruction.Call call
          && call.callee() instanceof Value.FunctionAddress callee
          && callee.name().equals("__errno_location")) {
        call.result().ifPresent(locations::add);
      }
    }
    return !Collections.disjoint(locations, loaded);
  }

  /** Gives it a value of 32 bits, unless that is zero. */
  void set(Term value) {
    x.program
        .errorNumber()
        .ifPresent(
            object -> {
              Term old = x.load(object, 0, Integer.SIZE);
              x.store(object, 0, x.terms.ite(x.isZero(value), old, value));
            });
  }

  /** How the user's code calls what it has called, which may have called the function in turn. */
  private String spoken(String function) {
    return LibraryNames.spelled(x.state.calledByUser().orElse(function));
  }

  private void change(String why, MemoryObject object) {
    int size = Math.toIntExact(object.sizeBytes());
    new UnknownContents(x).write(why, object, IntStream.range(0, size).boxed().toList());
  }
}
