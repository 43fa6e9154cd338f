package org.farkas.app.project.buildsystem;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.farkas.app.project.sources.BuildTarget;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.source.language.FileKind;
import org.jspecify.annotations.NullMarked;

/** The targets of a configured build, from the code model of CMake's File API. */
@NullMarked
final class CMakeTargets {
  private static final String API = ".cmake/api/v1";

  private final Path build;
  private final Map<String, JsonNode> byId = new LinkedHashMap<>();
  private final Map<String, BuildTarget> byName = new HashMap<>();

  /** A generator with several configurations lists each file once for each; the first counts. */
  private final List<String> laterConfigurations = new ArrayList<>();

  /** Makes CMake write the code model when it configures a folder. */
  static void request(Path build) throws IOException {
    Files.createFile(
        Files.createDirectories(build.resolve(API + "/query")).resolve("codemodel-v2"));
  }

  /** Reads the reply. CMake before 3.14 gives none, and its targets are known only by name. */
  CMakeTargets(Path build) {
    this.build = build;
    Path reply = build.resolve(API + "/reply");
    JsonNode index =
        ProjectFiles.below(reply, ".json").stream()
            .filter(file -> String.valueOf(file.getFileName()).startsWith("index-"))
            .map(RecordJson::tree)
            .reduce(MissingNode.getInstance(), (_, later) -> later);
    JsonNode configurations =
        RecordJson.tree(reply.resolve(index.at("/reply/codemodel-v2/jsonFile").asText()))
            .path("configurations");
    configurations
        .valueStream()
        .skip(1)
        .forEach(it -> laterConfigurations.add(it.path("name").asText()));
    for (JsonNode each : configurations.path(0).path("targets")) {
      JsonNode target = RecordJson.tree(reply.resolve(each.path("jsonFile").asText()));
      byId.put(target.path("id").asText(), target);
      byName.put(target.path("name").asText(), classified(target));
    }
  }

  private BuildTarget classified(JsonNode target) {
    String name = target.path("name").asText();
    if (target.at("/paths/source").asText().startsWith(build.toString())) {
      return new BuildTarget(name, BuildTarget.Kind.DEPENDENCY);
    }
    if (!target.path("type").asText().equals("EXECUTABLE")) {
      return new BuildTarget(name, BuildTarget.Kind.LIBRARY);
    }
    return target.has("install")
        ? new BuildTarget(name, BuildTarget.Kind.PROGRAM)
        : BuildTarget.ofProgram(name);
  }

  /** The target of an object file; empty if it belongs to a later configuration. */
  Optional<BuildTarget> of(String object) {
    return laterConfigurations.stream().anyMatch(each -> object.contains(".dir/" + each + "/"))
        ? Optional.empty()
        : Optional.of(
            byName.getOrDefault(BuildTarget.nameIn(object), BuildTarget.ofObject(object)));
  }

  /** The targets that must be built, because they make headers for the project's own code. */
  Set<String> generators() {
    Set<String> names = new LinkedHashSet<>();
    for (JsonNode target : byId.values()) {
      if (!target.has("compileGroups") || !classified(target).isProduct()) {
        continue;
      }
      for (JsonNode dependency : target.path("dependencies")) {
        JsonNode other =
            byId.getOrDefault(dependency.path("id").asText(), MissingNode.getInstance());
        if (other.path("type").asText().equals("UTILITY")) {
          names.add(other.path("name").asText());
        }
      }
      if (target.path("sources").valueStream().anyMatch(CMakeTargets::isMissingHeader)) {
        names.add(target.path("name").asText());
      }
    }
    return names;
  }

  private static boolean isMissingHeader(JsonNode source) {
    String path = source.path("path").asText();
    return source.path("isGenerated").asBoolean()
        && FileKind.isIncluded(path)
        && !Files.exists(Path.of(path));
  }
}
