package org.farkas.search.scanned;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.cfg.FunctionGraph;
import org.farkas.cfg.Loops;
import org.farkas.exec.library.LibraryNames;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.Literals;
import org.farkas.ir.Module;
import org.farkas.ir.Operands;
import org.farkas.ir.Type;
import org.farkas.ir.Value;
import org.farkas.search.UnitCode;
import org.jspecify.annotations.NullMarked;

/**
 * A call that reads standard input by a format that is known.
 *
 * @param destinations of the conversions that assign; none for {@code getchar} and its like
 * @param checked whether the program uses the result, so that it can notice the end of the input
 * @param turns how many executions of the call have values of their own; later ones repeat them
 */
@NullMarked
record ScanSite(
    Instruction.Call call,
    ScanFormat format,
    List<Value> destinations,
    boolean checked,
    int turns) {
  /** A power of two. */
  private static final int REPEATED_TURNS = 16;

  /** Whether the call returns the character that it reads. */
  boolean returnsCharacter() {
    return destinations.size() < format.assigning().size();
  }

  /** The sites in the user's functions of a unit. */
  static List<ScanSite> in(UnitCode code) {
    List<Function> functions =
        code.module().functions().values().stream()
            .filter(each -> code.functions().contains(each.name()))
            .toList();
    Set<Instruction> once = runOnce(functions, code.function().name());
    List<ScanSite> sites = new ArrayList<>();
    for (Function function : functions) {
      for (Instruction each : function.instructions().toList()) {
        if (each instanceof Instruction.Call call) {
          of(code.module(), function, call, once.contains(call)).ifPresent(sites::add);
        }
      }
    }
    return sites;
  }

  private static Optional<ScanSite> of(
      Module module, Function caller, Instruction.Call call, boolean once) {
    String name = LibraryNames.spelled(callee(call)).replace("_unlocked", "");
    List<Value> arguments = call.arguments();
    if (Set.of("fscanf", "getc", "fgetc").contains(name)
        && !arguments.isEmpty()
        && isStandardInput(caller, arguments.getFirst())) {
      arguments = arguments.subList(1, arguments.size());
    } else if (!Set.of("scanf", "getchar").contains(name)) {
      return Optional.empty();
    }
    boolean checked = call.result().filter(result -> uses(caller, result)).isPresent();
    int turns = once ? 1 : REPEATED_TURNS;
    if (arguments.isEmpty()) {
      return Optional.of(new ScanSite(call, ScanFormat.CHARACTER, List.of(), checked, turns));
    }
    List<Value> destinations = arguments.subList(1, arguments.size());
    return Literals.text(module, arguments.getFirst())
        .flatMap(format -> ScanFormat.parse(format, module.pointerBytes() * Byte.SIZE))
        .filter(format -> format.assigning().size() == destinations.size())
        .filter(_ -> destinations.stream().allMatch(each -> each.type().equals(Type.POINTER)))
        .map(format -> new ScanSite(call, format, destinations, checked, turns));
  }

  private static boolean isStandardInput(Function function, Value stream) {
    return function
        .instructions()
        .anyMatch(
            each ->
                each instanceof Instruction.Load load
                    && load.result().equals(stream)
                    && load.address().equals(new Value.GlobalAddress("stdin", 0)));
  }

  private static boolean uses(Function function, Value result) {
    return function.instructions().anyMatch(each -> Operands.of(each).contains(result))
        || function.blocks().stream()
            .anyMatch(
                block ->
                    Operands.of(block.terminator()).contains(result)
                        || block.phis().stream()
                            .anyMatch(phi -> phi.incoming().containsValue(result)));
  }

  /** The calls outside loops, in the entry and in functions that only one such call enters. */
  private static Set<Instruction> runOnce(List<Function> functions, String entry) {
    Map<String, Long> callers =
        functions.stream()
            .flatMap(Function::instructions)
            .collect(Collectors.groupingBy(ScanSite::callee, Collectors.counting()));
    Map<String, Function> left =
        functions.stream().collect(Collectors.toMap(Function::name, each -> each));
    Set<Instruction> once = Collections.newSetFromMap(new IdentityHashMap<>());
    Deque<String> pending = new ArrayDeque<>(callers.containsKey(entry) ? Set.of() : Set.of(entry));
    while (!pending.isEmpty()) {
      Function function = left.remove(pending.remove());
      if (function != null) {
        Loops loops = Loops.of(FunctionGraph.of(function), 0);
        function.blocks().stream()
            .filter(block -> loops.innermost(block.index()).isEmpty())
            .flatMap(block -> block.instructions().stream())
            .filter(Instruction.Call.class::isInstance)
            .forEach(
                call -> {
                  once.add(call);
                  if (callers.getOrDefault(callee(call), 0L) == 1) {
                    pending.add(callee(call));
                  }
                });
      }
    }
    return once;
  }

  private static String callee(Instruction instruction) {
    return instruction instanceof Instruction.Call call
            && call.callee() instanceof Value.FunctionAddress callee
        ? callee.name()
        : "";
  }
}
