package org.farkas.app.delivery;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.LocalDateTime;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.farkas.job.output.OutputFile;
import org.jspecify.annotations.NullMarked;

/** The zip file in which Test-Comp's validator, TestCov, takes a suite. */
@NullMarked
public final class TestCompArchive {
  /** The folder of the XML files, in the archive and beside it. */
  public static final String FOLDER = "test-suite";

  public static final String NAME = FOLDER + ".zip";

  /** A fixed time, so that equal suites give equal archives. */
  private static final LocalDateTime TIME = LocalDateTime.of(2000, 1, 1, 0, 0);

  private TestCompArchive() {}

  static OutputFile of(List<OutputFile> suite) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      for (OutputFile file : suite) {
        ZipEntry entry = new ZipEntry(file.path());
        entry.setTimeLocal(TIME);
        zip.putNextEntry(entry);
        zip.write(file.content());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new OutputFile(NAME, bytes.toByteArray(), true);
  }
}
