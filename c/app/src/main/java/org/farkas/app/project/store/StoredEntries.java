package org.farkas.app.project.store;

import java.nio.file.Path;
import java.util.List;
import org.farkas.job.output.ResultFolders;
import org.farkas.source.EntryKind;
import org.jspecify.annotations.NullMarked;

/** Finds the prepared entries that the stored tests of a module run. */
@NullMarked
public final class StoredEntries {
  private StoredEntries() {}

  /** Their names, sorted. An unreadable suite is reported when its function is searched. */
  public static List<String> in(Path moduleFolder) {
    return ResultFolders.in(moduleFolder).stream()
        .flatMap(function -> CommittedTests.read(function).stream())
        .flatMap(suite -> suite.tests().stream())
        .map(test -> test.inputs().kind())
        .filter(EntryKind::isPrepared)
        .map(EntryKind::name)
        .distinct()
        .sorted()
        .toList();
  }
}
