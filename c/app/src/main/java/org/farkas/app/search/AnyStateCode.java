package org.farkas.app.search;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.farkas.cfg.CallGraph;
import org.farkas.frontend.clang.Program;
import org.farkas.ir.Function;
import org.farkas.ir.Module;
import org.farkas.search.UnitCode;
import org.farkas.source.AnyState;
import org.farkas.source.FunctionInfo;
import org.farkas.testcase.ShapeOptions;
import org.jspecify.annotations.NullMarked;

/** Makes the code of an {@link AnyState} entry: a copy of the function's body under that name. */
@NullMarked
final class AnyStateCode {
  private AnyStateCode() {}

  /** Whether the program has the body, and all of the function's decisions are in it. */
  static boolean exists(Program program, String function) {
    if (program.source().function(AnyState.nameOf(function)).isEmpty()) {
      return false;
    }
    String symbol = symbol(program, function);
    // Other functions may call a lambda or a local class after this one has returned.
    String local = "_ZZ" + symbol.substring(Math.min(2, symbol.length()));
    Function body = program.module().functions().get(symbol);
    return symbol.startsWith("_Z")
        && body != null
        && !body.declaration()
        && program.module().functions().keySet().stream().noneMatch(each -> each.startsWith(local));
  }

  static String symbol(Program program, String function) {
    return program.source().function(function).flatMap(FunctionInfo::cpp).orElseThrow().symbol();
  }

  /**
   * The entry. Objects of related classes have unrelated types here, so types keep nothing apart.
   *
   * @param slice holds all that the body may run
   */
  static UnitCode of(Program program, String function, Module slice, UnitReach reach) {
    FunctionInfo entry = program.source().function(AnyState.nameOf(function)).orElseThrow();
    Function body = Objects.requireNonNull(slice.functions().get(symbol(program, function)));
    LinkedHashMap<String, Function> all = new LinkedHashMap<>(slice.functions());
    all.put(
        entry.name(),
        new Function(
            entry.name(),
            body.result(),
            body.parameters(),
            body.parameterAttributes(),
            body.variadic(),
            body.internal(),
            body.noReturn(),
            body.promises(),
            body.registerCount(),
            body.blocks(),
            body.where()));
    Module module = new Module(all, slice.globals(), slice.pointerBytes(), slice.littleEndian());
    Set<String> functions =
        new LinkedHashSet<>(CallGraph.of(module).reachableFrom(List.of(entry.name())));
    functions.removeIf(each -> !each.equals(entry.name()) && !reach.functions().contains(each));
    return new UnitCode(
        module,
        program.source().withoutEffectiveTypes(),
        entry,
        functions,
        reach.variables(),
        ShapeOptions.DEFAULT,
        Optional.empty());
  }
}
