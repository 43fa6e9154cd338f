package org.farkas.app.project.store;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.app.delivery.InputsFile;
import org.farkas.base.DiagnosticException;
import org.farkas.job.output.ResultFolders;
import org.farkas.replay.store.StoredSuite;
import org.farkas.replay.store.SuiteStore;
import org.farkas.source.EntryKind;
import org.jspecify.annotations.NullMarked;

/** Reads the tests that earlier runs have cached in the folder of a module. */
@NullMarked
public final class StoredEntries {
  private StoredEntries() {}

  /** The names of the prepared entries that they run, sorted. */
  public static List<String> in(Path moduleFolder) {
    return suites(moduleFolder)
        .flatMap(suite -> suite.tests().stream())
        .map(test -> test.inputs().kind())
        .filter(EntryKind::isPrepared)
        .map(EntryKind::name)
        .distinct()
        .sorted()
        .toList();
  }

  /** The tests of all its functions. */
  public static Stream<StoredSuite> suites(Path moduleFolder) {
    return ResultFolders.in(moduleFolder).stream().flatMap(function -> read(function).stream());
  }

  /** The tests in the folder of a function. */
  public static Optional<StoredSuite> read(Path function) {
    try {
      return Optional.of(function.resolve(InputsFile.PATH))
          .filter(Files::exists)
          .map(SuiteStore::read);
    } catch (DiagnosticException _) {
      return Optional.empty(); // the search of the function reports it
    }
  }
}
