package org.farkas.app.project.module;

import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.project.sources.ProjectSources;
import org.farkas.frontend.scan.IncludeGraph;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * The files that only one module of a project reads, usually with its own source among them. No
 * other file can instantiate their templates, so the proofs of that file hold for the project.
 *
 * <p>They are kept among the settings of a module. So they reach the executors of a campaign, and a
 * module is not reused after another file has begun to include one.
 */
@NullMarked
public final class ExclusiveHeaders {
  /** No function has this name. */
  private static final String KEY = "#exclusive-headers";

  private ExclusiveHeaders() {}

  /** For each C++ module, the files that no other source of the project reads. */
  public static Map<Path, Set<Path>> of(
      ProjectSources found, List<ModuleSource> chosen, boolean oneFile) {
    Set<Path> cpp =
        Stream.concat(found.files().stream(), chosen.stream())
            .map(ModuleSource::file)
            .filter(file -> Language.of(file).has(Language.Trait.GENERATED_ENTRIES))
            .collect(Collectors.toSet());
    // A single file says nothing about the other users of its headers.
    return (cpp.isEmpty() || oneFile
            ? new IncludeGraph(found.root(), List.of())
            : IncludeGraph.below(found.root()))
        .exclusive(cpp);
  }

  /** The options with these files, which are named from the root. */
  public static ModuleOptions add(ModuleOptions options, Collection<Path> headers) {
    Map<String, List<String>> settings = new HashMap<>(options.settings());
    settings.put(KEY, headers.stream().map(Path::toString).sorted().toList());
    return options.withSettings(settings);
  }

  /** Whether the module sees all the instances that the project makes of a template. */
  static boolean seesAllInstances(OpenModule module, String template) {
    String where = module.engine.source().function(template).orElseThrow().where().file();
    Path file = module.layout.relative(Path.of(where));
    return module.options.settings().getOrDefault(KEY, List.of()).contains(file.toString());
  }
}
