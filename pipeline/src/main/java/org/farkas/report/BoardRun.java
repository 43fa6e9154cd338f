package org.farkas.report;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.farkas.base.ContentHash;
import org.farkas.base.ProjectFiles;
import org.jspecify.annotations.NullMarked;

/**
 * The results of {@code farkas run} on one board or on this machine; see {@code
 * docs/internals/formats/run.md}. Paths are relative to the output folder.
 *
 * @param version of Farkas
 * @param board its name, or {@link #HOST}
 * @param buildCommand with its placeholders, like {@code runCommand}; empty for this machine
 * @param interrupted whether the user stopped the run
 */
@NullMarked
public record BoardRun(
    int format,
    String version,
    String board,
    Compiler compiler,
    String buildCommand,
    String runCommand,
    boolean interrupted,
    List<Suite> suites) {
  public static final int FORMAT = 1;

  /** The name of this machine. */
  public static final String HOST = "host";

  public BoardRun {
    suites = List.copyOf(suites);
  }

  /** A compiler, and the first line of its {@code --version}; that is empty if it gave none. */
  public record Compiler(String name, String version) {}

  /**
   * One suite.
   *
   * @param folder holds the results that the suite was made from: a module, function or class
   * @param file the test file
   * @param hashes by path, the SHA-256 of the suite's files and of the sources that they compile
   * @param notes such as a data model that is not the board's
   */
  public record Suite(
      String folder,
      String file,
      Map<String, String> hashes,
      List<String> notes,
      List<TestOutcome> tests) {
    public Suite {
      hashes = Map.copyOf(hashes);
      notes = List.copyOf(notes);
      tests = List.copyOf(tests);
    }

    /** Whether its files are still those that ran. */
    public boolean isCurrent(Path out) {
      Path folder = ProjectFiles.real(out);
      return !hashes.isEmpty()
          && hashes.entrySet().stream()
              .allMatch(
                  each -> {
                    String now = ContentHash.ofFile(folder.resolve(each.getKey()));
                    // The machine that writes a report need not have the toolchain.
                    boolean notInstalled = now.isEmpty() && each.getKey().startsWith("/");
                    return notInstalled || now.equals(each.getValue());
                  });
    }
  }

  public List<TestOutcome> tests() {
    return suites.stream().flatMap(suite -> suite.tests().stream()).toList();
  }

  /** Whether there are tests, and all of them ran and passed. */
  public boolean passed() {
    return !interrupted && !tests().isEmpty() && tests().stream().allMatch(TestOutcome::passed);
  }
}
