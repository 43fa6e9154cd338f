package org.farkas.app.jvm.builds;

import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.farkas.base.ProjectFiles;
import org.jspecify.annotations.NullMarked;

/** Finds the Maven modules that the POMs list in a profile and a build has left out. */
@NullMarked
public final class InactiveModules {
  private final ModuleFolder root;
  private final Collection<String> built;
  private final Set<Path> visited = new HashSet<>();
  private final Map<Path, String> sources = new LinkedHashMap<>();

  private InactiveModules(ModuleFolder root, Collection<String> built) {
    this.root = root;
    this.built = built;
  }

  /**
   * Their source files, each with the reason why it cannot be tested.
   *
   * @param built the artifact ids of the build's modules
   */
  public static Map<Path, String> sources(ModuleFolder root, Collection<String> built) {
    InactiveModules modules = new InactiveModules(root, built);
    modules.visit(root.path().resolve(MavenProject.POM), "");
    return modules.sources;
  }

  private void visit(Path file, String profile) {
    if (!visited.add(ProjectFiles.real(file))) {
      return;
    }
    for (Pom pom : Pom.read(file)) {
      String name = pom.text("artifactId");
      if (!profile.isEmpty() && !built.contains(name) && !pom.text("packaging").equals("pom")) {
        String reason =
            "Maven builds module %s only in the profile %s; add -P%2$s to .mvn/maven.config"
                .formatted(name, profile);
        ProjectFiles.below(sourceFolder(file, pom), ".java").stream()
            .filter(MavenModules::hasCode)
            .forEach(each -> sources.put(root.named(each), reason));
      }
      pom.modules(file).forEach(each -> visit(each, profile));
      pom.all("profiles/profile")
          .forEach(each -> each.modules(file).forEach(it -> visit(it, each.text("id"))));
    }
  }

  private static Path sourceFolder(Path file, Pom pom) {
    String folder =
        pom.text("build/sourceDirectory").replaceFirst("^\\$\\{(project\\.)?basedir}/", "");
    return file.resolveSibling(folder.isEmpty() || folder.contains("${") ? "src/main" : folder);
  }
}
