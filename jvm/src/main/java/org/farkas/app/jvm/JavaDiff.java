package org.farkas.app.jvm;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.diff.DiffJob;
import org.farkas.app.jvm.changes.ClassChanges;
import org.farkas.app.jvm.changes.FileChanges;
import org.farkas.base.Background;
import org.farkas.base.Budget;
import org.farkas.base.ProjectFiles;
import org.farkas.job.options.Options;
import org.farkas.job.options.Settings;
import org.farkas.job.project.FileFilter;
import org.farkas.jvm.classes.ClassUnit;
import org.farkas.jvm.classes.MethodGraph;
import org.farkas.report.DiffReport.Compared;
import org.farkas.report.DiffReport.Place;
import org.farkas.report.SideBySide;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.tree.ClassNode;

/**
 * {@code farkas diff} for Java: builds copies of both versions, and chooses the methods to compare.
 */
@NullMarked
public final class JavaDiff {
  final DiffJob job;
  final JavaOptions options;
  final JavaCode before;
  final JavaCode after;
  final MethodGraph was;
  final MethodGraph now;
  final Set<String> edited;
  final Set<String> affected;

  private final Set<String> uncertain;

  /** The methods that differ only in private names, and in where their code stands. */
  private final Set<String> refactored = new HashSet<>();

  private JavaDiff(DiffJob job, JavaOptions options, JavaCode before, JavaCode after) {
    this.job = job;
    this.options = options;
    this.before = before;
    this.after = after;
    this.was = new MethodGraph(before.ownEntries());
    this.now = new MethodGraph(after.ownEntries());
    this.edited = new HashSet<>(now.editedSince(was));
    this.affected = new HashSet<>(now.reaching(edited, was));
    this.uncertain = now.uncertain(affected, was, _ -> false);
    Set<String> beyond = affected.isEmpty() ? affected : now.affectedBeyondPrivateCode(was);
    affected.stream()
        .filter(it -> was.methods.containsKey(it) && now.methods.containsKey(it))
        .filter(it -> !beyond.contains(it))
        .forEach(refactored::add);
    edited.removeAll(refactored);
    affected.removeAll(refactored);
  }

  public static void run(DiffJob job, JavaInput input, Settings settings) {
    JavaOptions options =
        JavaSettings.options(settings.filter(it -> !it.option().equals(Options.CRITERION)));
    FileFilter filter =
        new FileFilter(settings.all(Options.INCLUDE), settings.all(Options.EXCLUDE));
    Path path = ProjectFiles.real(input.path().orElseThrow());
    List<Path> oldLibraries =
        input.classPath().stream()
            .map(
                it ->
                    Optional.of(job.versions.old(ProjectFiles.real(it)))
                        .filter(Files::exists)
                        .orElse(it))
            .toList();
    try (Background<JavaCode> old =
            Background.start(
                "old build", () -> built(job.versions.old(path), oldLibraries, _ -> {}));
        JavaCode after =
            built(
                job.versions.copyOfCurrent(path),
                input.classPath(),
                it -> job.user.note(job.versions.shown(it)));
        JavaCode before = old.result()) {
      new JavaDiff(job, options, before, after).compare(filter);
    }
  }

  private static JavaCode built(Path path, List<Path> libraries, Consumer<String> notes) {
    return new JavaCode(
        new JavaInput(Optional.of(path), List.of(), libraries), JavaCode.BuildUse.PREFERRED, notes);
  }

  /** The methods that may reach an edit without passing through this one. */
  Set<String> affectedBesides(String key) {
    Set<String> others = now.reaching(edited, was, key::equals);
    others.addAll(now.uncertain(others, was, key::equals));
    return others;
  }

  private void compare(FileFilter filter) {
    Map<String, JavaCode.Entry> olds = entries(before, filter);
    Map<String, JavaCode.Entry> news = entries(after, filter);
    List<ClassDiff> classes = new ArrayList<>();
    addRemoved(filter);
    news.forEach(
        (name, entry) -> {
          Path file = file(after, entry);
          Set<Integer> lines =
              job.changed.contains(file)
                  ? SideBySide.of(job.versions.old(file), file).changedLines()
                  : Set.of();
          Map<String, Place> chosen = new LinkedHashMap<>();
          methods(now, name)
              .forEach(
                  (key, method) -> {
                    Place place = place(after, entry, method);
                    boolean retyped = !Collections.disjoint(lines, method.lines());
                    if (!was.methods.containsKey(key)) {
                      job.added(place);
                      if (was.offers(method)) {
                        job.add(
                            Compared.open(
                                place,
                                "it replaces an inherited method, and is compared only through its"
                                    + " callers",
                                Map.of()));
                      }
                    } else if (method.node().instructions.size() > 0
                        && (affected.contains(key)
                            || (retyped && uncertain.contains(key) && !refactored.contains(key)))) {
                      chosen.put(key, place);
                    } else if (retyped) {
                      job.add(
                          Compared.same(
                              place,
                              refactored.contains(key)
                                  ? "all bytecode that it can reach is the same, apart from private"
                                      + " names and calls of private methods"
                                  : "its bytecode is the same, and so is all that it can reach",
                              ""));
                    }
                  });
          methods(was, name)
              .forEach(
                  (key, method) -> {
                    if (!now.methods.containsKey(key) && now.offers(method)) {
                      job.add(
                          Compared.open(
                              place(after, entry, method),
                              "it is inherited now, and is compared only through its callers",
                              Map.of()));
                    }
                  });
          JavaCode.Entry old = olds.get(name);
          if (old != null && chosen.values().stream().anyMatch(it -> job.wants(it.name()))) {
            classes.add(new ClassDiff(this, old, entry, chosen, lines));
          }
        });
    long start = job.whole.nowMillis();
    job.forAll(
        classes.stream().filter(ClassDiff::isEdited).toList(),
        it -> it.entry().name(),
        it -> it.run(job.whole));
    Budget rest = job.forCallers(start);
    job.forAll(
        classes.stream().filter(it -> !it.isEdited()).toList(),
        it -> it.entry().name(),
        it -> it.run(rest));
    new ClassChanges(job, was, now, it -> source(it, filter)).report(edited);
    new FileChanges(job, it -> filter.takes(job.root.relativize(it)))
        .report(
            Stream.of(before, after)
                .flatMap(it -> it.ownEntries().keySet().stream())
                .filter(Files::isDirectory)
                .toList(),
            after.untested().keySet().stream()
                .map(job.versions::current)
                .collect(Collectors.toSet()));
  }

  /** A class may also change through a constant or a generator, while its source does not. */
  private Optional<Path> source(ClassNode type, FileFilter filter) {
    String name = ClassUnit.sourceFile(type);
    return changedSource(type, filter)
        .or(
            () ->
                Optional.of(
                        job.versions.files().stream()
                            .filter(it -> it.endsWith(name))
                            .findFirst()
                            .orElse(job.root.resolve(name)))
                    .filter(
                        it ->
                            it.startsWith(job.root)
                                && JavaProject.isChosen(
                                    filter,
                                    job.root.relativize(it),
                                    type.name.replace('/', '.').replaceFirst("\\$.*", ""))));
  }

  /** Also for interfaces and other classes without code, which have no entries. */
  private void addRemoved(FileFilter filter) {
    was.methods.forEach(
        (key, method) -> {
          if (method.isPublic()
              && Optional.ofNullable(now.methods.get(key))
                  .filter(MethodGraph.Method::isPublic)
                  .isEmpty()
              && !now.offers(method)) {
            changedSource(method.owner(), filter)
                .ifPresent(
                    it -> job.add(Compared.removed(job.place(method.title(), it, method.line()))));
          }
        });
    Stream.of(was, now)
        .flatMap(it -> it.classes.values().stream())
        .forEach(it -> changedSource(it, filter).ifPresent(job::read));
  }

  private Optional<Path> changedSource(ClassNode type, FileFilter filter) {
    Path name = Path.of(ClassUnit.sourceFile(type));
    return job.changed.stream()
        .filter(it -> it.startsWith(job.root) && it.endsWith(String.valueOf(name.getFileName())))
        .min(Comparator.comparing(it -> !it.endsWith(name)))
        .filter(
            it ->
                JavaProject.isChosen(
                    filter,
                    job.root.relativize(it),
                    type.name.replace('/', '.').replaceFirst("\\$.*", "")));
  }

  private Map<String, JavaCode.Entry> entries(JavaCode code, FileFilter filter) {
    Map<String, JavaCode.Entry> all = new TreeMap<>();
    for (JavaCode.Entry each : code.classes()) {
      if (JavaProject.isChosen(filter, code.fromRoot(each.source()), each.name())) {
        all.put(each.name(), each);
        job.read(file(code, each));
      }
    }
    return all;
  }

  /** Those of a top-level class, and of the classes in it. */
  private static Map<String, MethodGraph.Method> methods(MethodGraph graph, String name) {
    String owner = name.replace('.', '/');
    return graph.methods.subMap(owner + "$", owner + "/");
  }

  private Path file(JavaCode code, JavaCode.Entry entry) {
    return job.versions.current(
        code.root().resolve(code.sourceOf(entry)).toAbsolutePath().normalize());
  }

  private Place place(JavaCode code, JavaCode.Entry entry, MethodGraph.Method method) {
    return job.place(method.title(), file(code, entry), method.line());
  }
}
