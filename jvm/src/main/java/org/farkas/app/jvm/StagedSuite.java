package org.farkas.app.jvm;

import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.farkas.app.committed.Backup;
import org.farkas.app.jvm.install.TestFolder;
import org.farkas.app.jvm.kept.ClassFiles;
import org.farkas.base.DiagnosticException;
import org.jspecify.annotations.NullMarked;

/** A suite in its test folder that can still be taken back. */
@NullMarked
final class StagedSuite {
  final ProjectClass owner;
  final TestFolder folder;
  final String className;
  TestFolder.Effect effect = TestFolder.Effect.NONE;

  private final Backup backup;
  private final Set<String> installedBefore;

  StagedSuite(ProjectClass owner, TestFolder folder) {
    this.owner = owner;
    this.folder = folder;
    this.className = owner.entry().name();
    this.backup = new Backup(folder.files(className));
    this.installedBefore = folder.runningTests(owner.files());
  }

  Path file() {
    return folder.file(className);
  }

  Optional<String> text() {
    return Optional.ofNullable(owner.files().sources().get(StoredClass.suitePath(className)));
  }

  /** The installed tests that the new suite lacks, although the run has never seen them. */
  List<String> lostTests() {
    ClassFiles own = owner.files();
    Set<String> accounted = new HashSet<>(owner.earlierTests());
    accounted.addAll(own.text(false).tests());
    return folder.installed(own).stream()
        .flatMap(it -> it.text(false).tests().stream())
        .filter(it -> !accounted.contains(it))
        .toList();
  }

  /** Writes the suite as it is now, in place of what was there before this run. */
  void write() {
    restore();
    try {
      effect = folder.put(className, text(), owner.files().record(false));
    } catch (DiagnosticException e) {
      backup.restore();
      throw e;
    }
  }

  void restore() {
    if (isChanged() || effect == TestFolder.Effect.REMOVED) {
      backup.restore();
      effect = TestFolder.Effect.NONE;
    }
  }

  boolean isChanged() {
    return effect == TestFolder.Effect.ADDED || effect == TestFolder.Effect.REPLACED;
  }

  boolean isInstalled() {
    return isChanged() || effect == TestFolder.Effect.UNCHANGED;
  }

  /** Drops tests, unless one of them was installed before. */
  boolean drop(Set<String> tests, String why) {
    return Collections.disjoint(installedBefore, tests) && owner.drop(tests, why);
  }
}
