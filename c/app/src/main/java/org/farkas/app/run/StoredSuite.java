package org.farkas.app.run;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.app.delivery.ModuleState;
import org.farkas.base.ContentHash;
import org.farkas.base.ProjectFiles;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.report.LibraryReport;
import org.jspecify.annotations.NullMarked;

/**
 * A C or C++ suite in an output folder, with its build.
 *
 * @param results the folder of its module
 * @param tests the folder to which the paths of the build are relative
 */
@NullMarked
public record StoredSuite(Path results, Path tests, SuiteBuild build) {
  private static final Pattern CHECKSUM = Pattern.compile("([0-9a-f]{64})  (.+)");

  /** The suites of modules whose build is known. */
  public static List<StoredSuite> in(Path out) {
    return DeliveredSuite.in(out).stream()
        .filter(suite -> !suite.folder().equals(LibraryReport.FOLDER))
        .flatMap(suite -> of(out, suite).stream())
        .toList();
  }

  public static Optional<StoredSuite> of(Path out, DeliveredSuite suite) {
    Path folder = ProjectFiles.real(out);
    Path results = folder.resolve(suite.folder()).normalize();
    return ExtraSuite.in(out).stream()
        .filter(it -> it.file().equals(suite.file()))
        .map(it -> it.header().build())
        .findFirst()
        .or(() -> ModuleState.read(results).flatMap(state -> state.build().stream().findFirst()))
        .or(
            () ->
                StoredLibrary.in(out).stream()
                    .filter(it -> it.file().equals(suite.file()))
                    .map(StoredLibrary::build)
                    .findFirst())
        .filter(build -> !suite.isJava() && !build.parts().isEmpty())
        .map(
            build ->
                new StoredSuite(results, folder.resolve(suite.file()).resolveSibling(""), build));
  }

  /** A source file that has changed since the copy that this build of the suite compiles. */
  public Optional<String> changedOriginal(SuiteBuild variant) {
    if (variant.checksums().filter(it -> !Files.exists(tests.resolve(it))).isPresent()) {
      return Optional.of("the sources");
    }
    return checksums(variant)
        .filter(line -> !ContentHash.ofFile(tests.resolve(line.group(2))).equals(line.group(1)))
        .map(line -> line.group(2))
        .findFirst();
  }

  /** The files that this build of the suite compiles copies of. */
  Stream<String> originals(SuiteBuild variant) {
    return checksums(variant).map(line -> line.group(2));
  }

  private Stream<Matcher> checksums(SuiteBuild variant) {
    return variant.checksums().stream()
        .flatMap(file -> SourceHashes.text(tests.resolve(file)).lines())
        .map(CHECKSUM::matcher)
        .filter(Matcher::matches);
  }
}
