package org.farkas.app.project.callees;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.base.Reachable;
import org.farkas.frontend.scan.ScannedFile;
import org.jspecify.annotations.NullMarked;

/** The texts of a project's C++ files, each scanned once. Safe for several threads. */
@NullMarked
final class SourceScans {
  private final Path root;
  private final Map<Path, ScannedFile> scanned = new ConcurrentHashMap<>();

  SourceScans(Path root) {
    this.root = root;
  }

  Path path(ModuleSource source) {
    return root.resolve(source.file()).normalize();
  }

  ScannedFile of(Path file) {
    return scanned.computeIfAbsent(file, ScannedFile::of);
  }

  /** One kind of names, from several files. */
  Set<String> all(Collection<Path> files, Function<ScannedFile, Set<String>> kind) {
    return files.stream()
        .flatMap(it -> kind.apply(of(it)).stream())
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** The absolute paths of a file and of the project's headers that it may include. */
  List<Path> withHeaders(ModuleSource source) {
    List<Path> folders =
        source.joinedFlags(LinkWrappers.FOLDERS).stream()
            .map(flag -> root.resolve(flag.replaceFirst(LinkWrappers.FOLDERS, "")))
            .toList();
    return Reachable.from(
        path(source),
        file ->
            of(file).includes().stream()
                .flatMap(
                    name ->
                        Stream.concat(Stream.of(file.resolveSibling("")), folders.stream())
                            .map(folder -> folder.resolve(name).normalize())
                            .filter(Files::isRegularFile)
                            .limit(1))
                .filter(header -> header.startsWith(root))
                .toList());
  }
}
