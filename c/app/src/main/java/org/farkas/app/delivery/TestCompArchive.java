package org.farkas.app.delivery;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.farkas.job.output.OutputFile;
import org.jspecify.annotations.NullMarked;

/** The zip file in which Test-Comp's validator, TestCov, takes a suite. */
@NullMarked
public final class TestCompArchive {
  private static final String PATH = "tests/test-suite.zip";

  /** A fixed time, so that equal suites give equal archives. */
  private static final LocalDateTime TIME = LocalDateTime.of(2000, 1, 1, 0, 0);

  private TestCompArchive() {}

  /** An archive of the XML files among the delivered ones; empty if there are none. */
  public static Optional<OutputFile> of(List<OutputFile> delivered) {
    List<OutputFile> suite =
        delivered.stream().filter(file -> file.path().endsWith(".xml")).toList();
    if (suite.isEmpty()) {
      return Optional.empty();
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      for (OutputFile file : suite) {
        ZipEntry entry = new ZipEntry(file.path().replaceFirst("^tests/", "test-suite/"));
        entry.setTimeLocal(TIME);
        zip.putNextEntry(entry);
        zip.write(file.content());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Optional.of(new OutputFile(PATH, bytes.toByteArray(), true));
  }
}
