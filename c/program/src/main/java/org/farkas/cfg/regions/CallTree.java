package org.farkas.cfg.regions;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.farkas.cfg.CallGraph;
import org.farkas.cfg.FunctionGraph;
import org.farkas.cfg.Loops;
import org.farkas.ir.CodePoint;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.MarkCall;
import org.farkas.ir.Module;
import org.farkas.ir.Value;

/** The activations that arise when calls are inlined, made on demand. For one thread. */
public final class CallTree {
  private static final int MOST_ACTIVATIONS = 2_000;

  private final Module module;
  private final CallGraph calls;
  private final Predicate<String> unsupported;
  private final Map<Site, Activation> entered = new HashMap<>();

  /** By functions' names, here and below: to hash a function is to hash all its code. */
  private final Map<String, BitSet> loopHeaders = new HashMap<>();

  private final Map<String, Boolean> silent = new HashMap<>();
  private int size;

  private record Site(Activation caller, CodePoint behind) {}

  /**
   * @param unsupported names of functions behind whose calls anything may happen
   */
  public CallTree(Module module, Predicate<String> unsupported) {
    this.unsupported = unsupported;
    this.module = module;
    this.calls = CallGraph.of(module);
  }

  /** A new activation without a caller; the first one has the number 0. */
  public Activation root(Function function) {
    return new Activation(size++, function, Optional.empty(), Optional.empty());
  }

  /** The function with a body that a call names. */
  public Optional<Function> callee(Instruction.Call call) {
    return call.callee() instanceof Value.FunctionAddress(String name)
        ? body(name)
        : Optional.empty();
  }

  private Optional<Function> body(String name) {
    return Optional.ofNullable(module.functions().get(name)).filter(each -> !each.declaration());
  }

  /**
   * The activation that a call makes, the same one each time.
   *
   * @param behind the point after the call
   * @return empty if the call can't be inlined: it names no function with a body, is recursive or
   *     variadic, passes other types than the function takes, its locals would not lie at the same
   *     address each time, or the tree is too large
   */
  public Optional<Activation> enter(Activation caller, CodePoint behind, Instruction.Call call) {
    Site site = new Site(caller, behind);
    if (!entered.containsKey(site) && size < MOST_ACTIVATIONS) {
      callee(call)
          .filter(
              each ->
                  !each.variadic()
                      && CallGraph.takes(each, CallGraph.passed(call))
                      && !caller.active(each.name()))
          .filter(each -> !(hasLocals(each, call) && stackVaries(caller)))
          .ifPresent(
              each ->
                  entered.put(
                      site,
                      new Activation(size++, each, Optional.of(caller), Optional.of(behind))));
    }
    return Optional.ofNullable(entered.get(site));
  }

  private static boolean hasLocals(Function function, Instruction.Call call) {
    return call.byValueBytes().stream().anyMatch(size -> size > 0)
        || function.blocks().getFirst().instructions().stream()
            .anyMatch(Instruction.Allocate.class::isInstance);
  }

  /** Whether it or a caller makes arrays of variable length, or calls {@code alloca} on its way. */
  private static boolean stackVaries(Activation activation) {
    return activation.function().blocks().stream()
            .anyMatch(
                block ->
                    block.instructions().stream()
                        .anyMatch(
                            i ->
                                i instanceof Instruction.Allocate made
                                    && !PointerOrigins.madeOnce(block, made)))
        || activation.caller().filter(CallTree::stackVaries).isPresent();
  }

  /**
   * Whether a call through a pointer may lead to a function with a body: only functions whose
   * addresses are taken can be called so, and only as what they are (C11 6.5.2.2p9).
   */
  public boolean mayLeadToBody(Instruction.Call call) {
    return calls.addressTaken().stream()
        .flatMap(name -> body(name).stream())
        .anyMatch(function -> CallGraph.takes(function, CallGraph.passed(call)));
  }

  /**
   * Whether no target can be satisfied while a function runs: nothing that it may call holds a mark
   * or an unsupported construct, or calls through a pointer. Such a call need not be followed, if
   * all that it may write is forgotten.
   */
  public boolean silent(Function function) {
    return silent.computeIfAbsent(
        function.name(),
        name ->
            calls.reachableFrom(List.of(name)).stream()
                .flatMap(each -> body(each).stream())
                .allMatch(this::silentItself));
  }

  private boolean silentItself(Function function) {
    return !calls.callsIndirectly(function.name())
        && !function.holdsUnsupported()
        && !function.calls(unsupported)
        && function.instructions().noneMatch(each -> MarkCall.of(each).isPresent());
  }

  /** Whether a block is the header of a loop. Every cycle of a function passes such a block. */
  public boolean isLoopHeader(Function function, int block) {
    return loopHeaders.computeIfAbsent(function.name(), _ -> headers(function)).get(block);
  }

  private static BitSet headers(Function function) {
    BitSet result = new BitSet();
    Loops.of(FunctionGraph.of(function), FunctionGraph.ENTRY)
        .loops()
        .forEach(loop -> loop.headers().forEach(result::set));
    return result;
  }
}
