package org.farkas.app.diff.c;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.farkas.app.diff.DiffJob;
import org.farkas.app.diff.Versions;
import org.farkas.app.project.callees.DefinitionIndex;
import org.farkas.base.Background;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.base.Reachable;
import org.farkas.base.text.Include;
import org.farkas.cfg.linked.ChangedSymbols;
import org.farkas.cfg.linked.SymbolUsers;
import org.farkas.ir.Definition;
import org.farkas.job.options.Values;
import org.jspecify.annotations.NullMarked;

/** Compiles the files whose meaning may have changed: by their text, headers, flags or callees. */
@NullMarked
final class AffectedFiles {
  /** By their symbols, the functions that a changed one calls more or less often than before. */
  final Set<String> recounted = new HashSet<>();

  /** The symbols with other code of their own. */
  final Set<String> edited = new HashSet<>();

  /** The symbols that may mean something else in some file. */
  final Set<String> affected = new HashSet<>();

  /** The files with other text, headers or flags. */
  final Set<Path> touched = new TreeSet<>();

  /** The touched files outside the scope that do not compile. */
  final Set<Path> unreadable = ConcurrentHashMap.newKeySet();

  private final DiffJob job;
  private final ProjectVersion before;
  private final ProjectVersion after;
  private final Set<Path> tried = new HashSet<>();
  private final Map<Path, String> texts = new HashMap<>();

  /** By the last part of an included name; by the empty name where a macro gives it. */
  private final Map<String, Set<Path>> includers = new HashMap<>();

  AffectedFiles(DiffJob job, ProjectVersion before, ProjectVersion after) {
    this.job = job;
    this.before = before;
    this.after = after;
    Set<Path> sources = new TreeSet<>(before.sources.keySet());
    sources.addAll(after.sources.keySet());
    List<Path> generated = ProjectFiles.below(job.out.path().resolve(DiffJob.EVIDENCE), "");
    Stream.of(job.versions.files(), generated, sources)
        .flatMap(Collection::stream)
        .filter(it -> Versions.isSource(it) || it.toString().endsWith(".def"))
        .distinct()
        .forEach(this::scan);
    List<Path> changed =
        Stream.concat(job.changed.stream(), generated.stream().filter(job.versions::differs))
            .toList();
    touched.addAll(including(changed, sources));
    sources.stream().filter(it -> !before.flags(it).equals(after.flags(it))).forEach(touched::add);
    compile(touched);
    followRenames();
    for (Path file : touched) {
      ChangedSymbols own =
          new ChangedSymbols(
              FileCode.joined(before.code(Set.of(file))),
              FileCode.joined(after.code(Set.of(file))));
      own.edited().stream()
          .filter(it -> matters(file, it))
          .forEach(
              name -> {
                edited.add(name);
                affected.add(name);
                List<String> was = uses(before, file, name);
                List<String> now = uses(after, file, name);
                Stream.concat(was.stream(), now.stream())
                    .filter(it -> Collections.frequency(was, it) != Collections.frequency(now, it))
                    .forEach(recounted::add);
              });
    }
    compile(
        recounted.stream()
            .filter(
                it ->
                    after.compiled.values().stream()
                        .noneMatch(code -> code.definitions().containsKey(it)))
            .flatMap(it -> after.project.code().definer(it).stream())
            .map(after::key)
            .toList());
    Set<String> sought = new HashSet<>();
    for (boolean grows = true; grows; ) {
      affected.addAll(
          new SymbolUsers(after.compiled.values().stream().map(FileCode::definitions).toList())
              .reaching(affected));
      List<String> words =
          affected.stream()
              .filter(
                  it ->
                      Stream.of(before, after).anyMatch(version -> !version.exporters(it).isEmpty())
                          && sought.add(it)
                          && !it.equals("main"))
              .map(AffectedFiles::word)
              .toList();
      grows =
          compile(
              including(
                  texts.keySet().stream()
                      .filter(it -> words.stream().anyMatch(texts.getOrDefault(it, "")::contains))
                      .toList(),
                  sources));
    }
  }

  /** An inline function that only one version has matters through its callers alone. */
  private boolean matters(Path file, String name) {
    List<Definition> both =
        Stream.of(before, after)
            .flatMap(it -> it.code(Set.of(file)).stream())
            .flatMap(it -> Stream.ofNullable(it.definitions().get(name)))
            .toList();
    return both.size() == 2 || !both.getFirst().is(Definition.Trait.INLINE);
  }

  private static List<String> uses(ProjectVersion version, Path file, String name) {
    return Optional.ofNullable(version.compiled.get(file))
        .map(it -> it.definitions().get(name))
        .map(Definition::uses)
        .orElse(List.of());
  }

  /** A word that a declaration of a symbol has; empty if none is known. */
  private static String word(String symbol) {
    return DefinitionIndex.names(symbol).reversed().stream()
        .findFirst()
        .orElse("")
        .replaceFirst("\\W.*", "");
  }

  private void scan(Path file) {
    texts.put(file, ProjectFiles.text(file, StandardCharsets.UTF_8));
    for (Include each : Include.mentionedIn(texts.getOrDefault(file, ""))) {
      includers
          .computeIfAbsent(each.isLiteral() ? lastPart(each.name()) : "", _ -> new HashSet<>())
          .add(file);
    }
  }

  private static String lastPart(String path) {
    return path.substring(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1)
        .toLowerCase(Locale.ROOT);
  }

  /** The sources that may read one of some files, also through {@code -include}. */
  private List<Path> including(List<Path> files, Set<Path> sources) {
    Set<Path> all =
        Reachable.fromAll(
            files,
            (Path it) ->
                Stream.of(lastPart(it.toString()), sources.contains(it) ? "/" : "")
                    .flatMap(name -> includers.getOrDefault(name, Set.of()).stream()));
    List<String> names =
        all.stream()
            .filter(it -> !sources.contains(it))
            .map(it -> String.valueOf(it.getFileName()))
            .toList();
    return sources.stream()
        .filter(
            it ->
                all.contains(it)
                    || after.flags(it).orElse(List.of()).stream()
                        .anyMatch(flag -> names.stream().anyMatch(flag::endsWith)))
        .toList();
  }

  /** Returns whether any file is new. */
  private boolean compile(Collection<Path> files) {
    List<Path> fresh =
        files.stream().filter(it -> !job.whole.cancelled() && tried.add(it)).toList();
    job.forAll(
        fresh,
        it -> job.root.relativize(it).toString(),
        file -> {
          try {
            compileBoth(file);
          } catch (DiagnosticException e) {
            before.compiled.remove(file);
            after.compiled.remove(file);
            if (touched.contains(file)
                && (before.inScope.contains(file) || after.inScope.contains(file))) {
              job.read(file);
              throw e;
            }
            if (touched.contains(file)) {
              unreadable.add(file);
            }
            DebugLog.failure("a file outside the change does not compile", e);
          }
        });
    return !fresh.isEmpty();
  }

  private void compileBoth(Path file) {
    if (!touched.contains(file)) {
      after.compile(file);
      before.compiled.put(file, after.code(file));
      return;
    }
    try (Background<?> old =
        Background.start(
            "old version",
            () -> {
              before.compile(file);
              return file;
            })) {
      after.compile(file);
      old.result();
    }
    before.code(Set.of(file)).stream()
        .flatMap(it -> it.bitcode().files().stream())
        .map(ProjectFiles::real)
        .filter(job.changed::contains)
        .findFirst()
        .ifPresent(
            it -> {
              throw Values.bad(
                  "the old version includes the changed %s from the work tree".formatted(it),
                  "let the build name it by a relative path");
            });
  }

  /** The static symbols of a renamed file keep their identity. */
  private void followRenames() {
    before.compiled.replaceAll(
        (file, code) ->
            after.sources.containsKey(file)
                ? code
                : code.exportedFunctions().stream()
                    .flatMap(it -> after.exporters(it).stream())
                    .filter(it -> !before.sources.containsKey(it))
                    .findFirst()
                    .map(it -> code.withPrefix(after.code(it).input().prefix()))
                    .orElse(code));
  }

  /** Some files, and then those with the affected or recounted functions that they need. */
  List<Path> withCallees(List<Path> files) {
    return List.copyOf(
        Reachable.fromAll(
            files,
            (Path file) ->
                Stream.of(before, after).flatMap(it -> callees(it, file, files.contains(file)))));
  }

  private Stream<Path> callees(ProjectVersion version, Path file, boolean withRecounted) {
    Comparator<Path> nearest =
        Comparator.comparing((Path it) -> !touched.contains(it))
            .thenComparingInt(it -> file.relativize(it).getNameCount());
    return version.code(Set.of(file)).stream()
        .flatMap(AffectedFiles::linkedSymbols)
        .filter(it -> affected.contains(it) || (withRecounted && recounted.contains(it)))
        .flatMap(
            it ->
                version.exporters(it).stream()
                    .filter(other -> !other.equals(file))
                    .min(nearest)
                    .stream());
  }

  /** Those that a file uses, and that another file may define. */
  private static Stream<String> linkedSymbols(FileCode code) {
    return code.definitions().values().stream()
        .flatMap(it -> it.uses().stream())
        .distinct()
        .filter(
            it ->
                Stream.ofNullable(code.definitions().get(it))
                    .allMatch(own -> own.is(Definition.Trait.REPLACEABLE)));
  }
}
