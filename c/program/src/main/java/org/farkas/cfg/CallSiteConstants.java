package org.farkas.cfg;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.farkas.ir.Block;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.Module;
import org.farkas.ir.Terminator;
import org.farkas.ir.Value;
import org.jspecify.annotations.NullMarked;

/**
 * The integer parameters of static functions that only get constants during the calls that one
 * entry point makes. A constant may pass through the parameters of other static functions. The
 * checker trusts this analysis.
 */
@NullMarked
public final class CallSiteConstants {
  public static final CallSiteConstants NONE = new CallSiteConstants(Map.of());

  private record Site(Function caller, Instruction.Call call) {}

  private record Parameter(String function, int position) {}

  /** All calls of those functions that only run when they are called by name. */
  private final Map<String, List<Site>> sites;

  private CallSiteConstants(Map<String, List<Site>> sites) {
    this.sites = sites;
  }

  /**
   * Finds the calls that an entry point makes, or a function whose address is taken.
   *
   * @param isStatic whether no other file can call or replace a function
   */
  public static CallSiteConstants of(Module module, String entry, Predicate<String> isStatic) {
    CallGraph graph = CallGraph.of(module);
    Set<String> roots = new HashSet<>(graph.addressTaken());
    roots.add(entry);
    Map<String, List<Site>> sites = new HashMap<>();
    for (String name : graph.reachableFrom(roots)) {
      Function caller = module.functions().get(name);
      // After longjmp, a variable may hold a later value than its register.
      if (caller != null && (ReturnsTwice.mayIn(caller) || !addCalls(caller, sites))) {
        return NONE;
      }
    }
    sites
        .entrySet()
        .removeIf(
            each -> {
              Function callee = module.functions().get(each.getKey());
              return callee == null
                  || roots.contains(callee.name())
                  || !isStatic.test(callee.name())
                  || !each.getValue().stream()
                      .allMatch(site -> CallGraph.takes(callee, CallGraph.passed(site.call())));
            });
    return new CallSiteConstants(sites);
  }

  /** Returns false if an unsupported construct may hide a call. */
  private static boolean addCalls(Function caller, Map<String, List<Site>> sites) {
    for (Block block : caller.blocks()) {
      if (block.terminator() instanceof Terminator.Unsupported) {
        return false;
      }
      for (Instruction each : block.instructions()) {
        if (each instanceof Instruction.Unsupported) {
          return false;
        }
        if (each instanceof Instruction.Call call
            && call.callee() instanceof Value.FunctionAddress(String callee)) {
          sites.computeIfAbsent(callee, _ -> new ArrayList<>()).add(new Site(caller, call));
        }
      }
    }
    return true;
  }

  /** All values of those parameters of a function that only get constants. */
  public Map<Value.Register, Set<BigInteger>> parametersOf(Function function) {
    Map<Value.Register, Set<BigInteger>> known = new LinkedHashMap<>();
    for (int i = 0; i < function.parameters().size(); i++) {
      Set<BigInteger> values = new TreeSet<>();
      if (collect(new Parameter(function.name(), i), new HashSet<>(), values)
          && !values.isEmpty()) {
        known.put(function.parameters().get(i), values);
      }
    }
    return known;
  }

  private boolean collect(Parameter parameter, Set<Parameter> seen, Set<BigInteger> values) {
    List<Site> calls = sites.get(parameter.function());
    if (calls == null) {
      return false;
    }
    for (Site site : seen.add(parameter) ? calls : List.<Site>of()) {
      Value argument = site.call().arguments().get(parameter.position());
      int passedOn = site.caller().parameters().indexOf(argument);
      if (argument instanceof Value.IntConstant constant) {
        values.add(constant.value());
      } else if (passedOn < 0
          || !collect(new Parameter(site.caller().name(), passedOn), seen, values)) {
        return false;
      }
    }
    return true;
  }
}
