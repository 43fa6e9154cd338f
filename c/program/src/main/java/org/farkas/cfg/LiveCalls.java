package org.farkas.cfg;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.ir.Function;
import org.farkas.ir.Global;
import org.farkas.ir.Module;
import org.farkas.ir.Operands;
import org.farkas.ir.Value;
import org.jspecify.annotations.NullMarked;

/**
 * Narrows the call graph for one entry, as rapid type analysis does: a call through a pointer
 * reaches only functions whose address the entry's own code can take. It guides searches, and
 * limits the assumptions that C++ proofs name.
 */
@NullMarked
public final class LiveCalls {
  /** The lowering of C++ adds this function, which calls all functions whose address is taken. */
  public static final String CALLBACKS = "__farkas_cxx_callbacks";

  private final Module module;
  private final CallGraph calls;
  private final Map<String, List<String>> named = new HashMap<>();

  public LiveCalls(Module module) {
    this.module = module;
    this.calls = CallGraph.of(module);
  }

  /** What some functions may call in a run of an entry, and the functions themselves. */
  public Set<String> reachableFrom(Collection<String> functions, String entry) {
    Set<String> live = new HashSet<>(functions);
    live.add(entry);
    for (Deque<String> pending = new ArrayDeque<>(live); !pending.isEmpty(); ) {
      named.computeIfAbsent(pending.remove(), this::namedBy).stream()
          .filter(live::add)
          .forEach(pending::add);
    }
    Set<String> reached = new HashSet<>(functions);
    for (Deque<String> pending = new ArrayDeque<>(reached); !pending.isEmpty(); ) {
      calls.callees(pending.remove()).stream()
          .filter(live::contains)
          .filter(reached::add)
          .forEach(pending::add);
    }
    return reached;
  }

  private List<String> namedBy(String symbol) {
    Function function = symbol.equals(CALLBACKS) ? null : module.functions().get(symbol);
    Stream<Value> values =
        function != null
            ? function.blocks().stream().flatMap(Operands::of)
            : Optional.ofNullable(module.globals().get(symbol)).stream()
                .flatMap(each -> each.initialiser().stream())
                .flatMap(each -> each.relocations().stream())
                .map(Global.Relocation::target);
    return values.flatMap(Operands::symbolsIn).distinct().toList();
  }
}
