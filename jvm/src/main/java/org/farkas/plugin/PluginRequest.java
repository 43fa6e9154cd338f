package org.farkas.plugin;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.IntStream;
import org.farkas.app.jvm.builds.BuildTool;
import org.farkas.app.jvm.builds.BuiltModule;
import org.farkas.app.jvm.builds.FormatChecks;
import org.farkas.app.jvm.builds.InactiveModules;
import org.farkas.app.jvm.builds.JavaBuild;
import org.farkas.app.jvm.builds.MavenModules;
import org.farkas.app.jvm.builds.MavenProject;
import org.farkas.app.jvm.builds.ModuleFolder;
import org.farkas.base.ProjectFiles;
import org.farkas.job.options.Option;
import org.farkas.job.options.Options;
import org.farkas.job.options.Setting;
import org.farkas.job.options.Settings;
import org.jspecify.annotations.NullMarked;

/**
 * What the Maven plugin asks for. Every key has a list of values, as {@code KEY.0}, {@code KEY.1}
 * and so on. The keys are the flags of options, {@code jdk}, the command {@code maven}, those below
 * {@code modules.N}, and {@code partial} if the user has chosen some of the modules.
 */
@NullMarked
record PluginRequest(Properties properties) {
  Settings settings() {
    List<Setting> given = new ArrayList<>();
    for (Option<?> option : Options.declared()) {
      all(option.flag()).forEach(text -> given.add(new Setting(option, text)));
    }
    return new Settings(given);
  }

  JavaBuild build(Path root) {
    List<BuiltModule> modules = new ArrayList<>();
    Set<String> plugins = new LinkedHashSet<>();
    for (int i = 0; first("modules." + i + ".name").isPresent(); i++) {
      modules.add(module("modules." + i + "."));
      plugins.addAll(all("modules." + i + ".plugins"));
    }
    ModuleFolder folder = new ModuleFolder(BuildTool.MAVEN, root);
    Map<Path, String> untested = new LinkedHashMap<>();
    if (first("partial").isEmpty()) {
      untested.putAll(
          InactiveModules.sources(folder, modules.stream().map(BuiltModule::name).toList()));
    }
    modules.forEach(module -> module.sources().forEach(untested::remove));
    return new JavaBuild(
        BuildTool.MAVEN,
        modules,
        untested,
        FormatChecks.ofMaven(plugins),
        MavenProject.tests(all("maven"), folder, Map.of()));
  }

  private BuiltModule module(String prefix) {
    return MavenModules.described(
        first(prefix + "pom").orElse(""),
        first(prefix + "name").orElseThrow(),
        paths(prefix + "classes").getFirst(),
        paths(prefix + "class-path"),
        paths(prefix + "sources").stream()
            .filter(Files::isDirectory)
            .flatMap(folder -> ProjectFiles.below(folder, ".java").stream())
            .toList(),
        paths(prefix + "tests").getFirst(),
        first("jdk").map(Path::of));
  }

  private List<Path> paths(String key) {
    return all(key).stream().map(Path::of).toList();
  }

  private Optional<String> first(String key) {
    return all(key).stream().findFirst();
  }

  private List<String> all(String key) {
    return IntStream.iterate(0, i -> i + 1)
        .mapToObj(i -> properties.getProperty(key + "." + i))
        .takeWhile(Objects::nonNull)
        .toList();
  }
}
