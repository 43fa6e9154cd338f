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
 * @param funnel where this run's search has lost its calls
 */
@NullMarked
public record LibraryReport(
    String suite,
    List<String> passed,
    int undeliveredTests,
    List<ModuleReport.Change> changes,
    String blockingType,
    LibraryFunnel funnel) {
  /** Stands for the results of such a suite in a stored run; they are in those of the modules. */
  public static final String FOLDER = "tests";
}
