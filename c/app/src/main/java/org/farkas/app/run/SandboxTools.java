package org.farkas.app.run;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.farkas.app.board.BuildStep;
import org.farkas.base.ToolRun;
import org.farkas.frontend.clang.driver.BuildToolchain;
import org.farkas.frontend.clang.driver.ClangTools;
import org.farkas.replay.build.LinkCommand;
import org.farkas.replay.build.NativeBuild;
import org.farkas.replay.build.ReplayRuntime;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.source.Language;
import org.jspecify.annotations.NullMarked;

/**
 * Builds a suite so that it enters the sandbox before its own code runs. It uses the compilers that
 * tried the suite before its delivery: gcc if the machine has it, else the clang of Farkas.
 */
@NullMarked
record SandboxTools(Path scratch) {
  /** The Makefile gives this flag to C++ suites, if the compiler knows it. */
  private static final String FILL = "-ftrivial-auto-var-init=pattern";

  /** The start of a command that compiles one file. */
  List<String> compiler(SuiteBuild build, boolean cpp) {
    BuildToolchain toolchain = toolchain(build, cpp);
    Path compiler = toolchain.gcc().filter(_ -> !build.needsClang()).orElseGet(toolchain::clang);
    List<String> words = toolchain.command(compiler.toString(), List.of("-fno-pie"));
    if (build.parts().stream().allMatch(SuiteBuild.Part::cpp) && knowsFill(compiler)) {
      words.add(FILL);
    }
    return words;
  }

  private static BuildToolchain toolchain(SuiteBuild build, boolean cpp) {
    List<String> flags = new ArrayList<>(build.widthFlags());
    build.compilerFor(cpp).map(BuildToolchain.MARK::concat).ifPresent(flags::add);
    return BuildToolchain.of(cpp ? Language.CPP : Language.C, flags);
  }

  private boolean knowsFill(Path compiler) {
    List<String> command =
        List.of(compiler.toString(), "-Werror", FILL, "-x", "c++", "-E", "/dev/null");
    return ToolRun.run(command, log(), NativeBuild.TIMEOUT_MILLIS).succeeded();
  }

  /** Links objects and libraries, which have absolute paths. */
  BuildStep link(SuiteBuild build, List<String> inputs, Path program) {
    Path clang = ClangTools.unpacked().clang();
    String entry =
        ResultSyntax.of(build) == ResultSyntax.TAP
            ? ReplayRuntime.TRIAL_FILE
            : ReplayRuntime.FRAMEWORK_TRIAL_FILE;
    List<String> all = new ArrayList<>();
    all.add(ReplayRuntime.object(entry, clang, build.widthFlags(), scratch).toString());
    all.addAll(inputs);
    if (build.cpp()) {
      all.add("-lstdc++");
    }
    ToolRun linked =
        new LinkCommand(toolchain(build, build.cpp()), build.widthFlags()).run(all, program, log());
    return new BuildStep(linked.exitCode(), linked.output().lines().toList());
  }

  private Path log() {
    return scratch.resolve("output.txt");
  }
}
