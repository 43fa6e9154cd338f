package org.farkas.upgrade;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.farkas.app.committed.CommittedFolder;
import org.farkas.base.Budget;
import org.farkas.base.ProjectFiles;
import org.farkas.job.UserInterface;
import org.farkas.job.output.Manifest;
import org.farkas.job.output.OutputLock;
import org.farkas.job.output.ResultFolders;
import org.farkas.report.json.ProjectJson;
import org.jspecify.annotations.NullMarked;

/** Gives a command its output folder in today's formats. */
@NullMarked
public final class Upgrade {
  private final List<Step> steps;
  private final UserInterface user;
  private final Budget budget;

  /**
   * Orders the steps.
   *
   * @param ofLanguages the steps of each language that the program supports
   */
  public Upgrade(List<Step> ofLanguages, UserInterface user, Budget budget) {
    List<Step> all = new ArrayList<>();
    all.add(new StoredOptionNames());
    all.addAll(ofLanguages);
    all.add(new FolderFormat());
    this.steps = List.copyOf(all);
    this.user = user;
    this.budget = budget;
  }

  /** Converts a folder for a command that may change committed files. Call it without the lock. */
  public void inPlace(Path out) {
    if (isOld(out)) {
      OutputLock.holding(out, () -> convert(new OldFolder(out, false, user, budget)));
    }
  }

  /**
   * Runs a command that changes no committed file. If the folder is old, the command gets a
   * converted copy, and only the results that it writes there reach the folder.
   *
   * @param path an output folder, or the folder of a module, function or class in it
   * @param copied is told the copy and the original, so that messages can name the original
   * @param command gets the path to use
   */
  public <T> T reading(Path path, BiConsumer<Path, Path> copied, Function<Path, T> command) {
    Path out = outputFolder(path);
    if (!isOld(out)) {
      return command.apply(path);
    }
    try (FolderCopy copy = new FolderCopy(out)) {
      copied.accept(copy.path(), out);
      convert(new OldFolder(copy.path(), true, user, budget));
      Path part = copy.path().resolve(ProjectFiles.real(out).relativize(ProjectFiles.real(path)));
      return copy.returningResults(() -> command.apply(part));
    }
  }

  private boolean isOld(Path out) {
    return Files.isDirectory(out)
        && !FolderFormat.isCurrent(out)
        && steps.stream().anyMatch(it -> it.isNeeded(out));
  }

  private OldFolder convert(OldFolder folder) {
    for (Step step : steps) {
      if (budget.cancelled()) {
        throw new CancellationException();
      } else if (step.isNeeded(folder.out())) {
        step.convert(folder);
      }
    }
    folder.announce(
        "converted %s from the format of an earlier release; commit its changes"
            .formatted(folder.out()));
    return folder;
  }

  /** The project's output folder that a path is a part of, or else that path. */
  private static Path outputFolder(Path path) {
    Path real = ProjectFiles.real(path);
    return Stream.iterate(real, Objects::nonNull, Path::getParent)
        .limit(4)
        .filter(
            it ->
                new CommittedFolder(it).exists() || Files.exists(it.resolve(ProjectJson.FILE_NAME)))
        .findFirst()
        .filter(it -> real.startsWith(it.resolve(ResultFolders.MODULES)) || isClassOf(it, real))
        .map(it -> path.isAbsolute() ? it : ProjectFiles.real(Path.of("")).relativize(it))
        .orElse(path);
  }

  private static boolean isClassOf(Path out, Path folder) {
    return out.equals(folder.getParent())
        && Stream.of(Manifest.FILE_NAME, "scenarios.jsonl")
            .anyMatch(it -> Files.exists(folder.resolve(it)));
  }
}
