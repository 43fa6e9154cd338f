package org.farkas.upgrade.jvm;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.app.committed.RecordFile;
import org.farkas.app.committed.SuiteRecord;
import org.farkas.app.jvm.StoredClass;
import org.farkas.app.jvm.kept.ClassFiles;
import org.farkas.job.output.EditableFiles;
import org.farkas.job.output.ResultFolders;
import org.farkas.report.ModuleReport;
import org.farkas.upgrade.OldFolder;
import org.farkas.upgrade.Step;
import org.jspecify.annotations.NullMarked;

/**
 * Gives each Java suite the record of its tests. Runs of a single class wrote none, and nor did the
 * first project runs. The manifest tells only whether a file was edited, so all tests of an edited
 * file become the team's.
 */
@NullMarked
final class SuiteRecords implements Step {
  /** A generated test class in the folder of its class. */
  private record TestFile(Path folder, boolean findings) {
    String className() {
      return String.valueOf(folder.getFileName());
    }

    Path record() {
      return folder.resolve(ClassFiles.recordName(findings));
    }

    String path() {
      return ClassFiles.path(className(), findings);
    }

    /** A class without tests needs its record too, or its suite would count as missing. */
    boolean lacksRecord() {
      return !Files.exists(record())
          && (Files.exists(folder.resolve(path())) || (!findings && isOfSingleClass(folder)));
    }
  }

  /** Only the classes of a project run had a {@code module.json}. */
  static boolean isOfSingleClass(Path folder) {
    return Files.exists(folder.resolve(StoredClass.FILE_NAME))
        && !Files.exists(folder.resolve(ModuleReport.FILE_NAME));
  }

  private static List<TestFile> withoutRecord(Path out) {
    return ResultFolders.in(out).stream()
        .flatMap(it -> Stream.of(new TestFile(it, false), new TestFile(it, true)))
        .filter(TestFile::lacksRecord)
        .toList();
  }

  @Override
  public boolean isNeeded(Path out) {
    return !withoutRecord(out).isEmpty();
  }

  @Override
  public void convert(OldFolder folder) {
    for (TestFile each : withoutRecord(folder.out())) {
      SuiteRecord record =
          new EditableFiles(each.folder(), false).isEdited(each.path())
              ? SuiteRecord.empty()
              : SuiteRecord.ofGenerated(
                  ClassFiles.in(each.folder(), each.className()).text(each.findings()));
      folder.store(each.record(), RecordFile.text(record));
    }
  }
}
