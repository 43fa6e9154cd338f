package org.farkas.app.project.callees;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.exec.library.MathRanges;
import org.farkas.frontend.scan.Declaration;
import org.farkas.frontend.scan.ScannedFile;
import org.farkas.source.SourceWords;
import org.farkas.source.cpp.IncludedSource;
import org.jspecify.annotations.NullMarked;

/**
 * Puts further files into the translation unit of a module, so that they keep their meaning. A
 * clash that makes the compiler refuse the text need not be found here.
 */
@NullMarked
final class UnityBuild {
  private final SourceScans scans;
  private final DefinitionIndex index;
  private final ModuleSource module;

  /** The files and headers that the unit has so far. */
  private final Set<Path> earlier;

  private final List<IncludedSource> included = new ArrayList<>();
  private final List<ModuleSource> sources = new ArrayList<>();

  UnityBuild(SourceScans scans, DefinitionIndex index, ModuleSource module) {
    this.scans = scans;
    this.index = index;
    this.module = module;
    this.earlier = new HashSet<>(scans.withHeaders(module));
  }

  LinkWrappers link() {
    return new LinkWrappers(
        List.of(),
        LinkWrappers.furtherFolders(sources.stream(), module),
        Map.of(),
        List.copyOf(included));
  }

  /** Appends a file, or returns a name that could mean something else to it here. */
  Optional<String> add(ModuleSource source) {
    Path file = scans.path(source);
    List<Path> own = scans.withHeaders(source);
    List<Path> foreign = earlier.stream().filter(it -> !own.contains(it)).toList();
    Set<String> words =
        scans.all(own.stream().filter(it -> !earlier.contains(it)).toList(), ScannedFile::words);
    Set<String> ofHeaders =
        scans.all(own.stream().filter(it -> !it.equals(file)).toList(), ScannedFile::words);
    ScannedFile text = scans.of(file);

    Set<String> renamed = declared(List.of(file), _ -> true);
    renamed.retainAll(declared(foreign, _ -> true));
    renamed.removeIf(it -> ofHeaders.contains(it) || text.members().contains(it));

    Set<String> undefined = new TreeSet<>(scans.all(foreign, ScannedFile::macros));
    undefined.retainAll(words);
    // The definition of a shared header or of a flag would be lost.
    Set<String> shared =
        scans.all(own.stream().filter(earlier::contains).toList(), ScannedFile::macros);
    shared.addAll(SourceWords.of(List.of(), source.validFlags()).macros());

    Optional<String> clash =
        Stream.of(
                overloads(text, foreign, own, ofHeaders).filter(it -> !renamed.contains(it)),
                undefined.stream().filter(shared::contains),
                differentMacros(source).filter(words::contains))
            .flatMap(it -> it)
            .findFirst();
    if (clash.isEmpty()) {
      included.add(
          new IncludedSource(
              scans.path(module).resolveSibling("").relativize(file).toString(),
              List.copyOf(renamed),
              List.copyOf(undefined)));
      sources.add(source);
      earlier.addAll(own);
    }
    return clash;
  }

  /** The functions that a file calls, and to which the foreign files may add overloads. */
  private Stream<String> overloads(
      ScannedFile text, List<Path> foreign, List<Path> own, Set<String> ofHeaders) {
    Set<String> free = declared(own, _ -> true);
    Set<List<String>> known =
        own.stream()
            .flatMap(it -> index.declaredIn(it).stream())
            .map(Declaration::head)
            .collect(Collectors.toSet());
    Set<String> added =
        declared(foreign, it -> it.head().contains("(") && !known.contains(it.head()));
    added.removeIf(it -> ofHeaders.contains(it) && !free.contains(it)); // a member hides them
    if (usesStd(foreign) && !usesStd(own)) {
      added.addAll(MathRanges.functions());
      added.addAll(List.of("abs", "pow"));
    }
    return added.stream().filter(text.called()::contains);
  }

  private boolean usesStd(List<Path> files) {
    return files.stream().map(scans::of).anyMatch(ScannedFile::usesStd);
  }

  private Set<String> declared(List<Path> files, Predicate<Declaration> kind) {
    return files.stream()
        .flatMap(it -> index.declaredIn(it).stream())
        .filter(kind)
        .flatMap(it -> it.name().stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The macros that the build sets differently for a file and for the module. */
  private Stream<String> differentMacros(ModuleSource source) {
    List<String> one = source.joinedFlags(LinkWrappers.MACROS);
    List<String> other = module.joinedFlags(LinkWrappers.MACROS);
    return Stream.concat(one.stream(), other.stream())
        .filter(it -> one.contains(it) != other.contains(it))
        .map(LinkWrappers::macro);
  }
}
