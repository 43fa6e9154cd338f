package org.farkas.app.project.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.app.delivery.InputsFile;
import org.farkas.base.DiagnosticException;
import org.farkas.replay.store.SuiteStore;
import org.farkas.source.EntryKind;
import org.jspecify.annotations.NullMarked;

/** Finds the prepared entries that the stored tests of a module run. */
@NullMarked
public final class StoredEntries {
  private StoredEntries() {}

  /** Their names, sorted. An unreadable suite is reported when its function is searched. */
  public static List<String> in(Path moduleFolder) {
    try (Stream<Path> functions = Files.list(moduleFolder)) {
      return functions
          .map(each -> each.resolve(InputsFile.PATH))
          .filter(Files::isRegularFile)
          .flatMap(StoredEntries::of)
          .distinct()
          .sorted()
          .toList();
    } catch (IOException _) {
      return List.of();
    }
  }

  private static Stream<String> of(Path suite) {
    try {
      return SuiteStore.read(suite).tests().stream()
          .map(test -> test.inputs().layout().function())
          .filter(entry -> EntryKind.of(entry).isPrepared());
    } catch (DiagnosticException _) {
      return Stream.of();
    }
  }
}
