package org.farkas.app.diff.c;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.diff.DiffJob;
import org.farkas.app.diff.c.FunctionPairs.Pair;
import org.farkas.app.diff.runs.ChangedTypes;
import org.farkas.app.project.library.LibraryComparison;
import org.farkas.app.project.library.LibraryContext;
import org.farkas.base.Budget;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.report.DiffReport;
import org.farkas.report.DiffReport.Compared;
import org.farkas.report.DiffReport.Difference;
import org.farkas.source.FunctionInfo;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * Compares the versions natively, through the public interface of their libraries. It runs once for
 * each language, when the first function has no quick proof.
 */
@NullMarked
final class LibraryDiff {
  /** Both builds and the search together may take the time of so many functions. */
  private static final Map<Language, Integer> FUNCTIONS = Map.of(Language.C, 12, Language.CPP, 36);

  /** The search gets the time of each edited function, up to this number. */
  private static final int SEARCHED_FUNCTIONS = 3;

  /** A confirmed test, with the affected functions that it calls. */
  private record Shown(String function, List<String> affected, Difference difference) {
    boolean faults() {
      return difference.kind() == DiffReport.Kind.NEW_FAULT;
    }

    /** An instance of a template counts only if the test spells it out. */
    boolean mayCall(DiffReport.Place function) {
      String name = function.name().replaceFirst("(?<!operator)\\(.*", "");
      return name.equals(qualified(name)) || difference.input().contains(name);
    }
  }

  private final ProjectDiff project;
  private final DiffJob job;
  private final Set<Language> untried;
  private final List<Shown> shown = new ArrayList<>();

  /** By a qualified name, its affected overloads. */
  private final Map<String, Set<String>> affected = new HashMap<>();

  LibraryDiff(ProjectDiff project, boolean isWanted) {
    this.project = project;
    this.job = project.job;
    this.untried = new HashSet<>(isWanted ? FUNCTIONS.keySet() : Set.of());
  }

  boolean isUntried(Language language) {
    return untried.contains(language);
  }

  /** Searches, unless the language has had its search. */
  void compare(Language language, List<Pair> unproved) {
    if (unproved.isEmpty() || job.whole.exhausted() || !untried.remove(language)) {
      return;
    }
    LibraryComparison.Request request = request(unproved);
    Budget time =
        job.whole.slice(
            Math.min(
                FUNCTIONS.getOrDefault(language, 0) * job.millis(true),
                job.whole.remainingMillis() / 2));
    try (LibraryContext before = project.before.project.libraries(time);
        LibraryContext after = project.after.project.libraries(time)) {
      LibraryComparison.of(before, after, language, request).forEach(this::keep);
    } catch (DiagnosticException e) {
      DebugLog.failure("comparing through the public interface", e);
    }
    DebugLog.log("the native comparison took %d ms", time.elapsedMillis());
  }

  private LibraryComparison.Request request(List<Pair> unproved) {
    Set<String> edited = new HashSet<>();
    Set<Path> files = new HashSet<>();
    project.after.compiled.forEach(
        (file, code) -> {
          for (String symbol : code.definitions().keySet()) {
            if (project.files.affected.contains(symbol) && !project.same.contains(symbol)) {
              String name = project.place(code, file, symbol).name();
              affected.computeIfAbsent(qualified(name), _ -> new HashSet<>()).add(name);
              files.add(file);
              if (project.files.edited.contains(symbol)) {
                edited.add(qualified(name));
              }
            } else if (project.files.recounted.contains(symbol)) {
              files.add(file);
            }
          }
        });
    // A template without an instance has no symbol.
    for (Pair each : unproved) {
      String name = qualified(each.place().name());
      affected.computeIfAbsent(name, _ -> new HashSet<>(Set.of(name)));
      edited.addAll(each.edited() ? Set.of(name) : Set.of());
    }
    return new LibraryComparison.Request(
        files.stream().map(project.after.project.root()::relativize).collect(Collectors.toSet()),
        it -> affected.containsKey(qualified(it)),
        it -> edited.contains(qualified(it)),
        LibraryDiff::takeTheSameBits,
        project.committed.ofLibraries(),
        Math.min(
            job.millis(true) * Math.clamp(edited.size(), 1, SEARCHED_FUNCTIONS),
            job.whole.remainingMillis() / 4));
  }

  /** Without the result, the arguments of templates, and the parameters. */
  private static String qualified(String name) {
    String plain = name;
    for (int length = 0; length != plain.length(); ) {
      length = plain.length();
      plain = plain.replaceAll("(?<=\\w)(?<!operator)<[^<>]*>", "");
    }
    return plain.replaceFirst("(?<!operator)\\(.*", "").replaceFirst("^.*(?<!operator) ", "");
  }

  private void keep(LibraryComparison comparison) {
    String file = project.tests.add(comparison.suite());
    for (LibraryComparison.Failure each : comparison.failures()) {
      shown.add(
          new Shown(
              qualified(each.function()),
              each.called().stream()
                  .map(LibraryDiff::qualified)
                  .filter(affected::containsKey)
                  .distinct()
                  .toList(),
              FailureText.of(each, file)));
    }
    shown.sort(
        Comparator.comparing((Shown it) -> !it.faults())
            .thenComparingInt(it -> it.affected.size())
            .thenComparingInt(it -> it.difference.input().length()));
  }

  /** Present if some tests differ that call no other affected function. */
  Optional<Compared> verdict(Pair pair) {
    String name = qualified(pair.place().name());
    Map<DiffReport.Kind, Difference> found = new EnumMap<>(DiffReport.Kind.class);
    shown.stream()
        .filter(it -> it.affected.equals(List.of(name)) && isClear(it) && it.mayCall(pair.place()))
        .forEach(it -> found.putIfAbsent(it.difference.kind(), it.difference));
    return Optional.of(Compared.different(pair.place(), "", found.values()))
        .filter(_ -> !found.isEmpty());
  }

  /** A test does not tell overloads apart, or the meanings of a renumbered enumerator. */
  private boolean isClear(Shown test) {
    return Collections.disjoint(test.affected, project.renumbered)
        && test.affected.stream().allMatch(it -> affected.getOrDefault(it, Set.of()).size() == 1);
  }

  private static boolean takeTheSameBits(FunctionInfo before, FunctionInfo after) {
    ChangedTypes types = new ChangedTypes();
    return !before.callable()
        || (types.add(before, after) && !types.reinterprets() && !types.hidesAny());
  }

  private List<Compared> edited() {
    return job.rows().stream()
        .filter(it -> it.verdict() != DiffReport.Verdict.SAME && job.isShownFirst(it.place()))
        .toList();
  }

  private static boolean isOpen(Compared row) {
    return row.verdict() == DiffReport.Verdict.OPEN;
  }

  /**
   * Uses the other tests, once all functions have a verdict. A test counts for a function only if
   * no other one explains its difference.
   */
  void reportRest() {
    shown.stream().filter(this::isClear).forEach(this::report);
    // The only edit is the cause of every difference.
    if (!shown.isEmpty()
        && project.renumbered.isEmpty()
        && project.hasOneEdit()
        && edited().size() == 1
        && isOpen(edited().getFirst())) {
      Shown test = shown.getFirst();
      job.add(
          Compared.through(
              edited().getFirst().place(), test.function, false, List.of(test.difference)));
    }
  }

  private void report(Shown test) {
    List<Compared> called =
        job.rows().stream().filter(it -> test.affected.contains(qualified(it.name()))).toList();
    List<Compared> rows =
        called.stream().filter(it -> it.verdict() != DiffReport.Verdict.SAME).toList();
    if (rows.isEmpty()
        || called.size() < test.affected.size()
        || !rows.stream().map(Compared::place).allMatch(test::mayCall)
        || (test.faults()
            ? rows.stream().anyMatch(Compared::hasNewFault)
            : !rows.stream().allMatch(LibraryDiff::isOpen))) {
      return;
    }
    Compared row =
        rows.stream()
            .filter(it -> qualified(it.name()).equals(test.function))
            .findFirst()
            .orElse(rows.getFirst());
    job.add(
        Compared.after(
            row.place(),
            rows.stream().filter(it -> !it.equals(row)).map(Compared::name).toList(),
            false,
            Stream.concat(Stream.of(test.difference), row.differences().stream()).toList()));
  }
}
