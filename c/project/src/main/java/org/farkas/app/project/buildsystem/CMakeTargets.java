package org.farkas.app.project.buildsystem;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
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
import java.util.TreeMap;
import java.util.function.Predicate;
import org.farkas.app.project.scope.FileRoles;
import org.farkas.app.project.sources.BuildTarget;
import org.farkas.base.ContentHash;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.source.language.FileKind;
import org.jspecify.annotations.NullMarked;

/** The targets of a configured build, from the code model of CMake's File API. */
@NullMarked
final class CMakeTargets {
  static final String DEFAULT_TYPE = "CMAKE_DEFAULT_BUILD_TYPE";
  private static final String API = ".cmake/api/v1";

  private final Path build;
  private final Map<String, JsonNode> byId = new LinkedHashMap<>();
  private final Map<String, BuildTarget> byName = new HashMap<>();

  /** Whether it installs headers but no target, and compiles no library. CMake 3.21 tells that. */
  private final boolean deliversOnlyHeaders;

  /** A generator with several configurations lists each file once for each; the default counts. */
  final List<String> otherConfigurations = new ArrayList<>();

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
    JsonNode model =
        RecordJson.tree(reply.resolve(index.at("/reply/codemodel-v2/jsonFile").asText()));
    JsonNode configurations = model.path("configurations");
    List<String> cache =
        ProjectFiles.text(build.resolve("CMakeCache.txt"), StandardCharsets.UTF_8)
            .lines()
            .filter(it -> it.startsWith(DEFAULT_TYPE + ":"))
            .toList();
    JsonNode chosen =
        configurations
            .valueStream()
            .filter(
                it ->
                    cache.stream().anyMatch(line -> line.endsWith("=" + it.path("name").asText())))
            .findFirst()
            .orElse(configurations.path(0));
    configurations
        .valueStream()
        .filter(it -> !it.equals(chosen))
        .forEach(it -> otherConfigurations.add(it.path("name").asText()));
    Path home = Path.of(model.at("/paths/source").asText());
    FileRoles roles = new FileRoles(home);
    Predicate<String> isOwnFolder =
        it -> roles.of(home.resolve(it).resolve("CMakeLists.txt").normalize(), List.of()).isEmpty();
    List<JsonNode> own = new ArrayList<>();
    for (JsonNode each : chosen.path("targets")) {
      JsonNode target = RecordJson.tree(reply.resolve(each.path("jsonFile").asText()));
      byId.put(target.path("id").asText(), target);
      if (!isFetched(target) && isOwnFolder.test(target.at("/paths/source").asText())) {
        own.add(target);
      }
    }
    this.deliversOnlyHeaders =
        chosen
                .path("directories")
                .valueStream()
                .filter(it -> it.has("jsonFile") && isOwnFolder.test(it.path("source").asText()))
                .map(it -> RecordJson.tree(reply.resolve(it.path("jsonFile").asText())))
                .flatMap(it -> it.path("installers").valueStream())
                .anyMatch(it -> it.path("destination").asText().matches("(.*/)?include(/.*)?"))
            && own.stream().noneMatch(it -> it.has("install") || isCompiledLibrary(it));
    byId.values().forEach(it -> byName.put(it.path("name").asText(), classified(it)));
  }

  private static boolean isCompiledLibrary(JsonNode target) {
    return !target.path("type").asText().equals("EXECUTABLE")
        && target
            .path("sources")
            .valueStream()
            .anyMatch(it -> it.has("compileGroupIndex") && !it.path("isGenerated").asBoolean());
  }

  private boolean isFetched(JsonNode target) {
    return target.at("/paths/source").asText().startsWith(build.toString());
  }

  private BuildTarget classified(JsonNode target) {
    String name = target.path("name").asText();
    if (isFetched(target)) {
      return new BuildTarget(name, BuildTarget.Kind.DEPENDENCY);
    }
    if (!target.path("type").asText().equals("EXECUTABLE")) {
      return new BuildTarget(name, BuildTarget.Kind.LIBRARY);
    }
    if (target.has("install")) {
      return new BuildTarget(name, BuildTarget.Kind.PROGRAM);
    }
    BuildTarget named = BuildTarget.ofProgram(name);
    return deliversOnlyHeaders && named.isProduct()
        ? new BuildTarget(name, BuildTarget.Kind.EXAMPLE)
        : named;
  }

  /** The target of an object file; empty if it belongs to another configuration. */
  Optional<BuildTarget> of(String object) {
    return otherConfigurations.stream().anyMatch(each -> object.contains(".dir/" + each + "/"))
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

  /** See {@link BuildDescription#products}. */
  Map<String, String> products(Path sources) {
    Map<String, String> facts = new TreeMap<>();
    for (JsonNode target : byId.values()) {
      if (!target.has("compileGroups") || !classified(target).isProduct()) {
        continue;
      }
      String name = target.path("name").asText();
      List<String> parts = new ArrayList<>(target.path("link").findValuesAsText("fragment"));
      parts.removeIf(it -> it.isEmpty() || it.matches("(-W[^, ]+ *)+"));
      parts.add(target.path("type").asText());
      target.path("dependencies").findValuesAsText("id").stream().sorted().forEach(parts::add);
      for (JsonNode source : target.path("sources")) {
        Path file = sources.resolve(source.path("path").asText());
        if (FileKind.SOURCE.has(file) && !file.startsWith(build) && Files.exists(file)) {
          facts.put(name + BuildDescription.COMPILES + sources.relativize(file), "");
        } else if (source.has("compileGroupIndex") && !file.toString().contains("/CMakeFiles/")) {
          JsonNode group =
              target.path("compileGroups").path(source.path("compileGroupIndex").asInt());
          parts.add(
              file + " " + group.findValuesAsText("fragment") + group.findValuesAsText("define"));
          parts.add(
              !Files.exists(file)
                  ? BuildDescription.NOT_GENERATED
                  : file.startsWith(build) ? ContentHash.ofFile(file) : "");
        }
      }
      facts.put(
          name, parts.toString().replace(build.toString(), "").replace(sources.toString(), ""));
    }
    return facts;
  }

  private static boolean isMissingHeader(JsonNode source) {
    String path = source.path("path").asText();
    return source.path("isGenerated").asBoolean()
        && FileKind.isIncluded(path)
        && !Files.exists(Path.of(path));
  }
}
