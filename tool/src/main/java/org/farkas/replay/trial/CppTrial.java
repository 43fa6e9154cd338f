package org.farkas.replay.trial;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.farkas.frontend.clang.ClangFrontEnd;
import org.farkas.replay.build.LinkCommand;
import org.farkas.replay.build.NativeBuild;
import org.farkas.replay.build.ReplayRuntime;
import org.farkas.replay.build.ToolProcess;
import org.jspecify.annotations.NullMarked;

/**
 * Tries a C++ test program in the container. It must pass, and its own lines must compile without
 * warnings under {@code -Wall -Wextra}.
 *
 * @param folder where the program will stand: includes are relative to it
 * @param flags as seen from that folder
 */
@NullMarked
public record CppTrial(
    Path clang, Path folder, List<String> flags, List<String> linkFlags, Path scratch) {
  /** Lets a program link although it names functions of other files, which no test calls. */
  public static final List<String> WITHOUT_OTHER_FILES =
      List.of("-no-pie", "-Wl,--unresolved-symbols=ignore-all");

  /** What a program for GoogleTest is linked with. */
  public static final List<String> GOOGLE_TEST = List.of("-lgtest_main", "-lgtest", "-pthread");

  private static final Pattern FAILED = Pattern.compile("(?m)^not ok (\\d+) - ");
  private static final Pattern OWN_WARNING = Pattern.compile("(?m)^<stdin>:\\d+:\\d+: warning: .*");

  /**
   * What a trial says.
   *
   * @param failed the numbers of the tests that did not pass, from 1
   * @param problem what else is wrong
   */
  public record Result(Set<Integer> failed, Optional<String> problem) {
    public boolean passed() {
      return failed.isEmpty() && problem.isEmpty();
    }
  }

  /** Tries a program without a framework with the clang that Farkas carries. */
  public Result withClang(String text) {
    return with(clang.toString(), text, ReplayRuntime.TRIAL_FILE, List.of());
  }

  /** The same with the machine's g++, if it has one. */
  public Result withGcc(String text) {
    return TrialSource.compiler(true)
        .map(compiler -> with(compiler, text, ReplayRuntime.TRIAL_FILE, List.of()))
        .orElse(new Result(Set.of(), Optional.empty()));
  }

  /** Why a GoogleTest program does not build or pass, with g++ if possible; if that is so. */
  public Optional<String> googleTest(String text) {
    String compiler = TrialSource.compiler(true).orElse(clang.toString());
    return with(compiler, text, ReplayRuntime.FRAMEWORK_TRIAL_FILE, GOOGLE_TEST).problem();
  }

  private Result with(String compiler, String text, String container, List<String> libraries) {
    try {
      Files.createDirectories(folder);
      Path work = Files.createTempDirectory(scratch, "trial");
      Path log = work.resolve("output.txt");
      Path program = work.resolve("program");
      String object = work.resolve("program.o").toString();
      List<String> command = new ArrayList<>(List.of(compiler, "-Wall", "-Wextra"));
      command.addAll(flags);
      command.addAll(List.of("-fno-pie", "-c", "-x", "c++", "-", "-o", object));
      Path input = Files.writeString(work.resolve("program.cpp"), text);
      ToolProcess built = ToolProcess.run(command, folder, input, log, NativeBuild.TIMEOUT_MILLIS);
      Matcher warning = OWN_WARNING.matcher(built.output());
      if (warning.find()) {
        return problem(compiler, "says: " + warning.group());
      }
      if (built.succeeded()) {
        List<String> width = ClangFrontEnd.widthFlags(flags);
        List<String> objects =
            new ArrayList<>(
                List.of(object, ReplayRuntime.object(container, clang, width, scratch).toString()));
        objects.addAll(libraries);
        objects.add("-lstdc++");
        objects.addAll(linkFlags);
        built = new LinkCommand(clang, width).run(objects, program, log);
      }
      if (!built.succeeded()) {
        return problem(compiler, "says: " + NativeBuild.firstErrors(built.output()));
      }
      ToolProcess ran = ToolProcess.runQuietly(program, folder, log, NativeBuild.TIMEOUT_MILLIS);
      Set<Integer> failed =
          FAILED
              .matcher(ran.output())
              .results()
              .map(each -> Integer.valueOf(each.group(1)))
              .collect(Collectors.toSet());
      return ran.succeeded() || !failed.isEmpty()
          ? new Result(failed, Optional.empty())
          : problem(compiler, "builds a program that exits with " + ran.exitCode());
    } catch (IOException e) {
      throw NativeBuild.scratchFailure(scratch, e);
    }
  }

  private static Result problem(String compiler, String what) {
    return new Result(Set.of(), Optional.of(Path.of(compiler).getFileName() + " " + what));
  }
}
