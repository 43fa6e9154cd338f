package org.farkas.app.diff.c;

import static org.farkas.report.DiffReport.LATE;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.diff.DiffJob;
import org.farkas.app.diff.c.FunctionPairs.Pair;
import org.farkas.app.diff.runs.DifferenceSearch;
import org.farkas.app.project.ProjectModules.Open;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.base.Background;
import org.farkas.base.Budget;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.cfg.linked.ChangedSymbols;
import org.farkas.exec.observe.AssertedCalls;
import org.farkas.frontend.clang.SourceOutline;
import org.farkas.frontend.clang.lowering.Demangler;
import org.farkas.ir.Definition;
import org.farkas.proof.same.Version;
import org.farkas.report.DiffReport.Compared;
import org.farkas.report.DiffReport.Place;
import org.farkas.source.FunctionInfo;
import org.jspecify.annotations.NullMarked;

/** Compares two versions of one source file, each with the changed code that it calls elsewhere. */
@NullMarked
final class ModuleDiff {
  private static final int MAX_LINKED = 8;

  final ProjectDiff project;
  final Path old;
  final Path file;
  final ChangedSymbols changes;

  private final DiffJob job;
  final List<Path> oldFiles;
  final List<Path> newFiles;

  ModuleDiff(ProjectDiff project, Path old, Path file) {
    this.project = project;
    this.old = old;
    this.file = file;
    this.job = project.job;
    this.oldFiles = project.files.withCallees(List.of(old, file));
    this.newFiles = project.files.withCallees(List.of(file, old));
    this.changes =
        new ChangedSymbols(
            FileCode.joined(project.before.code(oldFiles)),
            FileCode.joined(project.after.code(newFiles)));
  }

  FileCode was() {
    return project.before.code(old);
  }

  FileCode now() {
    return project.after.code(file);
  }

  /** The outline of a compiled file. Both versions share the compiled code of an untouched one. */
  SourceOutline outline(ProjectVersion version, Path compiled) {
    boolean shared =
        !project.files.touched.contains(compiled) && project.after.compiled.containsKey(compiled);
    return (shared ? project.after : version).outline(compiled);
  }

  /** One version of the module, as the checker takes it. */
  Version linked(ProjectVersion version, List<Path> files) {
    return FileCode.linked(
        version.code(files),
        files.stream()
            .filter(version.compiled::containsKey)
            .map(it -> outline(version, it))
            .toList());
  }

  /**
   * Without what reaches a change only through functions that other modules have proved the same.
   */
  Set<String> affected() {
    return changes.affected(
        project.same.stream()
            .filter(
                it ->
                    !now().definitions().containsKey(it) && project.after.exporters(it).size() == 1)
            .collect(Collectors.toSet()));
  }

  /**
   * Of some symbols, those that both versions of this file have, and that no other module has
   * taken.
   */
  Stream<String> own(Set<String> symbols) {
    return symbols.stream()
        .filter(
            it ->
                was().definitions().containsKey(it)
                    && now().definitions().containsKey(it)
                    && !project.claimed.contains(key(it)));
  }

  private List<Object> key(String symbol) {
    return List.of(
        symbol.replace(now().input().prefix(), ""),
        Stream.of(was(), now())
            .map(it -> Optional.ofNullable(it.definitions().get(symbol)).map(Definition::hash))
            .toList());
  }

  /** Whether this module is the first with this code of a header's function. */
  boolean claim(Place place, List<String> symbols) {
    boolean otherCode = project.claimed.addAll(symbols.stream().map(this::key).toList());
    return project.claimed.add(List.of(place)) || otherCode;
  }

  boolean hasOwnChanges() {
    return own(changes.edited()).findAny().isPresent()
        || !was().exportedFunctions().equals(now().exportedFunctions());
  }

  boolean callsChangedCode() {
    return own(affected()).findAny().isPresent();
  }

  void run(Budget time) {
    if (time.exhausted()) {
      own(affected())
          .forEach(it -> job.add(Compared.open(project.place(now(), file, it), LATE, Map.of())));
      if (job.changed.contains(file)) {
        job.add(Compared.open(job.place(DiffJob.FILE, file, 0), LATE, Map.of()));
      }
      return;
    }
    Queue<Open> opened = new ConcurrentLinkedQueue<>();
    try (Background<Optional<Open>> earlier =
        Background.start("old module", () -> open(project.before, oldFiles, opened))) {
      Optional<Open> after = open(project.after, newFiles, opened);
      FunctionPairs functions = new FunctionPairs(this, earlier.result(), after);
      if (!functions.pairs.isEmpty()) {
        ModuleProofs proofs =
            new ModuleProofs(
                this,
                project.before.code(oldFiles),
                project.after.code(newFiles),
                after.orElseThrow().engine().source());
        new DiffSchedule(
                this, functions, proofs, earlier.result().orElseThrow(), after.orElseThrow())
            .run(time);
      }

    } finally {
      opened.forEach(Open::close);
    }
  }

  private Optional<Open> open(ProjectVersion version, List<Path> files, Queue<Open> opened) {
    FileCode code = version.code(files.getFirst());
    Set<String> affected = affected();
    Predicate<FunctionInfo> entries =
        it ->
            code.symbols(it).isEmpty()
                || code.symbols(it).stream().anyMatch(affected::contains)
                || job.changed.contains(job.versions.current(Path.of(it.where().file())));
    List<ModuleSource> others =
        files.stream()
            .skip(1)
            .limit(MAX_LINKED)
            .filter(version.compiled::containsKey)
            .map(version::source)
            .toList();
    while (true) {
      try {
        Open open = version.project.open(version.source(files.getFirst()), others, entries);
        opened.add(open);
        return Optional.of(open);
      } catch (DiagnosticException e) {
        if (e.diagnostic().code().equals("no-functions")) {
          return Optional.empty();
        }
        if (others.isEmpty()) {
          throw e;
        }
        DebugLog.failure("linking the changed callees", e);
        others = List.of();
      }
    }
  }

  DifferenceSearch.Change change(List<Pair> pairs, Open before, Open after) {
    Set<String> unlinked = new HashSet<>();
    for (String symbol :
        Stream.concat(affected().stream(), project.files.recounted.stream()).toList()) {
      boolean ofProject =
          Stream.of(project.before, project.after).anyMatch(it -> !it.exporters(symbol).isEmpty());
      // The stub of a library function that only one version calls would invent a difference.
      boolean invented =
          was().bitcode().symbols().needed().contains(symbol)
                  != now().bitcode().symbols().needed().contains(symbol)
              && Stream.of(before, after)
                  .map(Open::engine)
                  .anyMatch(
                      it ->
                          it.source()
                                  .function(symbol)
                                  .filter(FunctionInfo::fromSystemHeader)
                                  .isPresent()
                              && !AssertedCalls.commandsOf(it.program().module(), it.source())
                                  .commands()
                                  .contains(symbol));
      if (ofProject || invented) {
        unlinked.add(symbol);
        Stream.of(before, after)
            .flatMap(it -> it.engine().program().doubles().stubs().stream())
            .filter(
                it ->
                    it.owner().isEmpty()
                        && Demangler.readable(symbol)
                            .replaceFirst("[\\[(].*", "")
                            .equals(it.qualifiedName()))
            .forEach(it -> unlinked.add(it.symbol()));
      }
    }
    Set<String> names =
        Stream.concat(
                pairs.stream()
                    .flatMap(
                        it ->
                            Stream.of(
                                it.before().name(), it.after().name(), it.after().qualifiedName())),
                changes.edited().stream().map(it -> it.replace(now().input().prefix(), "")))
            .collect(Collectors.toSet());
    return new DifferenceSearch.Change(
        names,
        it ->
            changes.edited().contains(it) || changes.edited().contains(now().input().prefix() + it),
        unlinked::contains);
  }
}
