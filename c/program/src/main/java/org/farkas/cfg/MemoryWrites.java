package org.farkas.cfg;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.farkas.ir.Block;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.Module;
import org.farkas.ir.Type;
import org.farkas.ir.Value;
import org.jspecify.annotations.NullMarked;

/**
 * Guesses which parameters and variables a function writes through, directly or by way of the
 * pointers in them. No proof may rest on this. Not thread-safe.
 */
@NullMarked
public final class MemoryWrites {
  private final Module module;

  /** By function, the written roots: indices of parameters, and names of variables. */
  private final Map<String, Set<Object>> written = new HashMap<>();

  public MemoryWrites(Module module) {
    this.module = module;
  }

  /** Whether a function writes through a parameter of its IR. */
  public boolean through(String function, int parameter) {
    return of(function).contains(parameter);
  }

  /** Whether a function writes to one of these variables. */
  public boolean toAny(String function, Set<String> variables) {
    return of(function).stream()
        .anyMatch(each -> each instanceof String name && variables.contains(name));
  }

  private Set<Object> of(String name) {
    Set<Object> known = written.get(name);
    Function function = module.functions().get(name);
    if (known != null || function == null) {
      return known == null ? Set.of() : known;
    }
    Set<Object> result = new HashSet<>();
    written.put(name, result); // a recursive call sees what is known so far
    Map<Integer, Set<Object>> roots = new HashMap<>();
    for (int i = 0; i < function.parameters().size(); i++) {
      roots.put(function.parameters().get(i).index(), new HashSet<>(Set.of(i)));
    }
    // The second round follows the values that loops carry.
    for (int round = 0; round < 2; round++) {
      for (Block block : function.blocks()) {
        for (Block.Phi phi : block.phis()) {
          phi.incoming().values().forEach(value -> derive(phi.result(), value, roots));
        }
        block.instructions().forEach(each -> follow(each, roots, result));
      }
    }
    return result;
  }

  private void follow(
      Instruction instruction, Map<Integer, Set<Object>> roots, Set<Object> result) {
    switch (instruction) {
      case Instruction.PointerAdd add -> derive(add.result(), add.base(), roots);
      case Instruction.Load load -> derive(load.result(), load.address(), roots);
      case Instruction.Store store -> result.addAll(rootsOf(store.address(), roots));
      case Instruction.Call call
          when call.callee() instanceof Value.FunctionAddress(String callee) -> {
        List<Value> arguments = call.arguments();
        for (Object root : callee.startsWith("llvm.mem") ? List.of(0) : List.copyOf(of(callee))) {
          if (!(root instanceof Integer index)) {
            result.add(root);
          } else if (index < arguments.size()) {
            result.addAll(rootsOf(arguments.get(index), roots));
          }
        }
        call.result().ifPresent(to -> arguments.forEach(each -> derive(to, each, roots)));
      }
      default -> {}
    }
  }

  private static void derive(Value.Register to, Value from, Map<Integer, Set<Object>> roots) {
    Set<Object> sources = rootsOf(from, roots);
    if (to.type() instanceof Type.Pointer && !sources.isEmpty()) {
      roots.computeIfAbsent(to.index(), _ -> new HashSet<>()).addAll(sources);
    }
  }

  private static Set<Object> rootsOf(Value value, Map<Integer, Set<Object>> roots) {
    return switch (value) {
      case Value.Register register -> roots.getOrDefault(register.index(), Set.of());
      case Value.GlobalAddress global -> Set.of(global.name());
      default -> Set.of();
    };
  }
}
