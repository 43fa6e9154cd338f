package org.farkas.frontend.clang.lowering;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.ir.Global;
import org.farkas.ir.Module;
import org.farkas.ir.Operands;
import org.farkas.ir.Value;
import org.farkas.source.cpp.CppDoubles;
import org.jspecify.annotations.NullMarked;

/** Selects the stubs and variables that a suite must define so that the compiled file links. */
@NullMarked
public final class UsedDoubles {
  private static final String INITIALISER = "__cxx_global_var_init";

  private UsedDoubles() {}

  public static CppDoubles of(CppDoubles all, Module module) {
    // A compiler emits the type_info of a class only with the definition of its key function.
    Set<String> described =
        module.globals().keySet().stream()
            .filter(each -> each.startsWith("_ZTI"))
            .map(each -> Demangler.readable(each).replaceFirst("^typeinfo for ", ""))
            .collect(Collectors.toSet());
    Map<String, List<String>> users = users(module, all.variables().keySet());
    return all.retaining(
        stub ->
            module.functions().containsKey(stub.symbol())
                || (all.needs().getOrDefault(stub.symbol(), Set.of()).contains(CppDoubles.VIRTUAL)
                    && described.contains(stub.qualifiedName().replaceFirst("::[^:]*$", ""))),
        symbol -> {
          List<String> own = users.getOrDefault(symbol, List.of());
          boolean constructed = all.variables().getOrDefault(symbol, "").contains("init_priority");
          return own.size() > 1
              || own.stream().anyMatch(each -> !constructed || !each.startsWith(INITIALISER));
        });
  }

  /** The functions and variables that name each of some variables. */
  private static Map<String, List<String>> users(Module module, Set<String> variables) {
    Map<String, List<String>> users = new HashMap<>();
    BiConsumer<String, Stream<Value>> add =
        (user, values) ->
            values
                .flatMap(Operands::variablesIn)
                .filter(variables::contains)
                .distinct()
                .forEach(each -> users.computeIfAbsent(each, _ -> new ArrayList<>()).add(user));
    if (!variables.isEmpty()) {
      module
          .functions()
          .forEach((name, it) -> add.accept(name, it.blocks().stream().flatMap(Operands::of)));
      module
          .globals()
          .forEach(
              (name, it) ->
                  add.accept(
                      name,
                      it.initialiser().stream()
                          .flatMap(each -> each.relocations().stream())
                          .map(Global.Relocation::target)));
    }
    return users;
  }
}
