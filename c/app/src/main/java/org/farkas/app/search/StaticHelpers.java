package org.farkas.app.search;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.Reachable;
import org.farkas.base.WeakIdentityCache;
import org.farkas.cfg.CallGraph;
import org.farkas.frontend.clang.Program;
import org.farkas.harness.FileHarness;
import org.farkas.harness.script.Thunk;
import org.farkas.source.CallSequence;
import org.farkas.source.CppFunction;
import org.farkas.source.FunctionInfo;
import org.farkas.source.language.Language.Trait;
import org.jspecify.annotations.NullMarked;

/**
 * The static functions of a file that run only inside calls of its other functions, the entry
 * points. A target of such a helper is infeasible if it is so for each entry point that calls it.
 */
@NullMarked
public final class StaticHelpers {
  /** Attributes by which a static function runs without a call or an address in the text. */
  private static final Pattern HIDDEN_ENTRY =
      Pattern.compile(
          "__attribute__\\s*\\(\\([^;{]*(constructor|destructor|alias|ifunc|interrupt|section)|#pragma"
              + " weak");

  private final Map<String, SortedSet<String>> callers = new HashMap<>();
  private final Map<String, Set<String>> helpers = new HashMap<>();
  private final Set<String> searchedThroughCallers = new HashSet<>();
  private final boolean allCallersKnown;

  /** The helpers of a C file that no function whose address is taken can reach. */
  private final Set<String> neverCalledBack = new HashSet<>();

  /** By C++ template, its instances, if their entries call all that the file makes. */
  private final Map<String, Set<String>> instances = new HashMap<>();

  private static final WeakIdentityCache<Program, StaticHelpers> KNOWN =
      new WeakIdentityCache<>(StaticHelpers::new);

  public static StaticHelpers of(Program program) {
    return KNOWN.get(program);
  }

  private StaticHelpers(Program program) {
    CallGraph calls = CallGraph.of(program.module());
    Path file = program.originalFile().normalize();
    List<FunctionInfo> defined =
        program.source().functions().stream().filter(FunctionInfo::defined).toList();
    if (program.source().language().has(Trait.GENERATED_ENTRIES)) {
      addCpp(program, calls, defined);
      this.allCallersKnown = false; // objects and templates have users in other files
      return;
    }
    // A function of a header has callers in other files too.
    Set<String> candidates =
        defined.stream()
            .filter(
                each ->
                    each.fileLocal()
                        && !each.addressTaken()
                        && !calls.addressTaken().contains(each.name()))
            .filter(each -> Path.of(each.where().file()).normalize().equals(file))
            .map(FunctionInfo::name)
            .collect(Collectors.toCollection(HashSet::new));
    // One that nothing else calls is an entry point itself.
    Set<String> called = new HashSet<>();
    defined.forEach(
        each ->
            calls.directCallees(each.name()).stream()
                .filter(callee -> !callee.equals(each.name()))
                .forEach(called::add));
    candidates.retainAll(called);
    Set<String> followed = new HashSet<>(candidates);
    defined.stream()
        .filter(each -> each.type().variadic() && called.contains(each.name()))
        .forEach(each -> followed.add(each.name()));
    for (FunctionInfo entry : defined) {
      if (!candidates.contains(entry.name())) {
        helpers.put(entry.name(), reached(entry.name(), followed, calls));
        reached(entry.name(), candidates, calls)
            .forEach(
                helper -> callers.computeIfAbsent(helper, _ -> new TreeSet<>()).add(entry.name()));
      }
    }
    helpers.values().forEach(searchedThroughCallers::addAll);
    Function<String, Stream<? extends String>> callees = it -> calls.directCallees(it).stream();
    neverCalledBack.addAll(callers.keySet());
    neverCalledBack.removeAll(Reachable.fromAll(List.copyOf(calls.addressTaken()), callees));
    this.allCallersKnown = !HIDDEN_ENTRY.matcher(CallSequence.removed(text(program))).find();
  }

  /** In C++ the helpers are the functions that are local to the file, or that tests cannot call. */
  private void addCpp(Program program, CallGraph calls, List<FunctionInfo> defined) {
    Set<String> candidates =
        defined.stream()
            .filter(each -> each.template().isEmpty() && (each.fileLocal() || !each.callable()))
            .map(FunctionInfo::name)
            .collect(Collectors.toSet());
    CppCallees callees = new CppCallees(program, calls);
    Map<String, Set<String>> likely = new HashMap<>();
    defined.stream()
        .filter(FunctionInfo::callable)
        .forEach(each -> likely.put(each.name(), callees.likely(each.name())));
    Set<String> placed = likely.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
    for (FunctionInfo entry : defined) {
      if (entry.callable()) {
        Set<String> reached = callees.of(entry.name());
        reached.retainAll(candidates);
        reached.remove(entry.name());
        searchedThroughCallers.addAll(reached);
        reached.forEach(it -> callers.computeIfAbsent(it, _ -> new TreeSet<>()).add(entry.name()));
        // A helper is searched only through its likely callers, if it has any.
        Set<String> own = likely.getOrDefault(entry.name(), Set.of());
        reached.removeIf(it -> placed.contains(it) && !own.contains(it));
        helpers.put(entry.name(), reached);
      } else {
        // An instance that tests cannot call may still have proofs for any state.
        entry.template().ifPresent(it -> helpers.put(entry.name(), Set.of(it)));
      }
    }
    defined.stream()
        .filter(each -> each.template().isPresent())
        .collect(Collectors.groupingBy(each -> each.template().orElseThrow()))
        .forEach(
            (template, all) -> {
              if (all.stream().allMatch(each -> standsForInstance(each, calls))) {
                instances.put(
                    template, all.stream().map(FunctionInfo::name).collect(Collectors.toSet()));
              }
            });
  }

  /** Deduction could make an entry call another instance of a function template. */
  private static boolean standsForInstance(FunctionInfo function, CallGraph calls) {
    CppFunction cpp = function.cpp().orElseThrow();
    return cpp.instance().orElseThrow().all()
        && (cpp.symbol().isEmpty()
            || !function.callable()
            || calls.addressTaken().contains(cpp.symbol()) // a virtual method
            || calls
                .directCallees(Thunk.symbol(FileHarness.unitThunk(function.name())))
                .contains(cpp.symbol()));
  }

  private static Set<String> reached(String entry, Set<String> candidates, CallGraph calls) {
    Function<String, Stream<? extends String>> next =
        name -> calls.directCallees(name).stream().filter(candidates::contains);
    return Reachable.fromAll(next.apply(entry).toList(), next);
  }

  private static String text(Program program) {
    try {
      return Files.readString(program.instrumentedFile(), StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public boolean isHelper(String function) {
    return callers.containsKey(function);
  }

  /**
   * Whether a function's targets are searched through its callers first. That also holds for a
   * variadic function, because only a caller shows which arguments it takes. It stays an entry
   * point, so the proofs of its callers say nothing about it.
   */
  public boolean isSearchedThroughCallers(String function) {
    return searchedThroughCallers.contains(function);
  }

  /** Whether code without source may run a function, by its name or through a pointer. */
  public boolean mayBeCalledBack(String function) {
    return !neverCalledBack.contains(function);
  }

  /** The functions whose targets are searched through an entry point. */
  public Set<String> calledBy(String function) {
    return helpers.getOrDefault(function, Set.of());
  }

  /** The entry points that call a helper; empty for other functions. */
  public SortedSet<String> callers(String function) {
    return callers.getOrDefault(function, new TreeSet<>());
  }

  /** The instances of a template; none unless their proofs are about all that the file makes. */
  public Set<String> instances(String template) {
    return instances.getOrDefault(template, Set.of());
  }

  /** Whether proofs for these entry points cover every run of a helper in this file. */
  public boolean areAllCallers(String helper, Set<String> entryPoints) {
    if (instances.containsKey(helper)) {
      return entryPoints.containsAll(instances(helper));
    }
    return allCallersKnown && isHelper(helper) && entryPoints.containsAll(callers(helper));
  }
}
