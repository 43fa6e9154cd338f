package org.farkas.app.c;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.farkas.app.GeneratedFrom;
import org.farkas.app.SourceRequest;
import org.farkas.app.UnitEngine;
import org.farkas.app.delivery.InputsFile;
import org.farkas.app.report.ResultLanguage;
import org.farkas.base.ContentHash;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.frontend.clang.driver.HarmlessFlags;
import org.farkas.replay.store.StoredSuite;
import org.farkas.replay.store.SuiteStore;
import org.farkas.source.entries.EntryRequest;
import org.farkas.source.language.Language;
import org.farkas.source.marks.MarkRequest;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the headers and linked files of a stored function. Its {@code inputs.json} has only one
 * hash of them all, so the source is read again. If that hash is the same, so is each file.
 */
@NullMarked
public final class IncludedFiles {
  private static final String NOT_COMPARED =
      "Its headers and linked files were not compared, because ";

  private final UnitEngine.Factory engines;
  private final Map<SourceRequest, Current> read = new HashMap<>();

  /** The files of a program as they are now, and the hash of those other than the tested one. */
  private record Current(String hash, Set<Path> files) {}

  public IncludedFiles(UnitEngine.Factory engines) {
    this.engines = engines;
  }

  /** The files of the suite in a function's folder. */
  ResultLanguage.Dependencies of(Path folder) {
    try {
      StoredSuite suite = SuiteStore.read(folder.resolve(InputsFile.PATH));
      String stored = suite.settings().getOrDefault(InputsFile.OTHERS_HASH, "");
      if (stored.equals(new ContentHash().toString())) {
        return ResultLanguage.Dependencies.NONE;
      }
      Optional<String> flag = HarmlessFlags.firstOther(suite.flags(), Language.of(suite.file()));
      if (flag.isPresent()) {
        return unknown(
            NOT_COMPARED + "the flag " + flag.get() + " may make clang run or write something.");
      }
      Current current = read.computeIfAbsent(request(suite, folder), this::read);
      if (!current.hash().equals(stored)) {
        return unknown("A header or a linked file has changed since it was tested.");
      }
      return new ResultLanguage.Dependencies(
          current.files().stream()
              .filter(Files::isRegularFile) // generated files are gone with the engine
              .map(ProjectFiles::real)
              .distinct()
              .collect(Collectors.toMap(Path::toString, ContentHash::ofFile)),
          "");
    } catch (DiagnosticException e) {
      return unknown(NOT_COMPARED + e.diagnostic().message().lines().findFirst().orElse(""));
    }
  }

  private static ResultLanguage.Dependencies unknown(String problem) {
    return new ResultLanguage.Dependencies(Map.of(), problem);
  }

  private static SourceRequest request(StoredSuite suite, Path folder) {
    GeneratedFrom origin = InputsFile.origin(suite, folder);
    Function<Path, Path> found =
        name ->
            origin
                .find(name)
                .orElseThrow(
                    () -> DiagnosticException.user("file-missing", name + " was not found.", ""));
    return new SourceRequest(
        found.apply(suite.file()),
        suite
            .settings()
            .getOrDefault(InputsFile.OTHERS, "")
            .lines()
            .map(Path::of)
            .map(found)
            .toList(),
        origin.flags(suite.flags()),
        new MarkRequest(Set.of()),
        EntryRequest.DIRECT.with(suite.cpp()),
        Boolean.parseBoolean(suite.settings().get(InputsFile.WRAP)),
        false);
  }

  private Current read(SourceRequest request) {
    try (UnitEngine engine =
        engines.open(request.withEntries(request.entries().only(_ -> false)))) {
      Set<Path> files = new HashSet<>(engine.userFiles());
      files.removeIf(file -> ProjectFiles.real(file).equals(ProjectFiles.real(request.file())));
      return new Current(engine.othersHash(), files);
    }
  }
}
