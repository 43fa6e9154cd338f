package org.farkas.app.board;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.base.Budget;
import org.farkas.base.ProjectFiles;
import org.farkas.base.ToolRun;
import org.farkas.emit.request.AccessHooks;
import org.farkas.frontend.clang.driver.FlagPaths;
import org.farkas.job.board.Board;
import org.farkas.job.board.CommandTemplate;
import org.farkas.replay.build.NativeBuild;
import org.farkas.replay.trial.SuiteBuild;
import org.jspecify.annotations.NullMarked;

/** Runs the build command of a board. */
@NullMarked
final class ImageBuilder {
  private static final int NOT_FOUND = 127;
  private static final Pattern MISSING_PROGRAM =
      Pattern.compile("([^\\s:]+): (?:(?:command )?not found|No such file or directory)$");
  private static final Pattern TOO_LARGE =
      Pattern.compile("will not fit|overflowed by|not within region|relocation truncated");
  private static final Pattern OF_LINKER = Pattern.compile("undefined (reference|symbol)");

  /** A word of the build command that names an assembly file or a linker script. */
  private static final Pattern NAMED_INPUT =
      Pattern.compile("(?:-T)?([^\\s\"',=]+\\.(?:[sS]|asm|lds?|icf|sct))(?![\\w.])");

  private final Board board;
  private final Path scratch;
  private final Budget budget;
  private final DependencyLog ofSuites;

  /** What the command reads for any program, such as start-up code. */
  private final DependencyLog ofBoard;

  /** Why there is no image. */
  record Failure(Kind kind, String cause) {
    enum Kind {
      COMPILER,
      LINKER,
      TOO_LARGE
    }
  }

  /** Writes the start-up files of a built-in board into the scratch folder. */
  ImageBuilder(Board board, Path scratch, Budget budget) {
    this.board = board;
    this.scratch = scratch;
    this.budget = budget;
    this.ofSuites = new DependencyLog(scratch);
    this.ofBoard = new DependencyLog(scratch);
    NAMED_INPUT
        .matcher(board.build())
        .results()
        .forEach(it -> ofBoard.add(workingFolder(), it.group(1)));
    if (board.builtIn()) {
      BuiltInBoard.of(board).files().forEach(this::write);
    }
  }

  /** Where the board's commands run. */
  Path workingFolder() {
    return board.builtIn() ? scratch : board.folder();
  }

  /** The files that the builds since the last call have read, and those of the board itself. */
  Set<Path> takeReadFiles() {
    Set<Path> all = new HashSet<>(ofSuites.takeFiles());
    all.addAll(ofBoard.files());
    return all;
  }

  /** The result of the last build. */
  Path image() {
    return scratch.resolve("suite.elf");
  }

  /** Builds an image with further flags, and checks its size. */
  Optional<Failure> build(Path folder, SuiteBuild suite, List<String> flags) {
    ToolRun step = compile(folder, suite, flags);
    if (!step.succeeded()) {
      String output = step.output();
      Failure.Kind other =
          OF_LINKER.matcher(output).find() ? Failure.Kind.LINKER : Failure.Kind.COMPILER;
      return Optional.of(
          new Failure(
              TOO_LARGE.matcher(output).find() ? Failure.Kind.TOO_LARGE : other,
              BuildStep.cause(step)));
    }
    try {
      return ImageSize.of(Files.readAllBytes(image()))
          .excess(board)
          .map(excess -> new Failure(Failure.Kind.TOO_LARGE, excess));
    } catch (IOException _) {
      return Optional.of(
          new Failure(Failure.Kind.COMPILER, "the build command did not write {image}"));
    }
  }

  /** The first part of a suite after the preprocessor; empty if the compiler does not keep it. */
  Optional<String> preprocess(Path folder, SuiteBuild build) {
    // Before version 11, gcc keeps only the text of its last file, under the name of the image.
    SuiteBuild suite = build.forBoard();
    SuiteBuild alone =
        new SuiteBuild(
            suite.program(), false, suite.flags(), suite.parts().subList(0, 1), List.of());
    try {
      for (Path old : preprocessed()) {
        Files.delete(old);
      }
      compile(
          folder,
          alone,
          List.of("-save-temps=obj", "-Wp,-dD", "-DFARKAS_BOARD=1", "-DFARKAS_ONLY=1"));
      for (Path file : preprocessed()) {
        String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        if (text.lines().limit(1).anyMatch(marker -> marker.contains("part0.c\""))) {
          return Optional.of(text);
        }
      }
      return Optional.empty();
    } catch (IOException e) {
      throw NativeBuild.scratchFailure(scratch, e);
    }
  }

  private List<Path> preprocessed() {
    return ProjectFiles.below(scratch, ".i");
  }

  /**
   * One command compiles all files. So each is included by a file that holds its own macros and the
   * headers of {@code -include}, which must not reach the board's start-up code either.
   */
  private ToolRun compile(Path folder, SuiteBuild build, List<String> more) {
    SuiteBuild suite = build.forBoard();
    Path absolute = folder.toAbsolutePath();
    List<String> flags =
        new ArrayList<>(
            FlagPaths.beneath(AccessHooks.forCompiler(board.build(), suite.flags()), absolute));
    String headers = takeHeaders(flags);
    if (board.builtIn()) {
      flags.addAll(0, BuiltInBoard.of(board).flagsBefore(flags));
    }
    flags.addAll(more);
    List<String> sources = new ArrayList<>();
    for (SuiteBuild.Part part : suite.parts()) {
      List<String> own = new ArrayList<>(FlagPaths.beneath(part.flags(), absolute));
      String includes = headers + takeHeaders(own) + include(absolute.resolve(part.source()) + "");
      StringBuilder text = new StringBuilder();
      for (String flag : own) {
        if (flag.startsWith("-D")) {
          String definition = flag.contains("=") ? flag.replaceFirst("=", " ") : flag + " 1";
          text.append("#define ").append(definition.substring(2)).append('\n');
        } else {
          flags.add(flag);
        }
      }
      sources.add(write("part" + sources.size() + ".c", text + includes).toString());
    }
    sources.addAll(suite.libraries());
    return run(flags, sources, ofSuites, DependencyLog.Scope.ALL_HEADERS);
  }

  /** Removes the {@code -include} flags, and returns the directives that replace them. */
  private static String takeHeaders(List<String> flags) {
    StringBuilder directives = new StringBuilder();
    for (int at = flags.indexOf("-include");
        at >= 0 && at + 1 < flags.size();
        at = flags.indexOf("-include")) {
      flags.remove(at);
      directives.append(include(flags.remove(at)));
    }
    return directives.toString();
  }

  private static String include(String path) {
    return (path.contains("\"") ? "#include <%s>\n" : "#include \"%s\"\n").formatted(path);
  }

  /** Builds a program that is one file with this text. */
  ToolRun compile(String text, List<String> flags) {
    List<String> sources = List.of(write("probe.c", text).toString());
    return run(flags, sources, ofBoard, DependencyLog.Scope.SOURCES_AND_OWN_HEADERS);
  }

  private ToolRun run(
      List<String> flags, List<String> sources, DependencyLog log, DependencyLog.Scope scope) {
    try {
      Files.deleteIfExists(image());
    } catch (IOException e) {
      throw NativeBuild.scratchFailure(scratch, e);
    }
    List<String> command =
        new CommandTemplate(board.build())
            .filled(
                Map.of("image", image().toString()), Map.of("flags", flags, "sources", sources));
    ToolRun step = log.run(command, workingFolder(), scope, budget);
    requirePrograms(board, step.exitCode(), step.output().lines().toList());
    return step;
  }

  /** Ends the run if the shell has not found a program of one of the board's commands. */
  static void requirePrograms(Board board, int exitCode, Collection<String> output) {
    for (String line : exitCode == NOT_FOUND ? output : List.<String>of()) {
      Matcher missing = MISSING_PROGRAM.matcher(line);
      if (missing.find()) {
        throw Boards.missingProgram("the board " + board.name(), missing.group(1));
      }
    }
  }

  private Path write(String name, String text) {
    try {
      Path file = scratch.resolve(name);
      Files.createDirectories(file.resolveSibling(""));
      return Files.writeString(file, text);
    } catch (IOException e) {
      throw NativeBuild.scratchFailure(scratch, e);
    }
  }
}
