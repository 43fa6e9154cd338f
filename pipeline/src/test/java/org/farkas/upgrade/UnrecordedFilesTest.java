package org.farkas.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnrecordedFilesTest {
  @TempDir Path base;

  private Path file(String path, String text) throws IOException {
    Files.createDirectories(base.resolve(path).getParent());
    return Files.writeString(base.resolve(path), text);
  }

  @Test
  void theReportOfAnEarlierReleaseIsTakenOverWithoutTheUsersFiles() throws IOException {
    file("report/.farkas-results", "");
    file("report/evidence/SHA256SUMS", "0a1b  results/project.json\n");
    Path copy = file("report/evidence/results/project.json", "{}");
    Path page = file("report/source/pump.c.0123456789.html", "old");
    Path review = file("report/evidence/review.html", "mine");
    Path notes = file("report/source/notes.html", "mine");
    Path lcov = file("report/coverage.info", "old");
    new UnrecordedFiles(base.resolve("report")).record();
    OutputFolder report = new OutputFolder(base.resolve("report"), "", true);

    report.retain("source", Set.of());
    report.retain("evidence", Set.of());
    report.store(OutputFile.text("coverage.info", "new", false));

    assertThat(Set.of(copy, page)).noneMatch(Files::exists);
    assertThat(Set.of(review, notes)).allMatch(Files::exists);
    assertThat(lcov).hasContent("new");
  }
}
