package org.farkas.proof.same;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.farkas.base.Reachable;
import org.farkas.cfg.CallGraph;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.Module;
import org.farkas.ir.Value;
import org.jspecify.annotations.NullMarked;

/**
 * Estimates how much stack the arrays and structures of a call need. A proof knows no limit of the
 * stack, so it does not count if that amount changes a lot.
 */
@NullMarked
final class StackUse {
  /** The smallest stack of a thread on Linux. */
  private static final long LARGE_BYTES = 16 << 10;

  /** A 32-bit program is usually firmware, whose tasks have stacks of about this size. */
  private static final long LARGE_BYTES_OF_FIRMWARE = 1 << 10;

  /** The frame of a recursive function counts this many times. */
  private static final int RECURSION_DEPTH = 64;

  /** The bytes of the deepest chain of calls, and the function with its largest frame. */
  private record Chain(long bytes, Function largest) {}

  private final Module module;
  private final CallGraph calls;
  private final Map<String, Optional<Chain>> chains = new HashMap<>();

  private StackUse(Module module) {
    this.module = module;
    this.calls = CallGraph.of(module);
  }

  /** Describes the change between two versions of a function, if it is large. */
  static Optional<String> difference(Version old, String was, Version changed, String now) {
    Chain before = new StackUse(old.module()).deepest(was).orElseThrow();
    Chain after = new StackUse(changed.module()).deepest(now).orElseThrow();
    long large = old.module().pointerBytes() == Long.BYTES ? LARGE_BYTES : LARGE_BYTES_OF_FIRMWARE;
    if (Math.abs(after.bytes() - before.bytes()) < large) {
      return Optional.empty();
    }
    Function cause = (after.bytes() > before.bytes() ? after : before).largest();
    return Optional.of(
        "its stack use changes from about %d to %d bytes, for the local variables of the function at %s"
            .formatted(before.bytes(), after.bytes(), cause.where().fileAndLine()));
  }

  /** Empty for a function without a body, and for one that is already in the chain. */
  private Optional<Chain> deepest(String name) {
    Function function = module.functions().get(name);
    if (function == null || function.declaration()) {
      return Optional.empty();
    }
    Optional<Chain> known = chains.putIfAbsent(name, Optional.empty());
    if (known != null) {
      return known;
    }
    long frame = frameBytes(function);
    long own = frame > 0 && isRecursive(name) ? RECURSION_DEPTH * frame : frame;
    Chain chain =
        calls.directCallees(name).stream()
            .flatMap(callee -> deepest(callee).stream())
            .max(Comparator.comparingLong(Chain::bytes))
            .map(it -> new Chain(own + it.bytes(), own >= it.bytes() ? function : it.largest()))
            .orElse(new Chain(own, function));
    chains.put(name, Optional.of(chain));
    return Optional.of(chain);
  }

  private boolean isRecursive(String name) {
    return Reachable.fromAll(
            calls.directCallees(name), (String it) -> calls.directCallees(it).stream())
        .contains(name);
  }

  private static long frameBytes(Function function) {
    return function
        .instructions()
        .mapToLong(
            each ->
                each instanceof Instruction.Allocate local
                        && local.count() instanceof Value.IntConstant count
                    ? count.bits() * local.elementBytes()
                    : 0)
        .sum();
  }
}
