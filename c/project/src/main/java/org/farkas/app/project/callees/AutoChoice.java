package org.farkas.app.project.callees;

import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.cfg.FunctionGraph;
import org.farkas.cfg.Loops;
import org.farkas.exec.library.LibraryModels;
import org.farkas.frontend.scan.ModuleSymbols;
import org.farkas.frontend.scan.ModuleSymbols.Signature;
import org.farkas.ir.Function;
import org.farkas.ir.Global;
import org.farkas.ir.Instruction;
import org.farkas.ir.Terminator;
import org.farkas.ir.Value;
import org.jspecify.annotations.NullMarked;

/**
 * Chooses the functions that {@code --callees auto} links. A stub can return anything, so a real
 * function must not hide the targets that a stub would reach. It is linked only if it is small, and
 * if its arguments and allocation failures decide all that it does.
 */
@NullMarked
final class AutoChoice {
  /** See {@link CalleeFile#textBytes}. */
  private static final long MAX_TEXT_BYTES = 2_500_000;

  private final CalleeGraph graph;
  private final ModuleSymbols module;

  /**
   * The most that a function may do, together with all that it calls.
   *
   * @param buildsState whether it may call through pointers and use variables, as a constructor
   *     with a replaceable allocator does
   */
  private record Allowance(int instructions, int loops, boolean buildsState) {
    static final Allowance HELPER = new Allowance(120, 1, false);
    static final Allowance STATE = new Allowance(800, 4, true);
  }

  private AutoChoice(CalleeGraph graph, ModuleSymbols module) {
    this.graph = graph;
    this.module = module;
  }

  /**
   * The functions to link, with all that they use. The graph must have the needed symbols.
   *
   * @param stubbed those that stay stubs, like all that use them
   */
  static Set<String> of(CalleeGraph graph, ModuleSymbols module, List<String> stubbed) {
    return new AutoChoice(graph, module).choose(stubbed);
  }

  private Set<String> choose(List<String> stubbed) {
    Set<String> chosen =
        stateFunctions(each -> module.needed().contains(each.name()) || module.servesHandle(each));
    for (Signature each : module.signatures()) {
      if (module.needed().contains(each.name())
          && !each.builds().isEmpty()
          && fits(each.name(), Allowance.STATE)) {
        chosen.add(each.name());
      }
    }
    module.needed().stream().filter(name -> fits(name, Allowance.HELPER)).forEach(chosen::add);
    // Tests can fill other structures themselves, so their functions are worth no further file.
    Set<CalleeFile> files = files(closure(chosen));
    chosen.addAll(
        stateFunctions(each -> files.stream().anyMatch(it -> it.symbols().defines(each.name()))));
    chosen.retainAll(affordable(chosen));
    while (true) {
      Set<String> linked = closure(chosen);
      Set<String> unusable = new HashSet<>(withoutHandles(linked));
      unusable.addAll(stubbed);
      if (!chosen.removeIf(name -> !Collections.disjoint(closure(Set.of(name)), unusable))) {
        return linked;
      }
    }
  }

  /** The first functions whose files stay within the limit. */
  private Set<String> affordable(Set<String> functions) {
    Set<String> kept = new HashSet<>();
    for (String name : functions) {
      kept.add(name);
      if (files(closure(kept)).stream().mapToLong(each -> each.textBytes).sum() > MAX_TEXT_BYTES) {
        kept.remove(name);
      }
    }
    return kept;
  }

  private Set<CalleeFile> files(Collection<String> symbols) {
    return symbols.stream()
        .flatMap(name -> graph.fileOf(name).stream())
        .collect(Collectors.toSet());
  }

  /** Those of the wanted constructors and mutators that are small enough. */
  private Set<String> stateFunctions(Predicate<Signature> wanted) {
    List<Signature> constructors = fitting(module.constructors(), wanted);
    return Stream.concat(
            constructors.stream(), fitting(module.mutators(constructors), wanted).stream())
        .map(Signature::name)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private List<Signature> fitting(List<Signature> functions, Predicate<Signature> wanted) {
    List<Signature> some = LinkPlan.fewOf(functions.stream().filter(wanted).toList(), module);
    graph.add(some.stream().map(Signature::name).toList());
    return some.stream().filter(each -> fits(each.name(), Allowance.STATE)).toList();
  }

  /**
   * The functions that would look into a handle which only a stub can give. Such a handle has no
   * contents, because the module does not know its type.
   */
  private Set<String> withoutHandles(Set<String> linked) {
    Set<Integer> real = new HashSet<>();
    Set<Integer> stubbed = new HashSet<>();
    for (Signature each : module.signatures()) {
      if (linked.contains(each.name())) {
        real.addAll(each.builds());
      } else if (module.needed().contains(each.name())) {
        stubbed.addAll(each.gives());
      }
    }
    real.removeAll(stubbed);
    return module.signatures().stream()
        .filter(each -> !real.containsAll(each.handles()))
        .map(Signature::name)
        .collect(Collectors.toSet());
  }

  /** Functions that never return stay stubs, so that tests see their calls. */
  private Set<String> closure(Set<String> names) {
    return graph.closure(names, name -> graph.function(name).filter(this::ends).isEmpty());
  }

  private boolean ends(Function function) {
    return function.noReturn()
        || (!function.declaration()
            && !function.internal()
            && function.blocks().stream()
                .noneMatch(block -> block.terminator() instanceof Terminator.Return));
  }

  private boolean fits(String name, Allowance allowance) {
    Set<String> symbols = closure(Set.of(name));
    if (symbols.isEmpty() || graph.function(name).isEmpty()) {
      return false;
    }
    int instructions = 0;
    int loops = 0;
    for (String symbol : symbols) {
      Optional<Function> function = graph.function(symbol);
      if (graph.fileOf(symbol).orElseThrow().symbols().indivisible()
          || !graph.references(symbol).stream().allMatch(each -> mayUse(each, allowance))
          || (function.isPresent() && !isPlain(function.get(), allowance))) {
        return false;
      }
      instructions += function.map(CalleeGraph::size).orElse(0);
      loops += function.map(this::loops).orElse(0);
    }
    return instructions <= allowance.instructions() && loops <= allowance.loops();
  }

  /** Recursion counts as a loop. */
  private int loops(Function function) {
    boolean recursive = closure(graph.references(function.name())).contains(function.name());
    return Loops.of(FunctionGraph.of(function), FunctionGraph.ENTRY).loops().size()
        + (recursive ? 1 : 0);
  }

  private boolean mayUse(String symbol, Allowance allowance) {
    Optional<Function> function = graph.function(symbol);
    if (function.isEmpty()) {
      // Tests cannot set a variable that the module does not name.
      return graph.global(symbol).filter(Global::constant).isPresent()
          || module.needed().contains(symbol)
          || module.defined().contains(symbol)
          || (allowance.buildsState() && holdsFunctions(symbol));
    }
    return graph.defines(symbol)
        || module.defined().contains(symbol)
        || ends(function.get())
        || symbol.startsWith("llvm.")
        || isPure(symbol);
  }

  /** Whether a function of the C library neither reads input nor writes output. */
  static boolean isPure(String library) {
    return switch (LibraryModels.treatment(library)) {
      case MODELLED, BUILT_IN -> true;
      case MODELLED_FOR_INPUT, OUTPUT_IGNORED, STUB -> false;
    };
  }

  private boolean holdsFunctions(String variable) {
    return graph.references(variable).stream().anyMatch(each -> graph.function(each).isPresent());
  }

  private static boolean isPlain(Function function, Allowance allowance) {
    return !function.variadic()
        && function.blocks().stream()
            .allMatch(
                block ->
                    !(block.terminator() instanceof Terminator.Unsupported)
                        && block.instructions().stream()
                            .allMatch(each -> isPlain(each, allowance)));
  }

  private static boolean isPlain(Instruction instruction, Allowance allowance) {
    return switch (instruction) {
      case Instruction.Unsupported _ -> false;
      case Instruction.Load load -> !load.isVolatile();
      case Instruction.Store store -> !store.isVolatile();
      case Instruction.Convert convert ->
          convert.conversion() != Instruction.Conversion.INT_TO_POINTER;
      case Instruction.Call call ->
          allowance.buildsState() || call.callee() instanceof Value.FunctionAddress;
      default -> true;
    };
  }
}
