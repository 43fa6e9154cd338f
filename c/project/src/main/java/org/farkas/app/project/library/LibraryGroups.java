package org.farkas.app.project.library;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.farkas.app.project.existing.HeaderHosts;
import org.farkas.app.project.sources.BuildTarget;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.replay.run.SymbolTable;
import org.jspecify.annotations.NullMarked;

/** Divides compiled files into programs. Targets of the build that call each other make one. */
@NullMarked
final class LibraryGroups {
  private LibraryGroups() {}

  /**
   * The files of the project's libraries; if it has none, all. A library of headers does without
   * the copied ones, which serve its tests and programs.
   */
  static List<ModuleSource> candidates(
      List<ModuleSource> sources,
      Function<ModuleSource, BuildTarget> targets,
      Predicate<ModuleSource> isMeasured) {
    List<ModuleSource> ofLibraries =
        sources.stream()
            .filter(
                it ->
                    switch (targets.apply(it).kind()) {
                      case LIBRARY, DEPENDENCY -> true;
                      case UNKNOWN ->
                          it.file().startsWith("lib")
                              && sources.stream()
                                  .noneMatch(other -> other.file().startsWith("src"));
                      case PROGRAM, EXAMPLE, TEST -> false;
                    })
            .toList();
    if (ofLibraries.isEmpty()) {
      return sources;
    }
    boolean hasOnlyHeaders =
        ofLibraries.stream().noneMatch(isMeasured)
            && sources.stream().anyMatch(it -> HeaderHosts.isHost(it.file()));
    return hasOnlyHeaders ? sources.stream().filter(isMeasured).toList() : ofLibraries;
  }

  /** By name. A file is left out of a group that already defines one of its symbols. */
  static SequencedMap<String, List<LibraryFile>> of(
      List<LibraryFile> files, Function<ModuleSource, BuildTarget> targets) {
    SequencedMap<String, List<LibraryFile>> groups = new TreeMap<>();
    for (LibraryFile each :
        files.stream().sorted(Comparator.comparing(LibraryFile::hasMain)).toList()) {
      // Some builds make no library, and only link its files into tests and examples.
      BuildTarget target = targets.apply(each.source());
      List<LibraryFile> group =
          groups.computeIfAbsent(target.isProduct() ? target.name() : "", _ -> new ArrayList<>());
      if (!share(group, SymbolTable.Linkage::strong, List.of(each))) {
        group.add(each);
      }
    }
    for (String name : List.copyOf(groups.reversed().keySet())) {
      List<LibraryFile> own = groups.getOrDefault(name, List.of());
      groups.entrySet().stream()
          .filter(it -> !it.getKey().equals(name))
          .map(Map.Entry::getValue)
          .filter(
              it ->
                  (share(own, SymbolTable.Linkage::needed, it)
                          || share(it, SymbolTable.Linkage::needed, own))
                      && !share(own, SymbolTable.Linkage::strong, it))
          .findFirst()
          .ifPresent(it -> it.addAll(groups.remove(name)));
    }
    return groups;
  }

  /** Those of some late files that define no symbol a second time. */
  static List<LibraryFile> joining(List<LibraryFile> late, List<LibraryFile> group) {
    List<LibraryFile> all = new ArrayList<>(group);
    for (LibraryFile each : late) {
      if (!share(all, SymbolTable.Linkage::strong, List.of(each))) {
        all.add(each);
      }
    }
    return all.subList(group.size(), all.size());
  }

  /** The files of a C++ library, and after them the C files that they need. */
  static List<LibraryFile> withNeeded(List<LibraryFile> own, List<LibraryFile> ofC) {
    List<LibraryFile> all = new ArrayList<>(own);
    for (int count = 0; count < all.size(); ) {
      count = all.size();
      for (LibraryFile each : ofC) {
        if (share(all, SymbolTable.Linkage::needed, List.of(each))
            && !share(all, SymbolTable.Linkage::strong, List.of(each))) {
          all.add(each);
        }
      }
    }
    return all;
  }

  private static boolean share(
      List<LibraryFile> files,
      Function<SymbolTable.Linkage, Set<String>> symbols,
      List<LibraryFile> definers) {
    return files.stream()
        .anyMatch(
            one ->
                definers.stream()
                    .anyMatch(
                        other ->
                            !Collections.disjoint(
                                symbols.apply(one.symbols()), other.symbols().strong())));
  }
}
