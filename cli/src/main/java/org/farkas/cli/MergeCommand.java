package org.farkas.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.farkas.app.ScratchFolder;
import org.farkas.app.committed.text.BranchMerge;
import org.farkas.base.DiagnosticException;
import org.farkas.base.OwnedFiles;
import org.farkas.base.ProjectFiles;
import org.farkas.base.ToolRun;
import org.farkas.job.ExitStatus;
import org.farkas.job.options.Values;
import org.farkas.job.output.OutputFolder;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code farkas merge}. */
@Command(
    name = "merge",
    description = "Merges two versions of a suite, as a merge driver of Git.",
    customSynopsis = "farkas merge BASE OURS THEIRS NAME")
@NullMarked
final class MergeCommand extends Subcommand {
  private static final long GIT_MILLIS = 60_000;

  @Parameters(
      arity = "4",
      paramLabel = "FILE",
      description = "OURS gets the result. A conflict gives exit code 1.")
  List<String> files = new ArrayList<>();

  MergeCommand(Session session) {
    super(session);
  }

  /** Git's own merge comes first, and leaves its markers if ours fails too. */
  @Override
  ExitStatus call() {
    List<Path> paths = files.stream().limit(3).map(it -> Values.path(it).toAbsolutePath()).toList();
    List<String> texts = paths.stream().map(MergeCommand::read).toList();
    Path ours = paths.get(1);
    try (ScratchFolder scratch = ScratchFolder.create()) {
      List<String> git =
          List.of(
              "git",
              "merge-file",
              "-Lours",
              "-Lbase",
              "-Ltheirs",
              ours.toString(),
              paths.get(0).toString(),
              paths.get(2).toString());
      if (ToolRun.run(git, scratch.path().resolve("log"), GIT_MILLIS).succeeded()) {
        return ExitStatus.DECIDED;
      }
    }
    Optional<String> merged =
        BranchMerge.of(files.get(3), texts.get(0), texts.get(1), texts.get(2));
    try {
      if (merged.isPresent()) {
        OwnedFiles.rewrite(ours, merged.get().getBytes(StandardCharsets.ISO_8859_1));
      }
    } catch (IOException e) {
      throw new OutputFolder(ours.resolveSibling(""), "", true).notWritable(e);
    }
    return merged.isPresent() ? ExitStatus.DECIDED : ExitStatus.OPEN;
  }

  private static String read(Path file) {
    if (!Files.isRegularFile(file)) {
      throw DiagnosticException.user(
          "file-missing", "there is no file " + file, "see farkas help merge");
    }
    return ProjectFiles.text(file, StandardCharsets.ISO_8859_1);
  }
}
