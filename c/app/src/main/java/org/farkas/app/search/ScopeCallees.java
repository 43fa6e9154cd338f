package org.farkas.app.search;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.farkas.cfg.CallGraph;
import org.farkas.frontend.clang.Program;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.Value;
import org.farkas.source.language.Language.Trait;

/**
 * The callees whose decisions may be targets. In the call graph, {@code qsort} calls every
 * comparison function of the program; here a call that names one stands for that one alone.
 */
public final class ScopeCallees {
  /** They call their last argument, and nothing else of the program. */
  private static final List<String> COMPARING = List.of("qsort", "bsearch");

  private ScopeCallees() {}

  public static Set<String> of(Program program, CallGraph calls, String function) {
    if (program.source().language().has(Trait.GENERATED_ENTRIES)) {
      return CppCallees.of(program, calls, function);
    }
    Set<String> callees = new LinkedHashSet<>(calls.callees(function));
    for (String library : COMPARING) {
      boolean own =
          program
                  .source()
                  .function(library)
                  .filter(each -> each.defined() && !each.fromSystemHeader())
                  .isPresent()
              || program.source().otherFunctions().contains(library);
      if (callees.contains(library) && !own && !calls.addressTaken().contains(library)) {
        comparisons(program.module().functions().get(function), library)
            .ifPresent(
                named -> {
                  callees.remove(library);
                  callees.addAll(named);
                });
      }
    }
    return callees;
  }

  /** What a function passes to the library's; empty unless all its calls name a function. */
  private static Optional<List<String>> comparisons(Function caller, String library) {
    List<String> named = new ArrayList<>();
    for (Instruction instruction : caller.instructions().toList()) {
      if (instruction instanceof Instruction.Call call
          && call.callee().equals(new Value.FunctionAddress(library))) {
        if (call.arguments().isEmpty()
            || !(call.arguments().getLast() instanceof Value.FunctionAddress comparison)) {
          return Optional.empty();
        }
        named.add(comparison.name());
      }
    }
    return Optional.of(named);
  }
}
