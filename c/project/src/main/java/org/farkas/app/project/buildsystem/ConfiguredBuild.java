package org.farkas.app.project.buildsystem;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.farkas.app.project.sources.CompilationDatabase;
import org.farkas.app.project.sources.GeneratedHeaders;
import org.farkas.app.project.sources.SourceFile;
import org.farkas.base.Executables;
import org.farkas.frontend.clang.driver.FlagPaths;
import org.jspecify.annotations.NullMarked;

/** A build system that describes a project without compiling it. */
@NullMarked
abstract class ConfiguredBuild implements BuildSystem {
  /** The options for parts of a project that often need further libraries, or downloads. */
  static final Pattern OPTIONAL_PART =
      Pattern.compile(
          "(?i)(?!.*(without|disable|skip|no[-_]))(.*[-_]|.*build|.*enable)?(unit[-_]?)?"
              + "(test(s|ing)?|examples?|samples|demos?|bench(marks?)?|doc(s|umentation)?|fuzzers)");

  /** The folder of its build file, from the project's root. */
  final Path folder;

  private final String program;
  private final BuildDescription.Origin origin;

  ConfiguredBuild(Path folder, String program, BuildDescription.Origin origin) {
    this.folder = folder;
    this.program = program;
    this.origin = origin;
  }

  /** The command as reports name it. */
  abstract String shown(List<String> arguments);

  /** Returns the command that configures a new build folder, and prepares that folder. */
  abstract List<String> configuring(BuildWorkspace workspace, Path build) throws IOException;

  /** The arguments that switch tests, examples and manuals off. */
  abstract List<String> withoutOptionalParts(Path sources);

  /** Builds the headers that are still missing, and reads the compilations. */
  abstract List<SourceFile> read(BuildWorkspace workspace, Path build) throws IOException;

  /** Adds what else a configured folder tells. */
  BuildDescription completed(BuildDescription found, BuildWorkspace workspace, Path build) {
    return found;
  }

  /** The arguments that a failed configuration has asked for in its output. */
  List<String> remedies(String output) {
    return List.of();
  }

  /** What to do if it fails. */
  abstract String advice();

  /** Tries the project's defaults first, then a copy if one is needed, and then fewer parts. */
  @Override
  public BuildDescription describe(BuildWorkspace workspace) throws IOException {
    BuildDescription nothing = BuildDescription.of(origin, shown(List.of()), List.of());
    if (Executables.find(program).isEmpty()) {
      return nothing.failing(program + " is not installed", "Install " + program + ".");
    }
    List<String> arguments = new ArrayList<>();
    workspace.announce(shown(arguments));
    for (int attempt = 0; ; attempt++) {
      Path build = workspace.folder().resolve("build" + attempt);
      List<String> command = new ArrayList<>(configuring(workspace, build));
      command.addAll(arguments);
      if (workspace.run(command, Map.of())) {
        return completed(
            BuildDescription.of(origin, shown(arguments), inProject(workspace, build)),
            workspace,
            build);
      }
      List<String> more = remedies(workspace.log());
      if (arguments.containsAll(more)) {
        more = withoutOptionalParts(workspace.home.resolve(folder));
      }
      if (workspace.needsCopy()) {
        workspace.copyProject();
      } else if (!arguments.containsAll(more)) {
        arguments.addAll(more);
        workspace.announce(shown(arguments));
      } else {
        return nothing.failing("%s failed: %s".formatted(program, workspace.error()), advice());
      }
    }
  }

  private List<SourceFile> inProject(BuildWorkspace workspace, Path build) throws IOException {
    if (!Files.exists(build.resolve(CompilationDatabase.FILE_NAME))) {
      return List.of();
    }
    List<SourceFile> all = read(workspace, build);
    GeneratedHeaders headers =
        GeneratedHeaders.keep(
            build, workspace.home, _ -> true, "generated/" + program, workspace.out);
    return workspace.inProject(
        all.stream()
            .filter(each -> !each.file().startsWith(build))
            .map(
                each ->
                    each.moved(
                        each.file(),
                        workspace.home,
                        flags -> headers.inKept(FlagPaths.absolute(flags, each.directory()))))
            .toList());
  }

  static String jobs() {
    return "-j" + Runtime.getRuntime().availableProcessors();
  }
}
