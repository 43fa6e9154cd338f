package org.farkas.app.project.buildsystem;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.app.project.sources.BuildTarget;
import org.farkas.app.project.sources.CompilationDatabase;
import org.farkas.app.project.sources.SourceFile;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.frontend.scan.HeaderText;
import org.farkas.source.language.FileKind;
import org.jspecify.annotations.NullMarked;

/**
 * Configures a Meson project. Its introspection gives the targets, and its database the commands.
 */
@NullMarked
final class MesonBuild extends ConfiguredBuild {
  static final String FILE_NAME = "meson.build";

  private static final Pattern OPTION =
      Pattern.compile("option\\s*\\(\\s*'([\\w-]+)'[^)]*?type\\s*:\\s*'(boolean|feature)'");

  MesonBuild(Path folder) {
    super(folder, "meson", BuildDescription.Origin.MESON);
  }

  @Override
  public String option() {
    return "--build meson";
  }

  @Override
  String shown(List<String> arguments) {
    return ("meson setup " + String.join(" ", arguments)).strip();
  }

  @Override
  List<String> configuring(BuildWorkspace workspace, Path build) {
    String sources = workspace.sources().resolve(folder).toString();
    List<String> command = new ArrayList<>(List.of("meson", "setup", build.toString(), sources));
    if (workspace.confined) {
      command.add("--wrap-mode=nodownload");
    }
    return command;
  }

  @Override
  List<String> withoutOptionalParts(Path sources) {
    return Stream.of("meson.options", "meson_options.txt")
        .flatMap(name -> OPTION.matcher(HeaderText.of(sources.resolve(name)).text()).results())
        .filter(each -> OPTIONAL_PART.matcher(each.group(1)).matches())
        .map(
            it ->
                "-D%s=%s"
                    .formatted(it.group(1), it.group(2).equals("boolean") ? "false" : "disabled"))
        .toList();
  }

  @Override
  List<SourceFile> read(BuildWorkspace workspace, Path build) throws IOException {
    Set<String> tests = new HashSet<>();
    RecordJson.tree(build.resolve("meson-info/intro-tests.json"))
        .forEach(test -> tests.add(test.at("/cmd/0").asText()));
    Map<String, BuildTarget> byOutput = new HashMap<>();
    List<String> headers = new ArrayList<>(ofGenerators(build));
    for (JsonNode target : RecordJson.tree(build.resolve("meson-info/intro-targets.json"))) {

      for (JsonNode output : target.path("filename")) {
        Path file = Path.of(output.asText());
        byOutput.put(
            String.valueOf(file.getFileName()),
            classified(target, tests.contains(output.asText())));
        if (FileKind.isIncluded(output.asText()) && file.startsWith(build)) {
          headers.add(build.relativize(file).toString());
        }
      }
    }
    if (!headers.isEmpty()) {
      headers.addAll(0, List.of("ninja", "-k0", "-C", build.toString()));
      workspace.generateHeaders(headers);
    }
    return CompilationDatabase.read(
            build.resolve(CompilationDatabase.FILE_NAME),
            object ->
                Optional.of(
                    byOutput.getOrDefault(
                        BuildTarget.nameIn(object), BuildTarget.ofObject(object))))
        .stream()
        .map(each -> each.with(flags -> withoutObjectFolders(flags, build)))
        .toList();
  }

  /** Meson looks for headers in the folder of each target's objects. */
  private static List<String> withoutObjectFolders(List<String> flags, Path build) {
    return flags.stream()
        .filter(
            flag ->
                !flag.matches("-I.*\\.p")
                    || ProjectFiles.below(build.resolve(flag.substring(2)), "").stream()
                        .anyMatch(file -> FileKind.isIncluded(file.toString())))
        .toList();
  }

  private static BuildTarget classified(JsonNode target, boolean isTest) {
    String name = target.path("name").asText();
    if (target.hasNonNull("subproject")) {
      return new BuildTarget(name, BuildTarget.Kind.DEPENDENCY);
    }
    if (!target.path("type").asText().equals("executable")) {
      return new BuildTarget(name, BuildTarget.Kind.LIBRARY);
    }
    if (target.path("installed").asBoolean()) {
      return new BuildTarget(name, BuildTarget.Kind.PROGRAM);
    }
    return isTest ? new BuildTarget(name, BuildTarget.Kind.TEST) : BuildTarget.ofProgram(name);
  }

  @Override
  String advice() {
    return "Install what it needs, or run 'meson setup build' with your options.";
  }

  /** The headers of {@code generator()}, which the introspection does not list. */
  private static List<String> ofGenerators(Path build) {
    return Pattern.compile("(?m)^build (.+?): CUSTOM_COMMAND")
        .matcher(ProjectFiles.text(build.resolve("build.ninja"), StandardCharsets.UTF_8))
        .results()
        .flatMap(it -> Stream.of(it.group(1).split("(?<!\\$) ", -1)))
        .map(it -> it.replaceAll("\\$(.)", "$1"))
        .filter(it -> it.contains(".p/") && FileKind.isIncluded(it))
        .toList();
  }
}
