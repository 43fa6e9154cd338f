package org.farkas.app.project.buildsystem;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.ScratchFolder;
import org.farkas.app.project.existing.TestCommands;
import org.farkas.app.project.sources.CompilationDatabase;
import org.farkas.app.project.sources.SourceFile;
import org.farkas.base.Executables;
import org.farkas.base.Shell;
import org.farkas.base.ToolRun;
import org.farkas.frontend.scan.HeaderText;
import org.jspecify.annotations.NullMarked;

/** Configures a CMake project. Its File API gives the targets, and its database the commands. */
@NullMarked
final class CMakeBuild extends ConfiguredBuild {
  static final String FILE_NAME = "CMakeLists.txt";

  private static final Pattern PROJECT = Pattern.compile("(?im)^\\s*project\\s*\\(");

  private static final Pattern OF_SDK =
      Pattern.compile("(?im)^\\s*(idf_component_register|register_component|zephyr_\\w+)\\s*\\(");

  private final String preset;
  private final List<String> arguments;

  /**
   * Chooses a configuration.
   *
   * @param preset may be empty
   */
  CMakeBuild(Path folder, String preset, List<String> arguments) {
    super(folder, "cmake", BuildDescription.Origin.CMAKE);
    this.preset = preset;
    this.arguments = arguments;
  }

  /** Whether the build file in a folder only works inside the build of an SDK. */
  static boolean isComponent(Path sources) {
    String text = HeaderText.of(sources.resolve(FILE_NAME)).text();
    return !PROJECT.matcher(text).find() && OF_SDK.matcher(text).find();
  }

  /** The configure presets that apply to this machine. Listing them runs none of the project. */
  static List<String> presets(Path sources) {
    if (Executables.find("cmake").isEmpty()
        || Stream.of("CMakePresets.json", "CMakeUserPresets.json")
            .map(sources::resolve)
            .noneMatch(Files::exists)) {
      return List.of();
    }
    try (ScratchFolder scratch = ScratchFolder.create()) {
      List<String> command = List.of("cmake", "-S", sources.toString(), "--list-presets");
      return Pattern.compile("(?m)^  \"([^\"]+)\"")
          .matcher(ToolRun.run(command, scratch.path().resolve("log"), 60_000).output())
          .results()
          .map(each -> each.group(1))
          .toList();
    }
  }

  @Override
  public String option() {
    return preset.isEmpty() ? "--build cmake" : "--preset " + Shell.word(preset);
  }

  @Override
  String shown(List<String> more) {
    List<String> words = new ArrayList<>(List.of("cmake"));
    words.addAll(folder.toString().isEmpty() ? List.of() : List.of("-S", folder.toString()));
    words.addAll(own());
    words.addAll(more);
    return words.stream().map(Shell::word).collect(Collectors.joining(" "));
  }

  /** A preset knows whether it wants tests. */
  private List<String> own() {
    return Stream.concat(
            preset.isEmpty() ? Stream.of("-DBUILD_TESTING=OFF") : Stream.of("--preset", preset),
            arguments.stream())
        .toList();
  }

  @Override
  List<String> configuring(BuildWorkspace workspace, Path build) throws IOException {
    CMakeTargets.request(build);
    String sources = workspace.sources().resolve(folder).toString();
    List<String> command = new ArrayList<>(List.of("cmake", "-S", sources, "-B", build.toString()));
    command.addAll(own());
    command.addAll(List.of("-Wno-dev", "-Wno-deprecated", "-DCMAKE_EXPORT_COMPILE_COMMANDS=ON"));
    return command;
  }

  @Override
  List<String> withoutOptionalParts(Path sources) {
    return TestCommands.cmakeOptions(HeaderText.of(sources.resolve(FILE_NAME)).text())
        .filter(OPTIONAL_PART.asMatchPredicate())
        .filter(name -> own().stream().noneMatch(each -> each.contains(name)))
        .distinct()
        .map("-D%s=OFF"::formatted)
        .toList();
  }

  @Override
  List<SourceFile> read(BuildWorkspace workspace, Path build) throws IOException {
    CMakeTargets targets = new CMakeTargets(build);
    for (String target : targets.generators()) {
      workspace.generateHeaders(
          List.of("cmake", "--build", build.toString(), jobs(), "--target", target));
    }
    return CompilationDatabase.read(build.resolve(CompilationDatabase.FILE_NAME), targets::of);
  }

  @Override
  String advice() {
    return "Install what it needs, or give it options with %s--cmake-arg=-DNAME=VALUE."
        .formatted(preset.isEmpty() ? "" : option() + " ");
  }

  @Override
  BuildDescription completed(BuildDescription found, BuildWorkspace workspace, Path build) {
    CMakeTargets targets = new CMakeTargets(build);
    return found
        .making(targets.products(workspace.sources().resolve(folder)))
        .besides(
            targets.otherConfigurations.stream()
                .map(
                    it ->
                        "%s --cmake-arg=-D%s=%s".formatted(option(), CMakeTargets.DEFAULT_TYPE, it))
                .toList());
  }

  /** CMake 4 refuses a project that states a minimum version before 3.5. */
  @Override
  List<String> remedies(String output) {
    return Stream.of("-DCMAKE_POLICY_VERSION_MINIMUM=3.5").filter(output::contains).toList();
  }
}
