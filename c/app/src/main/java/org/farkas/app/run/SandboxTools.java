package org.farkas.app.run;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.farkas.frontend.clang.driver.BuildToolchain;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.replay.trial.SuiteCompiler;
import org.farkas.replay.trial.SuiteCompiler.Variant;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * Builds a suite so that it enters the sandbox before its own code runs. It uses the compilers that
 * tried the suite before its delivery: gcc if the machine has it, else the clang of Farkas.
 */
@NullMarked
final class SandboxTools {
  /** The Makefile gives this flag to C++ suites, if the compiler knows it. */
  private static final String FILL = "-ftrivial-auto-var-init=pattern";

  private SandboxTools() {}

  static SuiteCompiler compiler(SuiteBuild build, Path folder, Path scratch) {
    return new SuiteCompiler(
        language -> command(build, language == Language.CPP, scratch),
        Optional.of(toolchain(build, build.cpp())),
        build,
        ResultSyntax.of(build) == ResultSyntax.TAP && !build.cpp()
            ? Variant.PLAIN
            : Variant.FRAMEWORK,
        folder,
        scratch);
  }

  /** The start of a command that compiles one file. */
  private static List<String> command(SuiteBuild build, boolean cpp, Path scratch) {
    BuildToolchain toolchain = toolchain(build, cpp);
    Path compiler = toolchain.gcc().filter(_ -> !build.needsClang()).orElseGet(toolchain::clang);
    List<String> words = toolchain.command(compiler.toString(), List.of());
    if (build.parts().stream().allMatch(SuiteBuild.Part::cpp) && knowsFill(compiler, scratch)) {
      words.add(FILL);
    }
    return words;
  }

  private static BuildToolchain toolchain(SuiteBuild build, boolean cpp) {
    List<String> flags = new ArrayList<>(build.widthFlags());
    build.compilerFor(cpp).map(BuildToolchain.MARK::concat).ifPresent(flags::add);
    return BuildToolchain.of(cpp ? Language.CPP : Language.C, flags);
  }

  private static boolean knowsFill(Path compiler, Path scratch) {
    List<String> command =
        List.of(compiler.toString(), "-Werror", FILL, "-x", "c++", "-E", "/dev/null");
    return SuiteCompiler.run(command, Path.of(""), scratch).succeeded();
  }
}
