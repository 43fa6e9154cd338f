package org.farkas.job;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.farkas.base.ProjectFiles;

/**
 * The peak of the resident memory of this process and its living descendants, as Linux counts it.
 */
public final class PeakMemory {
  private PeakMemory() {}

  /**
   * The sum of the single peaks: an upper bound of the tree's. 0 where Linux' procfs is missing.
   */
  public static long bytes() {
    ProcessHandle self = ProcessHandle.current();
    return Stream.concat(Stream.of(self), self.descendants())
        .mapToLong(process -> peak(Path.of("/proc", String.valueOf(process.pid()), "status")))
        .sum();
  }

  private static long peak(Path status) {
    // The text is empty if the process is gone, or if there is no procfs.
    return ProjectFiles.text(status, StandardCharsets.UTF_8)
        .lines()
        .filter(line -> line.startsWith("VmHWM:"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) * 1024)
        .sum();
  }
}
