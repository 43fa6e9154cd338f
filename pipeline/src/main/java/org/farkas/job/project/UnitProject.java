package org.farkas.job.project;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.farkas.base.Budget;
import org.farkas.base.DiagnosticException;
import org.farkas.job.ExitStatus;
import org.farkas.job.Interruption;
import org.farkas.job.UnitFolder;
import org.farkas.job.UnitPipeline;
import org.farkas.job.UserInterface;
import org.farkas.job.output.OutputFolder;
import org.farkas.report.ModuleReport;
import org.farkas.report.ProjectReport;
import org.farkas.report.Report;
import org.farkas.report.Untested;
import org.jspecify.annotations.NullMarked;

/**
 * A run of the functions or classes that the user names. Each is a source with its own folder and
 * summary, and there is no {@code project.json}.
 */
@NullMarked
public final class UnitProject implements Project {
  /** All units weigh the same; large enough for the rounding of {@link SearchTime#take}. */
  private static final long WEIGHT = 1_000;

  private static final long LEAST_MILLIS = 50;

  private final List<UnitFolder> units;
  private final ProjectOptions options;
  private final UserInterface user;
  private final UnitPipeline pipeline;
  private final List<Untested> unknownPaths = new CopyOnWriteArrayList<>();

  private UnitProject(List<UnitFolder> units, ProjectOptions options, UserInterface user) {
    this.units = units;
    this.options = options;
    this.user = user;
    this.pipeline = new UnitPipeline(options.cores());
  }

  /**
   * Runs the units, as many at a time as the options have cores.
   *
   * @throws org.farkas.base.DiagnosticException if the output cannot be written
   */
  public static ProjectJob.Outcome run(
      List<UnitFolder> units, ProjectOptions options, UserInterface user, Budget whole) {
    if (!options.requirements().isEmpty() && units.stream().anyMatch(UnitFolder::enumeratesPaths)) {
      throw DiagnosticException.user(
          "bad-option", "--require cannot be used with a path criterion", "remove one of the two");
    }
    if (units.size() == 1) {
      units.getFirst().check();
    } else {
      new OutputFolder(options.out(), "", true).check(); // an edited file stops only its unit
    }
    units.stream()
        .flatMap(each -> each.subject().remark(each.name()).stream())
        .distinct()
        .forEach(user::note);
    return new ProjectJob(new UnitProject(units, options, user), options, user, whole).run();
  }

  @Override
  public Layout layout() {
    return Layout.UNITS;
  }

  @Override
  public Path root() {
    return units.isEmpty() ? Path.of("") : units.getFirst().subject().root();
  }

  @Override
  public List<Source> modules() {
    return units.stream().<Source>map(NamedUnit::new).toList();
  }

  @Override
  public List<Untested> untested() {
    return List.copyOf(unknownPaths);
  }

  @Override
  public ExitStatus finish(ProjectReport report) {
    int without = units.size() - report.modules().size() - report.failures().size();
    if (without > 0) {
      user.note(
          units.size() == 1
              ? Interruption.WITHOUT_RESULT
              : "interrupted: %d of %d functions have no result".formatted(without, units.size()));
    }
    return ExitStatus.DECIDED;
  }

  private final class NamedUnit implements Source {
    private final UnitFolder unit;

    NamedUnit(UnitFolder unit) {
      this.unit = unit;
    }

    @Override
    public String file() {
      return unit.name();
    }

    @Override
    public long weight() {
      return WEIGHT;
    }

    @Override
    public Opened open() {
      UnitPipeline.Passage passage = pipeline.enter();
      return (time, _) -> {
        try (passage) {
          return time.whole().cancelled()
              ? new Done(Optional.empty(), ExitStatus.INTERRUPTED)
              : run(passage, time);
        }
      };
    }

    private Done run(UnitPipeline.Passage passage, SearchTime time) {
      boolean limited = options.totalMillis().isPresent();
      long share = limited ? time.take(WEIGHT, 1) : Long.MAX_VALUE;
      long most = Math.max(LEAST_MILLIS, Math.min(share, limited ? time.longestMillis() : share));
      UnitFolder.Written written = unit.run(passage, time.whole(), most);
      Report report = written.report();
      if (limited) {
        time.giveBack(share - report.effort().wallMillis());
      }
      user.unitDone(report, written.files());

      ModuleReport summary = unit.subject().summary(report);
      if (unit.enumeratesPaths() && report.paths().filter(Report.Paths::complete).isEmpty()) {
        unknownPaths.add(Untested.unknownPaths(summary.file(), unit.name()));
      }
      return new Done(Optional.of(summary), written.status());
    }
  }
}
