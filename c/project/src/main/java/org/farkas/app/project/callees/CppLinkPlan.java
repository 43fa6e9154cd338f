package org.farkas.app.project.callees;

import java.lang.foreign.Linker;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.frontend.clang.bitcode.BitcodeReach;
import org.farkas.frontend.clang.bitcode.BitcodeSymbols;
import org.jspecify.annotations.NullMarked;

/**
 * The files that a C++ module is linked with. They are linked whole, because a real method needs
 * the real constructor of its class.
 */
@NullMarked
public final class CppLinkPlan {
  /** Each file is compiled six times. */
  private static final int MAX_FILES = 16;

  private static final int MAX_FILES_OF_AUTO = 6;

  private static final Pattern RUNTIME =
      Pattern.compile(
          "_Z(T[VIST])?N?K?(S[tabsiod]|9__gnu_cxx|10__cxxabiv1).*|_Z(n[wa]|d[la]|TIP?K?[a-z]$).*|__.*|_Unwind.*");

  /** The parts of the C++ library that do I/O, or depend on the environment. */
  private static final Pattern ENVIRONMENT =
      Pattern.compile("_ZNK?S[iod].*|.*(stream|filebuf|filesystem|thread|chrono|random_device).*");

  private final ProjectCode code;
  private final Set<Path> ownFiles;
  private final boolean auto;
  private final List<String> stubbed;
  private final Set<String> own = new HashSet<>();
  private final SortedSet<String> beyondLimits = new TreeSet<>();

  /** The files, each with those of its symbols that are used. */
  private SequencedMap<CalleeFile, Set<String>> chosen = new LinkedHashMap<>();

  /**
   * Chooses the files.
   *
   * @param ownFiles the module's file, and those that the user links with it
   * @param module the symbols of these
   * @param stubbed functions whose files {@link Callees#AUTO} must not link
   */
  public CppLinkPlan(
      ProjectCode code,
      Set<Path> ownFiles,
      List<BitcodeSymbols> module,
      Callees callees,
      List<String> stubbed) {
    this.code = code;
    this.ownFiles = ownFiles;
    this.auto = callees == Callees.AUTO;
    this.stubbed = stubbed;
    module.forEach(each -> own.addAll(definitions(each)));
    List<String> needed =
        module.stream().flatMap(each -> each.needed().stream()).filter(this::isSought).toList();
    if (auto) {
      byFile(needed).values().forEach(this::addIfPure);
    } else {
      add(needed);
      while (chosen
          .keySet()
          .removeAll(chosen.keySet().stream().filter(this::cannotStart).toList())) {}
    }
  }

  private static Set<String> definitions(BitcodeSymbols symbols) {
    Set<String> all = new HashSet<>(symbols.functions());
    all.addAll(symbols.variables());
    return all;
  }

  private boolean isSought(String symbol) {
    return !own.contains(symbol) && !isOfLibrary(symbol);
  }

  static boolean isOfLibrary(String symbol) {
    return RUNTIME.matcher(symbol).matches()
        || Linker.nativeLinker().defaultLookup().find(symbol).isPresent();
  }

  private boolean isLinked(String symbol) {
    return chosen.keySet().stream().anyMatch(each -> each.symbols().defines(symbol));
  }

  /** An initialiser that calls an undefined function would end every run before it begins. */
  private boolean cannotStart(CalleeFile file) {
    return file.reach(Set.of()).needed().stream().anyMatch(it -> isSought(it) && !isLinked(it));
  }

  private void addIfPure(List<String> symbols) {
    SequencedMap<CalleeFile, Set<String>> before = new LinkedHashMap<>(chosen);
    if (!add(symbols)) {
      chosen = before;
    }
  }

  /**
   * Adds the files of some symbols and of all that those use, breadth first. With {@link
   * Callees#AUTO}, it stops and returns false at code that must stay a stub.
   */
  private boolean add(List<String> symbols) {
    List<String> wave = symbols;
    while (!wave.isEmpty()) {
      Map<CalleeFile, List<String>> found = byFile(wave);
      if (auto && found.values().stream().mapToInt(List::size).sum() < wave.size()) {
        return false;
      }
      Set<String> next = new TreeSet<>();
      for (Map.Entry<CalleeFile, List<String>> each : found.entrySet()) {
        CalleeFile file = each.getKey();
        Set<String> used = new HashSet<>(chosen.getOrDefault(file, Set.of()));
        if (!chosen.containsKey(file) && (isFull() || !fits(file))) {
          if (auto) {
            return false;
          }
          beyondLimits.addAll(isFull() ? each.getValue() : List.of());
        } else if (used.addAll(each.getValue())) {
          chosen.put(file, used);
          BitcodeReach reach = file.reach(used);
          if (auto && (!isPure(reach) || stubbed.stream().anyMatch(file.symbols()::defines))) {
            return false;
          }
          reach.needed().stream().filter(this::isSought).forEach(next::add);
        }
      }
      wave = List.copyOf(next);
    }
    return true;
  }

  private boolean isFull() {
    return chosen.size() >= (auto ? MAX_FILES_OF_AUTO : MAX_FILES);
  }

  private boolean isPure(BitcodeReach reach) {
    return !reach.accessesVolatile()
        && reach.needed().stream()
            .filter(it -> !isSought(it) && !own.contains(it))
            .allMatch(CppLinkPlan::isPure);
  }

  static boolean isPure(String library) {
    return RUNTIME.matcher(library).matches()
        ? !ENVIRONMENT.matcher(library).matches()
        : AutoChoice.isPure(library);
  }

  /** A file that defines something a second time belongs to another program. */
  private boolean fits(CalleeFile file) {
    return definitions(file.symbols()).stream().noneMatch(it -> own.contains(it) || isLinked(it));
  }

  /** Those of some symbols that the project defines, by their files. */
  private Map<CalleeFile, List<String>> byFile(List<String> symbols) {
    code.compile(
        symbols.stream()
            .filter(name -> !isLinked(name))
            .flatMap(name -> candidates(name).limit(1))
            .distinct()
            .limit(isFull() ? 0 : MAX_FILES)
            .toList());
    Map<CalleeFile, List<String>> found = new LinkedHashMap<>();
    for (String name : symbols) {
      Optional<CalleeFile> known =
          Stream.concat(chosen.keySet().stream(), found.keySet().stream())
              .filter(each -> each.symbols().defines(name))
              .findFirst();
      if (known.isEmpty() && isFull()) {
        candidates(name).findFirst().ifPresent(_ -> beyondLimits.add(name));
      } else {
        known
            .or(
                () ->
                    candidates(name)
                        .flatMap(each -> code.compiled(each).stream())
                        .filter(each -> each.symbols().defines(name) && fits(each))
                        .findFirst())
            .ifPresent(file -> found.computeIfAbsent(file, _ -> new ArrayList<>()).add(name));
      }
    }
    return found;
  }

  private Stream<ModuleSource> candidates(String symbol) {
    return code.index().candidatesForCpp(symbol).filter(each -> !ownFiles.contains(each.file()));
  }

  /** The files in the order in which they were found. */
  public List<LinkPlan.Part> parts() {
    return chosen.keySet().stream()
        .map(file -> new LinkPlan.Part(file.source, Optional.empty(), List.of()))
        .toList();
  }

  /** The symbols that stay stubs because too many files are linked already. */
  public SortedSet<String> beyondLimits() {
    return beyondLimits;
  }
}
