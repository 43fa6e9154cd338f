package org.farkas.report;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The suite that tests a library through its public interface.
 *
 * @param suite the test file, relative to the output folder
 * @param passed the names of the tests that have passed
 * @param undeliveredTests how many new tests were lost or withheld in their trial
 * @param blockingType of the types that the search could not build, the one that blocks the most
 *     open targets; may be empty
 * @param rows those of the tests that have passed. A test without rows counts as one.
 * @param funnel where this run's search has lost its calls
 */
@NullMarked
public record LibraryReport(
    String suite,
    List<String> passed,
    int undeliveredTests,
    List<ModuleReport.Change> changes,
    String blockingType,
    LibraryFunnel funnel,
    int rows,
    Mutants mutants,
    Installed installed,
    Internal internal) {
  /**
   * Set for a suite that includes sources, and calls their internal code.
   *
   * @param includes these sources, from the project's root
   * @param targets those that only this suite covers
   */
  public record Internal(List<String> includes, int targets) {
    public static final Internal NONE = new Internal(List.of(), 0);
  }

  /**
   * The mutants that this run's search has had, if that has made the whole suite.
   *
   * @param killedDirectly those that survive its rows, and that a new direct test kills
   */
  public record Mutants(int all, int killed, int killedDirectly) {
    public static final Mutants NONE = new Mutants(0, 0, 0);
  }

  /**
   * The rows in the project's own test folder. Paths start at the project's root.
   *
   * @param file empty if the run installs nothing
   * @param added the rows that this run has added
   * @param targets those that the rows cover
   * @param killed the mutants that they are known to kill; 0 unless they are new
   * @param buildFile the file to which this run has appended the build lines; may be empty
   * @param buildLines what builds a new file; without a build file, the user must add them
   * @param problem why the file was not written or run; else empty
   */
  public record Installed(
      String file,
      int rows,
      int added,
      int targets,
      int killed,
      String buildFile,
      String buildLines,
      String problem) {
    public static final Installed NONE = new Installed("", 0, 0, 0, 0, "", "", "");
  }

  /** Stands for the results of such a suite in a stored run; they are in those of the modules. */
  public static final String FOLDER = "tests";

  public LibraryReport withDirectKills(int count) {
    return new LibraryReport(
        suite,
        passed,
        undeliveredTests,
        changes,
        blockingType,
        funnel,
        rows,
        new Mutants(mutants.all, mutants.killed, mutants.all == 0 ? 0 : count),
        installed,
        internal);
  }

  public LibraryReport with(Internal other) {
    return new LibraryReport(
        suite,
        passed,
        undeliveredTests,
        changes,
        blockingType,
        funnel,
        rows,
        mutants,
        installed,
        other);
  }
}
