package org.farkas.job.project;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.farkas.base.Budget;
import org.farkas.job.existing.ExistingOptions;
import org.farkas.job.queue.ProjectQueue;
import org.farkas.report.ProjectReport;
import org.farkas.report.console.Style;
import org.jspecify.annotations.NullMarked;

/**
 * The options of a project run that mean the same in every language.
 *
 * @param criterion the names of the criteria, joined by commas
 * @param totalMillis the time for the whole run; empty for {@link ProjectQueue#MILLIS_PER_FUNCTION}
 * @param askedMillis the total budget that the user gave, before any of it was used; 0 if none
 * @param cores how many searches and builds run at the same time
 * @param force whether edited files may be overwritten
 * @param cluster opens the machines that run the modules; empty for a run on this machine
 * @param existing present if the project's own tests are measured first
 */
@NullMarked
public record ProjectOptions(
    Path out,
    String criterion,
    OptionalLong totalMillis,
    long askedMillis,
    int cores,
    boolean deterministic,
    SuitePolicy policy,
    boolean force,
    List<ProjectReport.Requirement> requirements,
    List<Justification> justifications,
    Optional<Supplier<Cluster>> cluster,
    Optional<ExistingOptions> existing) {
  private static final long LEAST_USEFUL_MILLIS = 20_000;

  /** Whether the run measures the existing tests, and generates none. */
  public boolean onlyMeasures() {
    return existing.filter(ExistingOptions::onlyMeasures).isPresent();
  }

  /** Starts a queue for files of this weight in all. */
  public ProjectQueue queue(Budget whole, long totalWeight) {
    return new ProjectQueue(totalMillis, cores, deterministic, whole, totalWeight);
  }

  /** Whether all generated tests may be rewritten or dropped. */
  public boolean accept() {
    return policy.accept();
  }

  /** Whether the run may change the files that a team commits. */
  public boolean writesSuites() {
    return !onlyMeasures() && !policy.checks();
  }

  /**
   * The same with what fixed costs leave of the total budget. If that is too little for a useful
   * result, the run says so and takes longer.
   *
   * @param fixedMillis what the command has used so far, and will need after its modules
   */
  public ProjectOptions after(long fixedMillis, Consumer<String> notes) {
    if (totalMillis.isEmpty() || deterministic || cluster.isPresent()) {
      return this;
    }
    long total = totalMillis.getAsLong();
    long least = Math.min(total, Math.max(total / 3, LEAST_USEFUL_MILLIS));
    if (fixedMillis + least > total + Math.max(total, LEAST_USEFUL_MILLIS) / 5) {
      notes.accept(
          "warning: the project's builds take about %s of --total-budget, so the run will take about %s"
              .formatted(Style.duration(fixedMillis), Style.duration(fixedMillis + least)));
    }
    return withTotalMillis(Math.max(least, total - fixedMillis));
  }

  /**
   * The same after a stage that has used some of the total budget.
   *
   * @param hasResults whether the run is of use without more; else a third is always left
   */
  public ProjectOptions without(long usedMillis, boolean hasResults) {
    return totalMillis.isEmpty() || deterministic
        ? this
        : withTotalMillis(
            Math.max(
                hasResults ? 1 : totalMillis.getAsLong() / 3,
                totalMillis.getAsLong() - usedMillis));
  }

  /**
   * The tasks of a campaign divide the budget that the user gave by their weights. This adds a
   * weight for the part that the driver has used, such as for a library search.
   */
  long weightOfAskedTime(long weightOfTasks) {
    long left = totalMillis.orElse(0);
    return 0 < left && left < askedMillis
        ? (long) ((double) weightOfTasks * askedMillis / left)
        : weightOfTasks;
  }

  /** The same for suites of which only the tests of some functions may change. Empty means all. */
  public ProjectOptions ofFunctions(List<String> functions) {
    return functions.isEmpty()
        ? this
        : new ProjectOptions(
            out,
            criterion,
            totalMillis,
            askedMillis,
            cores,
            deterministic,
            policy.limitedTo(functions),
            false,
            requirements,
            justifications,
            cluster,
            existing);
  }

  /** The same with another total budget. */
  public ProjectOptions withTotalMillis(long millis) {
    return new ProjectOptions(
        out,
        criterion,
        OptionalLong.of(millis),
        askedMillis,
        cores,
        deterministic,
        policy,
        force,
        requirements,
        justifications,
        cluster,
        existing);
  }
}
