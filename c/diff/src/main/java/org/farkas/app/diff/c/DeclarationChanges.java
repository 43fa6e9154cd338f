package org.farkas.app.diff.c;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.diff.DiffJob;
import org.farkas.frontend.clang.outline.Declaration;
import org.farkas.report.DiffReport.Place;
import org.farkas.report.DiffReport.Verdict;
import org.jspecify.annotations.NullMarked;

/** Gives a row to each declaration that may mean something else to the code of other programs. */
@NullMarked
final class DeclarationChanges {
  private final ProjectDiff project;
  private final DiffJob job;
  private final Map<List<String>, List<Declaration>> before;
  private final Map<List<String>, List<Declaration>> after;
  private final Set<Path> stillRead = new HashSet<>();

  /** The qualified names of the old version, and the simple names of members and of others. */
  private final Set<String> oldNames = new HashSet<>(),
      oldMembers = new HashSet<>(),
      oldOthers = new HashSet<>();

  DeclarationChanges(ProjectDiff project, List<Path> touched) {
    this.project = project;
    this.job = project.job;
    this.before = declarations(project.before, touched);
    this.after = declarations(project.after, touched);
    project.after.code(touched).forEach(it -> stillRead.addAll(it.bitcode().files()));
    before.values().stream()
        .flatMap(List::stream)
        .forEach(
            it -> {
              oldNames.add(it.name());
              (it.owner().isEmpty() ? oldOthers : oldMembers).add(it.simpleName());
            });
  }

  private Map<List<String>, List<Declaration>> declarations(
      ProjectVersion version, List<Path> files) {
    return version
        .outlines(files)
        .flatMap(it -> it.declarations().stream())
        .distinct()
        .map(it -> it.relocated(job.versions::shown))
        .collect(Collectors.groupingBy(Declaration::key, LinkedHashMap::new, Collectors.toList()));
  }

  void report() {
    before.forEach(
        (key, olds) -> {
          List<Declaration> news = after.getOrDefault(key, List.of());
          for (Declaration old : olds) {
            // One that has moved is compared with those of all files.
            List<Declaration> successors =
                in(news, old.file()).isEmpty() ? news : in(news, old.file());
            if (news.isEmpty()) {
              if (isRemoved(old)) {
                leaveOpen(old, "is removed");
              }
            } else if (!meanings(successors).equals(meanings(in(olds, old.file())))
                && !isCompiled(successors.getFirst())) {
              leaveOpen(successors.getFirst(), "has changed");
            }
          }
        });
    after.forEach(
        (key, news) -> {
          if (!before.containsKey(key)
              && job.changed.contains(news.getFirst().file())
              && takesOver(news.getFirst())) {
            leaveOpen(news.getFirst(), "is new and can apply to existing code");
          }
        });
  }

  /** A header that is only no longer included has lost nothing. */
  private boolean isRemoved(Declaration old) {
    return !old.what().equals(Declaration.BODY)
        && (job.changed.contains(old.file()) || stillRead.contains(old.file()));
  }

  /**
   * Such as an overload, a specialisation, an attribute, or a macro with the name of a function.
   */
  private boolean takesOver(Declaration added) {
    if (added.what().equals(Declaration.BODY)
        || (!added.owner().isEmpty() && !oldNames.contains(added.owner()))) {
      return false;
    }
    boolean function = added.what().equals(Declaration.FUNCTION);
    if (function && before.containsKey(List.of(Declaration.BODY, added.name(), added.overload()))) {
      return false;
    }
    boolean ofNewFunction =
        !function
            && !oldNames.contains(added.name())
            && Stream.of(Declaration.FUNCTION, Declaration.BODY)
                .anyMatch(it -> after.containsKey(List.of(it, added.name(), added.overload())));
    return (added.implicit() && !ofNewFunction)
        || oldOthers.contains(added.simpleName())
        || ((!added.owner().isEmpty() || added.what().equals(Declaration.MACRO))
            && oldMembers.contains(added.simpleName()));
  }

  /** A body with compiled code is compared as a function. */
  private boolean isCompiled(Declaration now) {
    Place place = job.place(now.name(), now.file(), now.line());
    return now.what().equals(Declaration.BODY)
        && (job.hasRow(
                it -> it.place().line() == place.line() && it.place().file().equals(place.file()))
            || project.after.compiled.values().stream()
                .anyMatch(it -> it.symbolsAt(now.file(), now.line()).findAny().isPresent()));
  }

  private void leaveOpen(Declaration declaration, String event) {
    boolean counts =
        project.after.project.counts(declaration.file())
            || project.after.inScope.contains(declaration.file());
    if (counts
        && !job.hasRow(
            it ->
                it.verdict() != Verdict.SAME
                    && it.name().equals(declaration.name())
                    && (it.verdict() == Verdict.DIFFERENT
                        || job.root.resolve(it.place().file()).equals(declaration.file())))) {
      job.leaveOpen(
          declaration.name(),
          declaration.file(),
          declaration.line(),
          "the %s %s; the code of other programs that use it is not compared"
              .formatted(declaration.what(), event));
    }
  }

  private static List<Declaration> in(List<Declaration> all, Path file) {
    return all.stream().filter(it -> it.file().equals(file)).toList();
  }

  private static List<String> meanings(List<Declaration> all) {
    return all.stream().map(Declaration::meaning).distinct().toList();
  }
}
