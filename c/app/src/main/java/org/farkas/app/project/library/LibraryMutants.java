package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.base.Budget;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.frontend.clang.MeasuredSource;
import org.farkas.frontend.clang.mutants.Change;
import org.farkas.library.engine.LibraryObject;
import org.farkas.library.engine.LibrarySearch;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/** The mutants of a library, numbered across its files, and what its new tests do to them. */
@NullMarked
final class LibraryMutants {
  private static final long LEAST_COMPILE_MILLIS = 5_000;

  /** A function is weakly tested if this many of its mutants survive, and a quarter of them. */
  private static final int MANY_SURVIVORS = 3;

  /** For each second of the library search, direct tests can deal with about so many mutants. */
  private static final int RETURNED_PER_SECOND = 40;

  /** For each mutant, its function. */
  private final List<String> owners = new ArrayList<>();

  private final BitSet wanted = new BitSet();
  private final BitSet killed = new BitSet();
  private final BitSet survivors = new BitSet();
  private final long searchMillis;

  private LibraryMutants(long searchMillis) {
    this.searchMillis = searchMillis;
  }

  /**
   * Adds the mutants of some functions to the library's search. A file whose mutants do not compile
   * in time has none.
   */
  static LibraryMutants build(OpenLibrary library, Predicate<String> functions, long searchMillis)
      throws IOException {
    LibraryMutants mutants = new LibraryMutants(searchMillis);
    LibraryContext context = library.context;
    List<Integer> starts = new ArrayList<>(List.of(0));
    for (LibraryFile each : library.files) {
      UnaryOperator<String> names =
          each.compiled().marked().map(LibraryObject.Marked::qualifiedNames).orElse(it -> it);
      for (Change change : each.measured().map(MeasuredSource::mutants).orElse(List.of())) {
        mutants.owners.add(names.apply(change.mutant().function()));
      }
      starts.add(mutants.owners.size());
    }
    // A compilation that is stopped gains nothing.
    long allowed = Math.max(LEAST_COMPILE_MILLIS, searchMillis / 3);
    long expected =
        library.files.stream().mapToLong(it -> it.compiled().millis()).sum()
            / context.options().cores();
    if (library.language == Language.CPP
        && !context.options().deterministic()
        && 2 * expected > allowed) {
      return mutants;
    }
    Budget time = context.options().deterministic() ? context.whole() : context.time(allowed);
    List<Path> objects =
        context.map(
            IntStream.range(0, library.files.size()).boxed().toList(),
            i ->
                mutants
                    .compile(library, i, starts.get(i), starts.get(i + 1), functions, time)
                    .orElse(library.files.get(i).compiled().object()));
    if (!mutants.wanted.isEmpty()) {
      library.program().addMutants(objects);
    }
    return mutants;
  }

  private Optional<Path> compile(
      OpenLibrary library, int file, int first, int end, Predicate<String> functions, Budget time)
      throws IOException {
    int[] own = IntStream.range(first, end).filter(i -> functions.test(owners.get(i))).toArray();
    Optional<Path> object;
    try {
      object =
          own.length == 0
              ? Optional.empty()
              : LibraryObject.mutated(
                  library.files.get(file).measured().orElseThrow(),
                  first,
                  time,
                  library.context.newFolder());
    } catch (DiagnosticException e) {
      DebugLog.log("a file gets no mutants: %s", e.diagnostic().message());
      return Optional.empty();
    }
    synchronized (wanted) {
      object.ifPresent(_ -> IntStream.of(own).forEach(wanted::set));
    }
    return object;
  }

  /** The mutants that no search has met. */
  BitSet unreached() {
    BitSet left = (BitSet) wanted.clone();
    left.andNot(killed);
    left.andNot(survivors);
    return left;
  }

  void take(LibrarySearch.Result found) {
    BitSet fresh = unreached();
    fresh.and(found.killed());
    killed.or(fresh);
    survivors.or(found.survivors());
    DebugLog.log(
        "library tests kill %d of %d mutants; %d others are reached",
        killed.cardinality(), wanted.cardinality(), survivors.cardinality());
  }

  /** The functions with the greatest shares of survivors, as many as direct tests have time for. */
  List<String> weaklyTested() {
    Map<String, Long> alive = byFunction(survivors);
    Map<String, Long> dead = byFunction(killed);
    List<String> weak = new ArrayList<>();
    long room = RETURNED_PER_SECOND * searchMillis / 1_000;
    for (Map.Entry<String, Long> each :
        alive.entrySet().stream()
            .sorted(
                Comparator.comparingDouble(
                    it -> dead.getOrDefault(it.getKey(), 0L) / (double) it.getValue()))
            .toList()) {
      long count = each.getValue() + dead.getOrDefault(each.getKey(), 0L);
      if (each.getValue() >= MANY_SURVIVORS && 4 * each.getValue() >= count && count <= room) {
        room -= count;
        weak.add(each.getKey());
      }
    }
    DebugLog.log("%d functions have many surviving mutants", weak.size());
    return weak;
  }

  private Map<String, Long> byFunction(BitSet some) {
    return some.stream()
        .mapToObj(owners::get)
        .collect(Collectors.groupingBy(it -> it, TreeMap::new, Collectors.counting()));
  }
}
