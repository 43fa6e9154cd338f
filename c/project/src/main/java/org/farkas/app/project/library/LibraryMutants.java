package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.app.project.library.OpenLibrary.Mutable;
import org.farkas.app.project.module.LibraryKills;
import org.farkas.base.Budget;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.base.FrontEndPass;
import org.farkas.job.project.ProjectOptions;
import org.farkas.library.engine.LibraryObject;
import org.farkas.library.engine.LibrarySearch;
import org.farkas.model.Mutant;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/** The mutants of a library, numbered across its files, and what its new tests do to them. */
@NullMarked
final class LibraryMutants {
  private static final long LEAST_COMPILE_MILLIS = 5_000;

  /** Headers are worth a second compilation if they add this share to the mutants of the files. */
  private static final double LEAST_HEADER_SHARE = 0.1;

  /** A function is weakly tested if this many of its mutants survive, and a quarter of them. */
  private static final int MANY_SURVIVORS = 3;

  /** For each second of the library search, direct tests can deal with about so many mutants. */
  private static final int RETURNED_PER_SECOND = 40;

  /** For each mutant, its function. */
  private final List<String> owners = new ArrayList<>();

  /** For each mutant, its {@link LibraryKills#key}. */
  private final List<Mutant> keys = new ArrayList<>();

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
    long allowed = Math.max(LEAST_COMPILE_MILLIS, searchMillis / 3);
    List<Mutable> parts = affordable(library, allowed);
    List<Integer> starts = new ArrayList<>(List.of(0));
    for (Mutable each : parts) {
      UnaryOperator<String> names =
          each.compiled().marked().map(LibraryObject.Marked::qualifiedNames).orElse(it -> it);
      each.source()
          .mutants()
          .forEach(it -> mutants.owners.add(names.apply(it.mutant().function())));
      each.source()
          .mutants()
          .forEach(it -> mutants.keys.add(LibraryKills.key(it.mutant(), context.layout())));
      starts.add(mutants.owners.size());
    }
    Budget time = context.options().deterministic() ? context.whole() : context.time(allowed);
    List<Optional<Path>> compiled =
        context.map(
            IntStream.range(0, parts.size()).boxed().toList(),
            i ->
                mutants.compile(parts.get(i), starts.get(i), functions, time, context.newFolder()));
    SequencedMap<Path, Path> objects = new LinkedHashMap<>();
    for (int i = 0; i < parts.size(); i++) {
      Path plain = parts.get(i).compiled().object();
      compiled.get(i).ifPresent(it -> objects.put(plain, it));
    }
    if (!objects.isEmpty()) {
      library.program().addMutants(objects);
    }
    return mutants;
  }

  /**
   * What can be compiled in time, with the headers first. A compilation that stops gains nothing.
   */
  private static List<Mutable> affordable(OpenLibrary library, long allowedMillis) {
    List<Mutable> files =
        library.files.stream()
            .flatMap(it -> it.measured().map(text -> new Mutable(it.compiled(), text, "")).stream())
            .toList();
    int ofFiles = files.stream().mapToInt(it -> it.source().mutants().size()).sum();
    Stream<Mutable> headers =
        library.mutableHeaders().stream()
            .filter(it -> it.source().mutants().size() > LEAST_HEADER_SHARE * ofFiles);
    ProjectOptions options = library.context.options();
    return Stream.of(Stream.concat(headers, files.stream()).toList(), files)
        .filter(
            it ->
                library.language == Language.C
                    || options.deterministic()
                    || 2 * it.stream().mapToLong(each -> each.compiled().millis()).sum()
                        <= allowedMillis * options.cores())
        .findFirst()
        .orElse(List.of());
  }

  private Optional<Path> compile(
      Mutable part, int first, Predicate<String> functions, Budget time, Path scratch)
      throws IOException {
    int[] own =
        IntStream.range(first, first + part.source().mutants().size())
            .filter(i -> functions.test(owners.get(i)))
            .toArray();
    if (own.length == 0) {
      return Optional.empty();
    }
    FrontEndPass.LIBRARY_MUTANTS.countFor(part.source().model().file());
    Optional<Path> object;
    try {
      object = LibraryObject.mutated(part.source(), part.rest(), first, time, scratch);
    } catch (DiagnosticException e) {
      DebugLog.log("a file gets no mutants: %s", e.diagnostic().message());
      return Optional.empty();
    }
    synchronized (wanted) {
      object.ifPresent(_ -> IntStream.of(own).forEach(wanted::set));
    }
    return object;
  }

  int count() {
    return wanted.cardinality();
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

  /** What the direct searches need to know. */
  LibraryKills kills() {
    return new LibraryKills(
        killed.stream().mapToObj(keys::get).toList(),
        survivors.stream().mapToObj(keys::get).toList(),
        weaklyTested(),
        Set.of());
  }

  /** The functions with the greatest shares of survivors, as many as direct tests have time for. */
  private List<String> weaklyTested() {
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
