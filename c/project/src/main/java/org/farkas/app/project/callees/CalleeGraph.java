package org.farkas.app.project.callees;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.base.Reachable;
import org.farkas.exec.library.LibraryModels;
import org.farkas.exec.library.MathRanges;
import org.farkas.ir.Function;
import org.farkas.ir.Global;
import org.farkas.ir.Operands;
import org.farkas.ir.Value;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * The functions and variables that one module reaches in the project's other files. It grows
 * breadth first up to limits that are counts, so the same sources always give the same graph.
 */
@NullMarked
public final class CalleeGraph {
  private final ProjectCode code;
  private final Set<Path> ownFiles;
  private final Limits limits;

  /** What the module and the files of the graph define. */
  private final Set<String> taken;

  private final SequencedSet<CalleeFile> files = new LinkedHashSet<>();
  private final Map<String, CalleeFile> definers = new HashMap<>();
  private final Map<String, Function> declarations = new HashMap<>();
  private final Map<String, Set<String>> references = new HashMap<>();
  private final Set<String> sought = new HashSet<>();
  private final NavigableSet<String> beyondLimits = new TreeSet<>();
  private long instructions;

  /**
   * How far a graph grows. They are checked after each file.
   *
   * @param textBytes see {@link CalleeFile#textBytes}
   */
  record Limits(int files, long instructions, long textBytes) {
    /** For summaries and {@code --callees auto}. */
    static final Limits NEAR = new Limits(16, 20_000, 10_000_000);

    /** For {@code --callees real}. */
    static final Limits FAR = new Limits(32, 100_000, 4_000_000);

    /** For checking a finding, which a run with stubs has to wait for. */
    static final Limits CHECK = new Limits(6, 20_000, 1_500_000);
  }

  /**
   * An empty graph.
   *
   * @param ownFiles the module's file, and those that the user links with it
   * @param defined the module's own external symbols
   */
  CalleeGraph(ProjectCode code, Set<Path> ownFiles, Set<String> defined, Limits limits) {
    this.code = code;
    this.ownFiles = ownFiles;
    this.limits = limits;
    this.taken = new HashSet<>(defined);
    this.sought.addAll(defined);
  }

  /** Adds symbols and all that they use. */
  void add(Collection<String> symbols) {
    add(symbols, name -> code.index().candidates(name));
  }

  /** Looks for the symbols that are still missing in all files, because a macro may name them. */
  void addFromAnyFile(Collection<String> symbols) {
    List<String> missing = symbols.stream().filter(name -> !definers.containsKey(name)).toList();
    List<ModuleSource> all =
        code.files().stream().filter(each -> Language.of(each.file()) == Language.C).toList();
    if (!missing.isEmpty() && all.size() <= limits.files()) {
      code.compile(all);
      missing.forEach(sought::remove);
      add(missing, name -> missing.contains(name) ? all : code.index().candidates(name));
    }
  }

  private void add(
      Collection<String> symbols,
      java.util.function.Function<String, List<ModuleSource>> candidates) {
    List<String> wave = symbols.stream().filter(sought::add).toList();
    while (!wave.isEmpty()) {
      code.compile(
          wave.stream()
              .flatMap(name -> others(candidates.apply(name)).limit(1))
              .distinct()
              .limit(isFull() ? 0 : limits.files())
              .toList());
      Map<CalleeFile, List<String>> found = new LinkedHashMap<>();
      for (String name : wave) {
        definer(name, others(candidates.apply(name)).toList())
            .ifPresent(file -> found.computeIfAbsent(file, _ -> new ArrayList<>()).add(name));
      }
      List<String> next = new ArrayList<>();
      found.forEach((file, names) -> read(file, names, next));
      wave = next.stream().filter(CalleeGraph::mayBeOwn).filter(sought::add).toList();
    }
  }

  private Stream<ModuleSource> others(List<ModuleSource> sources) {
    return sources.stream().filter(each -> !ownFiles.contains(each.file()));
  }

  /** A project's replacement for a function of the C library counts only for {@code math.h}. */
  private static boolean mayBeOwn(String name) {
    return LibraryModels.treatment(name) == LibraryModels.Treatment.STUB
        || MathRanges.functions().contains(name);
  }

  private boolean isFull() {
    return files.size() >= limits.files()
        || instructions > limits.instructions()
        || files.stream().mapToLong(each -> each.textBytes).sum() > limits.textBytes();
  }

  private Optional<CalleeFile> definer(String name, List<ModuleSource> candidates) {
    Optional<CalleeFile> known =
        files.stream().filter(each -> each.symbols().defines(name)).findFirst();
    if (known.isPresent() || candidates.isEmpty()) {
      return known;
    }
    if (isFull()) {
      beyondLimits.add(name);
      return Optional.empty();
    }
    // A file that defines something a second time belongs to another program.
    Optional<CalleeFile> found =
        candidates.stream()
            .flatMap(each -> code.compiled(each).stream())
            .filter(each -> each.symbols().defines(name))
            .filter(each -> Collections.disjoint(each.symbols().functions(), taken))
            .filter(each -> Collections.disjoint(each.symbols().variables(), taken))
            .findFirst();
    found.ifPresent(
        file -> {
          files.add(file);
          taken.addAll(file.symbols().functions());
          taken.addAll(file.symbols().variables());
        });
    return found;
  }

  /** Reads definitions, and collects the symbols that they need from other files. */
  private void read(CalleeFile file, List<String> names, List<String> needed) {
    if (instructions > limits.instructions()) {
      names.stream().filter(name -> !definers.containsKey(name)).forEach(beyondLimits::add);
      return;
    }
    Deque<String> pending = new ArrayDeque<>(names);
    if (file.symbols().indivisible()) {
      pending.addAll(file.symbols().functions());
      needed.addAll(file.symbols().needed());
    }
    file.read(pending);
    while (!pending.isEmpty()) {
      String name = pending.remove();
      Optional<Function> function = file.function(name);
      Optional<Global.Initialiser> data = file.global(name).flatMap(Global::initialiser);
      if (function.filter(each -> !each.declaration()).isEmpty() && data.isEmpty()) {
        function.ifPresent(each -> declarations.putIfAbsent(name, each));
        needed.add(name);
      } else if (!isReplaced(file, name) && definers.putIfAbsent(name, file) == null) {
        Stream<Value> values =
            function.isPresent()
                ? function.get().blocks().stream().flatMap(Operands::of)
                : data.get().relocations().stream().map(Global.Relocation::target);
        Set<String> used =
            values
                .flatMap(Operands::symbolsIn)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        references.put(name, used);
        pending.addAll(used);
        instructions += function.map(CalleeGraph::size).orElse(0);
      }
    }
  }

  /** Whether a definition is weak, and another file has the one that counts. */
  private boolean isReplaced(CalleeFile file, String name) {
    return taken.contains(name) && !file.symbols().defines(name);
  }

  static int size(Function function) {
    return function.blocks().stream().mapToInt(block -> block.instructions().size() + 1).sum();
  }

  /** Whether the graph has the definition of a function or variable. */
  public boolean defines(String name) {
    return definers.containsKey(name);
  }

  /** A function's definition, or else its declaration if the graph uses it. */
  public Optional<Function> function(String name) {
    return fileOf(name)
        .flatMap(file -> file.function(name))
        .or(() -> Optional.ofNullable(declarations.get(name)));
  }

  /** A variable's definition. */
  public Optional<Global> global(String name) {
    return fileOf(name).flatMap(file -> file.global(name));
  }

  Optional<CalleeFile> fileOf(String name) {
    return Optional.ofNullable(definers.get(name));
  }

  /** The symbols that a definition names. */
  Set<String> references(String name) {
    return references.getOrDefault(name, Set.of());
  }

  /** These symbols and all that they use, as far as the graph defines them and they are wanted. */
  Set<String> closure(Collection<String> symbols, Predicate<String> wanted) {
    Predicate<String> kept = name -> defines(name) && wanted.test(name);
    return Reachable.fromAll(
        symbols.stream().filter(kept).toList(), name -> references(name).stream().filter(kept));
  }

  SequencedSet<CalleeFile> files() {
    return files;
  }

  /** The symbols that the project seems to define, but that the limits have left out. */
  NavigableSet<String> beyondLimits() {
    return beyondLimits;
  }
}
