package org.farkas.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.base.OwnedFiles;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.job.output.OutputFolder;
import org.farkas.job.output.OutputLayout;
import org.farkas.report.json.DiffJson;
import org.jspecify.annotations.NullMarked;

/**
 * Gives a report or a comparison of an earlier release the record of its files, without which
 * {@link OwnedFiles} would not replace them. That record is never committed.
 */
@NullMarked
record UnrecordedFiles(Path folder) {
  private static final Pattern OF_REPORT =
      Pattern.compile(
          "index\\.html|report\\.(css|js)|source/.+\\.\\p{XDigit}{10}\\.html"
              + "|coverage(-mcdc)?\\.info|(cobertura|junit)\\.xml|findings\\.sarif");

  private static final Pattern OF_DIFF =
      Pattern.compile(
          "diff\\.(html|json|md|sarif)|differences/(certificates/.+\\.json|generated/.+"
              + "|tests/((board|host)_[^/]+/.+|farkas_[^/]+))");

  /** These files of a comparison are from Farkas only if they say so. */
  private static final Pattern SIGNED_OF_DIFF =
      Pattern.compile("differences/.+\\.(c|cpp|h|java|mk)|.+/Makefile");

  void record() {
    if (Files.exists(folder.resolve(OwnedFiles.RECORD))) {
      return;
    }
    try {
      OwnedFiles.in(folder, OwnedFiles.Evidence.NONE).adopt(own());
    } catch (IOException e) {
      throw new OutputFolder(folder, "", true).notWritable(e);
    }
  }

  private List<String> own() {
    if (Files.exists(folder.resolve(OutputLayout.REPORT_STAMP))) {
      return Stream.concat(all().filter(OF_REPORT.asMatchPredicate()), evidence()).toList();
    }
    JsonNode diff = RecordJson.tree(folder.resolve(DiffJson.FILE_NAME));
    return diff.has("format") && diff.has("functions")
        ? all().filter(this::isOfDiff).toList()
        : List.of();
  }

  private boolean isOfDiff(String path) {
    return OF_DIFF.matcher(path).matches()
        || (SIGNED_OF_DIFF.matcher(path).matches() && OutputLayout.isSigned(folder.resolve(path)));
  }

  /** The checksums of the evidence name all its files. */
  private Stream<String> evidence() {
    String sums = "evidence/SHA256SUMS";
    return Stream.concat(
        Stream.of(sums).filter(it -> Files.exists(folder.resolve(it))),
        ProjectFiles.text(folder.resolve(sums), StandardCharsets.UTF_8)
            .lines()
            .map(line -> "evidence/" + line.replaceFirst("^\\S+ +", "")));
  }

  private Stream<String> all() {
    return ProjectFiles.below(folder, "").stream().map(it -> folder.relativize(it).toString());
  }
}
