package org.farkas.app.project.callees;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.exec.library.LibraryModels;
import org.farkas.exec.library.MathRanges;
import org.farkas.frontend.clang.bitcode.BitcodeSymbols;
import org.farkas.frontend.clang.link.PartialFile;
import org.farkas.frontend.scan.ModuleSymbols;
import org.farkas.frontend.scan.ModuleSymbols.Signature;
import org.jspecify.annotations.NullMarked;

/** The files that a module is linked with, and which of their functions run for real. */
@NullMarked
public final class LinkPlan {
  /** A project with stubs is searched for nothing else, and these always run for real. */
  private static final Predicate<String> MATHEMATICAL = MathRanges.functions()::contains;

  /** Of the constructors that the module does not call; the same for mutators. */
  private static final int MAX_UNCALLED = 16;

  private final CalleeGraph graph;
  private final Set<String> linked;

  /**
   * A file of the plan.
   *
   * @param partial empty if all its functions are linked
   * @param weak for a partial file, the symbols that a suite need not or must not take from it
   */
  public record Part(ModuleSource source, Optional<PartialFile> partial, List<String> weak) {}

  private LinkPlan(CalleeGraph graph, Set<String> linked) {
    this.graph = graph;
    this.linked = linked;
  }

  /**
   * Chooses what to link.
   *
   * @param ownFiles the module's file, and those that the user links with it
   * @param setups functions that tests call first
   * @param stubbed functions that {@link Callees#AUTO} must not link
   */
  public static LinkPlan of(
      ProjectCode code,
      Set<Path> ownFiles,
      ModuleSymbols module,
      Callees callees,
      Set<String> setups,
      List<String> stubbed) {
    CalleeGraph.Limits limits =
        callees == Callees.REAL ? CalleeGraph.Limits.FAR : CalleeGraph.Limits.NEAR;
    CalleeGraph graph = new CalleeGraph(code, ownFiles, module.defined(), limits);
    Set<String> linked = mathematical(graph, module);
    if (callees.links()) {
      List<String> first = module.declared().stream().filter(setups::contains).toList();
      graph.add(first);
      graph.add(module.needed());
      linked.addAll(
          callees == Callees.AUTO
              ? AutoChoice.of(graph, module, stubbed)
              : all(graph, module, !setups.isEmpty()));
      linked.addAll(graph.closure(setups, _ -> true));
    }
    return new LinkPlan(graph, linked);
  }

  /**
   * Links some callees for real, and the constructors of the handles that they take.
   *
   * @param wanted the most important first, because only a few files are linked
   */
  public static LinkPlan ofSome(
      ProjectCode code, Set<Path> ownFiles, ModuleSymbols module, List<String> wanted) {
    CalleeGraph graph = new CalleeGraph(code, ownFiles, module.defined(), CalleeGraph.Limits.CHECK);
    Set<String> linked = mathematical(graph, module);
    List<String> roots = new ArrayList<>(wanted);
    stateFunctions(module).filter(module::servesHandle).forEach(each -> roots.add(each.name()));
    roots.forEach(name -> graph.add(List.of(name)));
    linked.addAll(graph.closure(roots, _ -> true));
    return new LinkPlan(graph, linked);
  }

  /** The library's ranges do not hold for a project's own mathematical functions. */
  private static Set<String> mathematical(CalleeGraph graph, ModuleSymbols module) {
    List<String> mathematical = module.needed().stream().filter(MATHEMATICAL).toList();
    graph.add(mathematical);
    Set<String> linked = new LinkedHashSet<>();
    for (String name : graph.closure(mathematical, _ -> true)) {
      graph
          .fileOf(name)
          .filter(_ -> MATHEMATICAL.test(name))
          .ifPresent(each -> linked.addAll(each.symbols().functions()));
    }
    return linked;
  }

  private static Set<String> all(CalleeGraph graph, ModuleSymbols module, boolean hasSetup) {
    List<String> roots = new ArrayList<>(module.needed());
    graph.addFromAnyFile(roots.stream().filter(MATHEMATICAL.negate()).toList());
    stateFunctions(module).forEach(each -> roots.add(each.name()));
    if (hasSetup) { // any function may then change the variables of a linked file
      module.declared().stream()
          .filter(name -> graph.files().stream().anyMatch(file -> file.symbols().defines(name)))
          .forEach(roots::add);
    }
    graph.add(roots);
    return graph.closure(roots, _ -> true);
  }

  /** A few of the constructors, and of their mutators. */
  private static Stream<Signature> stateFunctions(ModuleSymbols module) {
    List<Signature> constructors = fewOf(module.constructors(), module);
    return Stream.concat(
        constructors.stream(), fewOf(module.mutators(constructors), module).stream());
  }

  /** Those that the module calls, and the first of the others. */
  static List<Signature> fewOf(List<Signature> functions, ModuleSymbols module) {
    Map<Boolean, List<Signature>> byUse =
        functions.stream()
            .collect(Collectors.partitioningBy(each -> module.needed().contains(each.name())));
    return Stream.concat(
            byUse.getOrDefault(true, List.of()).stream(),
            byUse.getOrDefault(false, List.of()).stream().limit(MAX_UNCALLED))
        .toList();
  }

  /** The files in the order in which they were found. */
  public List<Part> parts() {
    Set<String> used =
        linked.stream()
            .flatMap(name -> graph.references(name).stream())
            .collect(Collectors.toSet());
    return graph.files().stream()
        .filter(file -> linked.stream().anyMatch(file.symbols()::defines))
        .map(file -> part(file, used))
        .toList();
  }

  private Part part(CalleeFile file, Set<String> used) {
    BitcodeSymbols symbols = file.symbols();
    if (symbols.indivisible() || linked.containsAll(symbols.functions())) {
      return new Part(file.source, Optional.empty(), List.of());
    }
    // Not only those of its symbols: a weak definition may be linked too.
    Set<String> functions =
        linked.stream()
            .filter(name -> graph.fileOf(name).filter(file::equals).isPresent())
            .filter(name -> graph.function(name).filter(each -> !each.internal()).isPresent())
            .collect(Collectors.toCollection(TreeSet::new));
    symbols.functions().stream().filter(linked::contains).forEach(functions::add);
    Stream<String> unused =
        symbols.needed().stream()
            .filter(name -> !used.contains(name))
            .filter(name -> LibraryModels.treatment(name) == LibraryModels.Treatment.STUB);
    Stream<String> stubbed = symbols.functions().stream().filter(name -> !linked.contains(name));
    return new Part(
        file.source,
        Optional.of(new PartialFile(functions)),
        Stream.concat(stubbed, unused).toList());
  }

  /** The symbols that stay stubs because too much is linked already. */
  public NavigableSet<String> beyondLimits() {
    return graph.beyondLimits();
  }
}
