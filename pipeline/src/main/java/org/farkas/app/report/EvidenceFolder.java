package org.farkas.app.report;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.farkas.base.ContentHash;
import org.farkas.job.output.Manifest;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.report.coverage.Evidence;
import org.farkas.report.html.EvidencePages;
import org.jspecify.annotations.NullMarked;

/** Writes {@code OUT/report/evidence}; see {@code docs/guides/firmware-and-boards.md}. */
@NullMarked
final class EvidenceFolder {
  static final String NAME = "evidence";

  private EvidenceFolder() {}

  /**
   * Replaces the files of Farkas in the folder.
   *
   * @param copies by their paths, the contents of the output folder's files
   */
  static void write(OutputFolder reports, Evidence evidence, Map<String, byte[]> copies) {
    SortedMap<String, byte[]> files = new TreeMap<>();
    BiConsumer<String, String> add =
        (path, text) -> files.put(path, text.getBytes(StandardCharsets.UTF_8));
    copies.forEach((path, bytes) -> files.put(EvidencePages.RESULTS + path, bytes));
    EvidencePages.render(evidence, add);
    add.accept(
        "SOURCES.sha256",
        evidence.sources().stream()
            .flatMap(each -> each.tested().stream().map(hash -> line(hash, each.name())))
            .collect(Collectors.joining()));
    String sums =
        files.entrySet().stream()
            .map(each -> line(ContentHash.ofBytes(each.getValue()), each.getKey()))
            .collect(Collectors.joining());
    reports.retain(NAME, Set.of());
    reports.store(
        files.entrySet().stream()
            .map(it -> new OutputFile(NAME + "/" + it.getKey(), it.getValue(), false))
            .toList());
    // Marks the folder as output, so that a project run does not take the suites for sources.
    reports.store(OutputFile.text(NAME + "/" + Manifest.FILE_NAME, "{}\n", false));
    // Written last, so that an incomplete folder has no checksums.
    reports.store(OutputFile.text(NAME + "/SHA256SUMS", sums, false));
  }

  /** A line of {@code sha256sum}, which starts with a backslash if the name has escapes. */
  private static String line(String hash, String name) {
    String escaped = name.replace("\\", "\\\\").replace("\n", "\\n").replace("\r", "\\r");
    return (escaped.equals(name) ? "" : "\\") + hash + "  " + escaped + "\n";
  }
}
