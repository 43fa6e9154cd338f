package org.farkas.cfg;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.farkas.base.Reachable;
import org.farkas.base.WeakIdentityCache;
import org.farkas.ir.Block;
import org.farkas.ir.Function;
import org.farkas.ir.Global;
import org.farkas.ir.Instruction;
import org.farkas.ir.Module;
import org.farkas.ir.Operands;
import org.farkas.ir.Type;
import org.farkas.ir.Value;

/**
 * Who may call whom. A call through a pointer may reach every function whose address is taken, that
 * is: used otherwise than as the callee of a call, in code or in an initialiser; but for those that
 * take other arguments, which it is undefined to call so (C11 6.5.2.2p9).
 */
public final class CallGraph {
  private static final WeakIdentityCache<Module, CallGraph> GRAPHS =
      new WeakIdentityCache<>(CallGraph::build);

  /** The slices of a module share its functions. */
  private static final WeakIdentityCache<Function, Uses> USES =
      new WeakIdentityCache<>(CallGraph::uses);

  /**
   * What one function calls by name, whose addresses it takes, and what it passes through pointers.
   */
  private record Uses(
      Set<String> callees, Set<String> addresses, Set<List<Type>> throughPointers) {}

  private final Map<String, Set<String>> direct;

  /** By function with calls through pointers, what these may reach. */
  private final Map<String, Set<String>> indirect;

  private final Set<String> addressTaken;

  private CallGraph(
      Map<String, Set<String>> direct,
      Map<String, Set<String>> indirect,
      Set<String> addressTaken) {
    this.direct = direct;
    this.indirect = indirect;
    this.addressTaken = addressTaken;
  }

  public static CallGraph of(Module module) {
    return GRAPHS.get(module);
  }

  private static CallGraph build(Module module) {
    Map<String, Set<String>> direct = new LinkedHashMap<>();
    Map<String, Set<List<Type>>> throughPointers = new LinkedHashMap<>();
    Set<String> addressTaken = new LinkedHashSet<>();
    for (Global global : module.globals().values()) {
      global
          .initialiser()
          .ifPresent(i -> i.relocations().forEach(r -> take(r.target(), addressTaken)));
    }
    for (Function function : module.functions().values()) {
      Uses uses = USES.get(function);
      direct.put(function.name(), uses.callees());
      addressTaken.addAll(uses.addresses());
      if (!uses.throughPointers().isEmpty()) {
        throughPointers.put(function.name(), uses.throughPointers());
      }
    }
    Map<Set<List<Type>>, Set<String>> byKinds = new HashMap<>();
    Map<String, Set<String>> indirect = new LinkedHashMap<>();
    throughPointers.forEach(
        (caller, kinds) ->
            indirect.put(
                caller, byKinds.computeIfAbsent(kinds, _ -> reached(kinds, addressTaken, module))));
    return new CallGraph(direct, indirect, Collections.unmodifiableSet(addressTaken));
  }

  private static Uses uses(Function function) {
    Uses uses = new Uses(new LinkedHashSet<>(), new LinkedHashSet<>(), new LinkedHashSet<>());
    for (Block block : function.blocks()) {
      block.phis().forEach(p -> p.incoming().values().forEach(v -> take(v, uses.addresses())));
      Operands.of(block.terminator()).forEach(v -> take(v, uses.addresses()));
      for (Instruction instruction : block.instructions()) {
        if (instruction instanceof Instruction.Call call) {
          if (call.callee() instanceof Value.FunctionAddress callee) {
            uses.callees().add(callee.name());
          } else {
            uses.throughPointers().add(passed(call));
          }
          call.arguments().forEach(v -> take(v, uses.addresses()));
        } else {
          Operands.of(instruction).forEach(v -> take(v, uses.addresses()));
        }
      }
    }
    return uses;
  }

  private static Set<String> reached(
      Set<List<Type>> kinds, Set<String> addressTaken, Module module) {
    Set<String> reached = new LinkedHashSet<>();
    for (String name : addressTaken) {
      Function function = module.functions().get(name);
      if (function == null || kinds.stream().anyMatch(types -> takes(function, types))) {
        reached.add(name);
      }
    }
    return reached;
  }

  /** The types of the arguments of a call. */
  public static List<Type> passed(Instruction.Call call) {
    return call.arguments().stream().map(Value::type).toList();
  }

  /** Whether a function may be called with arguments of these types; a declaration with any. */
  public static boolean takes(Function function, List<Type> types) {
    List<Type> parameters = function.parameters().stream().map(Value.Register::type).toList();
    return function.declaration()
        || types.equals(parameters)
        || function.variadic()
            && types.size() >= parameters.size()
            && types.subList(0, parameters.size()).equals(parameters);
  }

  private static void take(Value value, Set<String> addressTaken) {
    if (value instanceof Value.FunctionAddress(String name)) {
      addressTaken.add(name);
    } else if (value instanceof Value.AggregateConstant aggregate) {
      aggregate.members().forEach(member -> take(member, addressTaken));
    }
  }

  /** Functions that a function may call itself, declared ones included. */
  public Set<String> callees(String function) {
    Set<String> all = new LinkedHashSet<>(direct.getOrDefault(function, Set.of()));
    all.addAll(indirect.getOrDefault(function, Set.of()));
    return Collections.unmodifiableSet(all);
  }

  /** Functions that a function calls by name. */
  public Set<String> directCallees(String function) {
    return Collections.unmodifiableSet(direct.getOrDefault(function, Set.of()));
  }

  public boolean callsIndirectly(String function) {
    return indirect.containsKey(function);
  }

  /** Functions that a pointer may point to. */
  public Set<String> addressTaken() {
    return addressTaken;
  }

  /** The given functions and all that they may call, directly or not. */
  public Set<String> reachableFrom(Collection<String> functions) {
    return Collections.unmodifiableSet(
        Reachable.<String>fromAll(functions, name -> callees(name).stream()));
  }
}
