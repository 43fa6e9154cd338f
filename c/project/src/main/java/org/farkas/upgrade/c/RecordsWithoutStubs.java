package org.farkas.upgrade.c;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.farkas.app.committed.RecordFile;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.app.run.StoredLibrary;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.upgrade.OldFolder;
import org.farkas.upgrade.Step;
import org.jspecify.annotations.NullMarked;

/**
 * Enters the stubs of a library suite in its record. Releases before 0.2.0 replaced more functions
 * of the system, and the committed tests rely on that.
 */
@NullMarked
final class RecordsWithoutStubs implements Step {

  private static final Pattern ALIAS =
      Pattern.compile("(?m)^__asm__\\(\"(\\w+) = (farkas_system_\\w+)\"\\);");

  @Override
  public boolean isNeeded(Path out) {
    return !old(out).isEmpty();
  }

  private static List<StoredLibrary> old(Path out) {
    return StoredLibrary.in(out).stream()
        .filter(it -> !it.record().header().has(StoredLibrary.TERMS))
        .toList();
  }

  @Override
  public void convert(OldFolder folder) {
    for (StoredLibrary each : old(folder.out())) {
      Map<String, String> stubs = new TreeMap<>();
      Path header = folder.out().resolve(ProjectLayout.TESTS + "/stubs_" + each.unit() + ".h");
      ALIAS
          .matcher(ProjectFiles.text(header, StandardCharsets.ISO_8859_1))
          .results()
          .forEach(it -> stubs.put(it.group(1), it.group(2)));
      each.record()
          .header()
          .set(
              StoredLibrary.TERMS,
              RecordJson.node(new StoredLibrary.Terms(stubs, List.of(), Map.of())));
      folder.store(
          folder.out().resolve(RecordFile.path(each.unit())), RecordFile.text(each.record()));
    }
  }
}
