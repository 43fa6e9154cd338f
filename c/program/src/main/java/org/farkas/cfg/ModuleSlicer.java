package org.farkas.cfg;

import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import org.farkas.ir.Function;
import org.farkas.ir.Module;
import org.jspecify.annotations.NullMarked;

/**
 * Removes from a module the functions that a unit cannot run, so that the cost of a search does not
 * grow with the size of its file. A slice has the same address-taken functions and the same
 * escaping variables as the whole module: it keeps one function that shows each.
 */
@NullMarked
public final class ModuleSlicer {
  private final Module module;
  private final CallGraph calls;
  private final List<Map.Entry<String, Function>> functions;
  private final BitSet alwaysKept;
  private final Map<String, Integer> positions = new HashMap<>();

  /**
   * Analyses a module once.
   *
   * @param kept functions that every slice must hold
   */
  public ModuleSlicer(Module module, CallGraph calls, Collection<String> kept) {
    Set<String> roots = new HashSet<>(calls.addressTaken());
    roots.addAll(kept);
    Set<String> shown = new HashSet<>();
    for (Function function : module.functions().values()) {
      Module alone =
          new Module(
              new LinkedHashMap<>(Map.of(function.name(), function)),
              new LinkedHashMap<>(),
              module.pointerBytes(),
              module.littleEndian());
      boolean takes = shown.addAll(CallGraph.of(alone).addressTaken());
      if (shown.addAll(WrittenVariables.escaping(alone)) || takes || function.declaration()) {
        roots.add(function.name());
      }
    }
    module.functions().keySet().forEach(name -> positions.put(name, positions.size()));
    this.module = module;
    this.calls = calls;
    this.functions = List.copyOf(module.functions().entrySet());
    this.alwaysKept = positionsOf(calls.reachableFrom(roots));
  }

  private BitSet positionsOf(Set<String> names) {
    BitSet all = new BitSet();
    names.stream().map(positions::get).filter(Objects::nonNull).forEach(all::set);
    return all;
  }

  /** Whether every slice has more than half of the module's functions. */
  public boolean keepsMost() {
    return 2 * alwaysKept.cardinality() > positions.size();
  }

  /** The module for runs that begin in these functions. */
  public Module slice(Collection<String> entries) {
    SequencedMap<String, Function> kept = new LinkedHashMap<>();
    BitSet chosen = positionsOf(calls.reachableFrom(entries));
    chosen.or(alwaysKept);
    chosen.stream()
        .mapToObj(functions::get)
        .forEach(each -> kept.put(each.getKey(), each.getValue()));
    return new Module(kept, module.globals(), module.pointerBytes(), module.littleEndian());
  }
}
