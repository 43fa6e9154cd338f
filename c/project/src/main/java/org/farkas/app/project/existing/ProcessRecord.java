package org.farkas.app.project.existing;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.farkas.base.ProjectFiles;
import org.jspecify.annotations.NullMarked;

/**
 * What the run time has noted of one process. The file {@code ID.process} describes it and its
 * ancestors. The file {@code ID.hits} has its exit code, and then the flags of all units.
 *
 * @param lineage the process, and then its ancestors
 */
@NullMarked
record ProcessRecord(List<Entry> lineage, Path hits) {
  /** The part of the hits that belongs to no unit. */
  static final int HEAD_BYTES = 4096;

  private static final String SUFFIX = ".process";

  /** A process with its working folder and its command line. */
  record Entry(String id, String folder, List<String> words) {}

  /** Reads all records in a folder. One that a kill has cut short is left out. */
  static List<ProcessRecord> readAll(Path folder) throws IOException {
    List<ProcessRecord> all = new ArrayList<>();
    for (Path file : ProjectFiles.below(folder, SUFFIX)) {
      String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
      List<Entry> lineage =
          Stream.of(text.split("\1\0"))
              .map(each -> List.of(each.split("\0")))
              .filter(each -> each.size() > 2)
              .map(each -> new Entry(each.get(0), each.get(1), each.subList(2, each.size())))
              .toList();
      Path hits = Path.of(file.toString().replaceFirst("\\.process$", ".hits"));
      if (!lineage.isEmpty() && Files.exists(hits)) {
        all.add(new ProcessRecord(lineage, hits));
      }
    }
    return all;
  }

  Entry process() {
    return lineage.getFirst();
  }

  /** Whether it has loaded an instrumented file. */
  boolean hasUnits() {
    return hits.toFile().length() > HEAD_BYTES;
  }

  /** Empty if it was killed, has crashed, or is no program that the build has linked. */
  OptionalInt exitCode() throws IOException {
    try (InputStream in = Files.newInputStream(hits)) {
      return in.read() == 1 ? OptionalInt.of(in.read()) : OptionalInt.empty();
    }
  }

  /** Adds the flags that are set, by their offsets. */
  void addHitsTo(BitSet offsets) throws IOException {
    byte[] bytes = Files.readAllBytes(hits);
    for (int i = HEAD_BYTES; i < bytes.length; i++) {
      if (bytes[i] != 0) {
        offsets.set(i);
      }
    }
  }
}
