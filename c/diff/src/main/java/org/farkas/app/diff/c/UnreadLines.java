package org.farkas.app.diff.c;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.farkas.app.diff.BuildInputs;
import org.farkas.app.diff.DiffJob;
import org.farkas.base.ProjectFiles;
import org.farkas.base.text.CLexer;
import org.farkas.frontend.clang.text.ConditionalGroups;
import org.farkas.report.SideBySide;
import org.farkas.source.language.FileKind;
import org.jspecify.annotations.NullMarked;

/** Gives a row to changed code that the compared configuration does not compile. */
@NullMarked
record UnreadLines(ProjectDiff project, List<Path> touched) {
  /** A group of lines that the preprocessor skips. */
  private record Skipped(String condition, int line, int endLine, List<String> code) {}

  void report(boolean wholeProject) {
    DiffJob job = project.job;
    Set<Path> edited =
        job.changed.stream()
            .filter(it -> !BuildInputs.code(it).equals(BuildInputs.code(job.versions.old(it))))
            .collect(Collectors.toCollection(TreeSet::new));
    for (Path file : edited) {
      if (!Files.exists(job.versions.old(file))
          || !(project.after.inScope.contains(file) || project.after.project.counts(file))) {
        continue;
      }
      if (job.hasRead(file)) {
        compareSkipped(file);
      } else if (wholeProject && FileKind.isIncluded(file.toString())) {
        job.leaveOpen(DiffJob.FILE, file, 0, "no compared file includes it");
      }
    }
    for (Path file : touched) {
      if (project.after.code(Set.of(file)).stream()
          .anyMatch(it -> !Collections.disjoint(edited, it.bitcode().files()))) {
        project
            .after
            .project
            .otherConfigurations(project.after.source(file))
            .forEach(it -> job.leaveOpen(DiffJob.FILE, file, 0, "not compared: " + it.reason()));
      }
    }
  }

  private void compareSkipped(Path file) {
    Path old = project.job.versions.old(file);
    List<Skipped> before = skipped(project.before, old);
    List<Skipped> after = skipped(project.after, file);
    List<Skipped> changed = without(after, before);
    Set<Integer> lines = changed.isEmpty() ? Set.of() : SideBySide.of(old, file).changedLines();
    for (Skipped each : changed.isEmpty() ? without(before, after) : changed) {
      project.job.leaveOpen(
          "(skipped lines)",
          file,
          lines.stream()
              .filter(it -> it > each.line && it < each.endLine)
              .sorted()
              .findFirst()
              .orElse(each.line),
          "they have changed and are not compared, because this configuration skips "
              + each.condition);
    }
  }

  private static List<Skipped> without(List<Skipped> all, List<Skipped> others) {
    List<Skipped> left = new ArrayList<>(all);
    others.forEach(
        other ->
            left.stream()
                .filter(it -> it.code.equals(other.code))
                .findFirst()
                .ifPresent(left::remove));
    return left;
  }

  /** The outermost groups that no compared file reads, except those under {@code #if 0}. */
  private List<Skipped> skipped(ProjectVersion version, Path file) {
    List<NavigableMap<Integer, String>> readings =
        version
            .outlines(touched)
            .flatMap(it -> it.lines().inclusions().getOrDefault(file, List.of()).stream())
            .toList();
    String text = ProjectFiles.text(file, StandardCharsets.ISO_8859_1);
    ConditionalGroups groups = new ConditionalGroups(text);
    List<Skipped> all = new ArrayList<>();
    for (ConditionalGroups.Group group : groups.all()) {
      String condition = groups.condition(group);
      if (readings.stream().noneMatch(group::isIn)
          && readings.stream().anyMatch(group::isReachedIn)
          && !condition.equals("#if 0")) {
        String lines =
            text.lines()
                .limit(group.endLine() - 1L)
                .skip(group.line() - 1L)
                .collect(Collectors.joining("\n"));
        all.add(
            new Skipped(
                condition, group.line(), group.endLine(), CLexer.words(condition + "\n" + lines)));
      }
    }
    return all;
  }
}
