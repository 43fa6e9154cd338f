package org.farkas.app.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.ContentHash;
import org.farkas.base.ProjectFiles;
import org.farkas.report.coverage.SourceText;
import org.farkas.report.json.ResultJson;
import org.jspecify.annotations.NullMarked;

/** Finds the source files of results, and gives each file one name for all results. */
@NullMarked
final class SourceFiles {
  private final Optional<Path> sourceRoot;
  private final Map<Use, Path> found = new HashMap<>();
  private final Map<Path, String> currentHashes = new HashMap<>();

  /** By file, the hash of the version that the report is about. */
  private final Map<Path, String> testedHashes = new HashMap<>();

  private final Path root;

  private record Use(StoredUnit unit, String name) {}

  /**
   * Finds the files.
   *
   * @param sourceRoot where the user says that they are
   */
  SourceFiles(List<StoredUnit> units, Optional<Path> sourceRoot, Path out) {
    this.sourceRoot = sourceRoot;
    // The version on disk wins over the others; if no result is about it, the newest result does.
    Comparator<StoredUnit> age =
        Comparator.comparingLong(
            unit -> unit.folder().resolve(ResultJson.FILE_NAME).toFile().lastModified());
    for (StoredUnit unit : units.stream().sorted(age).toList()) {
      unit.hashes()
          .forEach(
              (name, hash) -> {
                Path file = find(unit, name);
                testedHashes.merge(
                    file, hash, (older, newer) -> older.equals(hash(file)) ? older : newer);
              });
    }
    this.root =
        units.stream()
            .flatMap(unit -> testedFiles(unit, out))
            .filter(Files::isRegularFile)
            .map(SourceFiles::projectRoot)
            .reduce(SourceFiles::commonFolder)
            .orElse(ProjectFiles.real(sourceRoot.orElse(out.resolve(".."))));
  }

  /** The source that Farkas generates for a header says nothing about the project's root. */
  private Stream<Path> testedFiles(StoredUnit unit, Path out) {
    Path file = find(unit, unit.file());
    return file.startsWith(ProjectFiles.real(out).resolve("generated/headers"))
        ? unit.bodies().stream().map(body -> find(unit, body.file()))
        : Stream.of(file);
  }

  /** The folder from which the report names files: usually the root of the repository. */
  Path root() {
    return root;
  }

  /** The real path of a file that a result names; the name itself if there is no such file. */
  Path find(StoredUnit unit, String name) {
    return found.computeIfAbsent(new Use(unit, name), this::search);
  }

  /** The same for a file of the project that no result needs to name. */
  Path findInProject(List<StoredUnit> units, String name) {
    return Stream.concat(
            units.stream().map(unit -> search(new Use(unit, name))).filter(Path::isAbsolute),
            Stream.of(root.resolve(name.replace('\0', '?')).normalize()))
        .filter(Files::isRegularFile)
        .findFirst()
        .orElse(Path.of(name.replace('\0', '?')));
  }

  private Path search(Use use) {
    Path name = Path.of(use.name().replace('\0', '?'));
    Stream<Path> moved =
        sourceRoot.stream()
            .flatMap(
                folder ->
                    IntStream.range(0, name.getNameCount())
                        .mapToObj(i -> folder.resolve(name.subpath(i, name.getNameCount()))));
    List<Path> candidates =
        Stream.concat(moved, use.unit().roots().stream().map(folder -> folder.resolve(name)))
            .filter(Files::isRegularFile)
            .map(ProjectFiles::real)
            .toList();
    String wanted = use.unit().hashes().get(use.name());
    return candidates.stream()
        .filter(each -> hash(each).equals(wanted))
        .findFirst()
        .or(() -> candidates.stream().findFirst())
        .orElse(name.normalize());
  }

  String name(Path file) {
    return (file.isAbsolute() && Files.exists(file) ? root.relativize(file) : file).toString();
  }

  /** A file of which this result tested another version than the report is about. */
  Optional<Path> outdatedIn(StoredUnit unit) {
    return unit.hashes().entrySet().stream()
        .filter(each -> !each.getValue().equals(testedHashes.get(find(unit, each.getKey()))))
        .map(each -> find(unit, each.getKey()))
        .findFirst();
  }

  /**
   * The text of a file, if it is still the tested version.
   *
   * @param awaitsAccept whether the last run kept older results, because behaviour has changed
   */
  SourceText read(Path file, boolean awaitsAccept) {
    String tested = testedHashes.getOrDefault(file, "");
    Optional<byte[]> bytes = bytes(file);
    if (bytes.isEmpty()) {
      return SourceText.unavailable(
          tested,
          "The source file was not found. Give its folder to farkas report with --source-root.");
    }
    String advice =
        awaitsAccept
            ? "If the changed behaviour is intended, run farkas generate with --accept."
            : "Run farkas generate again.";
    return tested.isEmpty() || tested.equals(ContentHash.ofBytes(bytes.get()))
        ? SourceText.of(tested, bytes.get())
        : SourceText.unavailable(
            tested, "The source file has changed since it was tested. " + advice);
  }

  private String hash(Path file) {
    return currentHashes.computeIfAbsent(
        file, _ -> bytes(file).map(ContentHash::ofBytes).orElse(""));
  }

  private static Optional<byte[]> bytes(Path file) {
    try {
      return Files.isRegularFile(file) ? Optional.of(Files.readAllBytes(file)) : Optional.empty();
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  private static Path projectRoot(Path file) {
    int depth = Path.of(ProjectFiles.name(file)).getNameCount();
    return file.resolve("../".repeat(depth)).normalize();
  }

  private static Path commonFolder(Path one, Path other) {
    return other.startsWith(one) ? one : commonFolder(one.resolve("..").normalize(), other);
  }
}
