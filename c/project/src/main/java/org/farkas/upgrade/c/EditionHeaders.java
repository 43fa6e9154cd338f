package org.farkas.upgrade.c;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.SortedMap;
import org.farkas.app.committed.RecordFile;
import org.farkas.app.committed.SuiteRecord;
import org.farkas.app.project.store.ModuleHeader;
import org.farkas.source.language.Language;
import org.farkas.upgrade.OldFolder;
import org.farkas.upgrade.Step;
import org.jspecify.annotations.NullMarked;

/**
 * Removes the edition of the C++ planner from the headers of records. A suite of the second edition
 * has stubs for value classes, so its header now says that.
 */
@NullMarked
final class EditionHeaders implements Step {
  private static final String EDITION = "edition";

  @Override
  public boolean isNeeded(Path out) {
    return !oldRecords(out).isEmpty();
  }

  @Override
  public void convert(OldFolder folder) {
    oldRecords(folder.out())
        .forEach(
            (name, record) -> {
              ObjectNode header = record.header();
              if (header.remove(EDITION).asText().equals("SECOND")
                  && Language.of(Path.of(header.path("file").asText())) == Language.CPP) {
                keepStubsOfValueClasses(header);
              }
              folder.store(folder.out().resolve(RecordFile.path(name)), RecordFile.text(record));
            });
  }

  /** The real classes would be defined a second time beside the stubs of the suite. */
  static void keepStubsOfValueClasses(ObjectNode header) {
    if (header
        .path("stubbed")
        .valueStream()
        .noneMatch(it -> it.asText().equals(ModuleHeader.VALUE_CLASSES))) {
      header.withArrayProperty("stubbed").add(ModuleHeader.VALUE_CLASSES);
    }
  }

  private static SortedMap<String, SuiteRecord> oldRecords(Path out) {
    SortedMap<String, SuiteRecord> records = RecordFile.in(out);
    records.values().removeIf(it -> !it.header().has(EDITION));
    return records;
  }
}
