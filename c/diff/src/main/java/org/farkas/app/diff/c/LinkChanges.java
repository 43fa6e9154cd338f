package org.farkas.app.diff.c;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.farkas.cfg.linked.ChangedSymbols;
import org.farkas.ir.Definition;
import org.farkas.report.DiffReport.Compared;
import org.farkas.report.DiffReport.Place;
import org.jspecify.annotations.NullMarked;

/** Gives a row to compiled code and data that is reached in other ways than by a compared call. */
@NullMarked
record LinkChanges(ProjectDiff project) {
  void report(List<Path> touched) {
    for (Path file : touched) {
      List<FileCode> was = project.before.code(Set.of(file));
      List<FileCode> now = project.after.code(Set.of(file));
      ChangedSymbols changes = new ChangedSymbols(FileCode.joined(was), FileCode.joined(now));
      for (String name : changes.affected(project.same)) {
        if (name.matches(".*:llvm\\..*")) {
          project.job.leaveOpen(
              name.endsWith("used") ? "(data for the linker)" : "(start-up code)",
              file,
              0,
              "constructors, tables in sections and assembly outside functions are not compared");
        } else if (!name.startsWith("_ZT")) {
          was.stream().filter(it -> it.exports(name)).forEach(it -> kept(name, it, file));
          now.stream()
              .filter(it -> it.exports(name) && !isKept(name, was))
              .forEach(it -> added(name, it, file));
        }
      }
    }
  }

  private static boolean isKept(String name, List<FileCode> before) {
    return before.stream().anyMatch(it -> it.exports(name));
  }

  /** Other programs may use a variable, an alias, or a function that the front end overlooks. */
  private void kept(String name, FileCode old, Path file) {
    Definition was = Objects.requireNonNull(old.definitions().get(name));
    List<Path> homes = project.after.exporters(name);
    boolean stays = homes.contains(file);
    Place place = project.place(stays ? project.after.code(file) : old, file, name);
    if (was.is(Definition.Trait.FUNCTION)) {
      // Removed and moved functions have their rows.
      if (stays
          && !project.paired.contains(name)
          && !project.job.hasRow(
              it -> it.place().line() == place.line() && it.place().file().equals(place.file()))) {
        open(place, "its code has changed, and Farkas cannot compare this kind of function");
      }
    } else if (stays
        || project.after.code(homes).stream()
            .noneMatch(
                it ->
                    Objects.requireNonNull(it.definitions().get(name)).hash().equals(was.hash()))) {
      open(place, "its definition has changed, and other programs may use it");
    }
  }

  /** It may replace a weak definition, or one of a library. */
  private void added(String name, FileCode code, Path file) {
    if (!ProjectDiff.hasMoved(project.after, project.before, name)
        && project.before.compiled.values().stream()
            .anyMatch(
                it ->
                    it.bitcode().symbols().needed().contains(name)
                        || Optional.ofNullable(it.definitions().get(name))
                            .filter(old -> old.is(Definition.Trait.REPLACEABLE))
                            .isPresent())) {
      open(
          project.place(code, file, name),
          "it is new, and existing uses of its name may now reach it");
    }
  }

  private void open(Place place, String reason) {
    project.job.add(Compared.open(place, reason, Map.of()));
  }
}
