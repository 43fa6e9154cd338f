package org.farkas.upgrade;

import com.fasterxml.jackson.databind.node.ObjectNode;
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
import org.farkas.app.committed.LastRun;
import org.farkas.base.Budget;
import org.farkas.base.ProjectFiles;
import org.farkas.base.Shell;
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
    all.add(new BasicChecks());
    all.add(new StoredOptionNames());
    all.add(new OldResults());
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
      adviseOnGit(out);
    }
  }

  /** Tells the user of {@code farkas generate} how an old folder keeps its exit codes. */
  public void adviseOnExitCodes(Path out) {
    if (isOld(out)) {
      OldGate.advice(out).ifPresent(user::note);
    }
  }

  /** Prepares the folder of an earlier {@code farkas diff} for the next one. */
  public static void ofComparison(Path folder) {
    new UnrecordedFiles(folder).record();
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
    boolean isSubfolder = steps.stream().anyMatch(it -> it.convertsAsSubfolder(path));
    Path out = isSubfolder ? path : outputFolder(path);
    if (!isSubfolder && !isOld(out)) {
      return command.apply(path);
    }
    try (FolderCopy copy = new FolderCopy(out, isSubfolder)) {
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

  /** The releases before 4be7d481 wrote no rules for Git, so users committed the results too. */
  private void adviseOnGit(Path out) {
    if (Files.exists(out.resolve(ProjectJson.FILE_NAME))
        && !Files.exists(out.resolve(".gitignore"))
        && !OldGate.isOnlyMeasured(out)) {
      user.note(
          ("%1$s now gets a .gitignore. To untrack the results that you have committed, run:"
                  + " git rm -r -q --cached %1$s && git add %1$s")
              .formatted(Shell.word(out.toString())));
    }
  }

  private OldFolder convert(OldFolder folder) {
    steps.forEach(it -> it.requireConvertible(folder.out()));
    CommittedFolder committed = new CommittedFolder(folder.out());
    String recordsBefore = committed.recordsHash();
    new UnrecordedFiles(folder.out().resolve(FolderCopy.REPORT)).record();
    for (Step step : steps) {
      if (budget.cancelled()) {
        throw new CancellationException();
      } else if (step.isNeeded(folder.out())) {
        step.convert(folder);
      }
    }
    // Results that were about the old records are about the converted ones too.
    if (FolderFormat.RESULTS.read(folder.out()) instanceof ObjectNode run
        && run.path("records").asText().equals(recordsBefore)) {
      folder.rewrite(
          folder.out().resolve(LastRun.FILE_NAME), run.put("records", committed.recordsHash()));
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
