package org.farkas.app.jvm.builds;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.base.ProjectFiles;
import org.jspecify.annotations.NullMarked;

/** The modules of a project that Maven has built, in the folders that Maven names. */
@NullMarked
public final class MavenModules {
  /** The name of a module's class path file; Maven fills it in. */
  static final String CLASS_PATH_FILE = "${project.groupId}+${project.artifactId}";

  private final ModuleFolder root;
  private final Optional<Path> jdk;
  private final Map<Path, BuiltModule> byClassFolder = new LinkedHashMap<>();
  private final Map<Path, String> untested = new LinkedHashMap<>();

  /**
   * Reads what a build has left.
   *
   * @param effective the effective POM of each module of the build
   * @param classPaths the folder of their class path files
   */
  MavenModules(ModuleFolder root, List<Pom> effective, Path classPaths, Optional<Path> jdk) {
    this.jdk = jdk;
    this.root = root;
    effective.forEach(pom -> add(pom, classPaths));
    untested.putAll(
        InactiveModules.sources(
            root, effective.stream().map(pom -> pom.text("artifactId")).toList()));
    modules().forEach(module -> module.sources().forEach(untested::remove));
  }

  /** The modules that have classes. Those that share their class folder are one. */
  List<BuiltModule> modules() {
    return List.copyOf(byClassFolder.values());
  }

  /** The source files of the other modules, each with the reason why it cannot be tested. */
  Map<Path, String> untested() {
    return untested;
  }

  private void add(Pom pom, Path classPaths) {
    String name = pom.text("artifactId");
    Path classes = root.named(Path.of(pom.text("build/outputDirectory")));
    Path dependencies = classPaths.resolve(pom.text("groupId") + "+" + name);
    List<Path> sources = sources(pom);
    if (ProjectFiles.below(classes, ".class").isEmpty()) {
      if (!pom.text("packaging").equals("pom")) {
        omit(sources, "Maven wrote no class of module %s into %s".formatted(name, shown(classes)));
      }
    } else if (!Files.exists(dependencies)) {
      omit(
          sources,
          "Maven wrote no class path for module %s; its pom.xml may configure maven-dependency-plugin for all goals"
              .formatted(name));
    } else {
      Path tests = Path.of(pom.text("build/testOutputDirectory"));
      List<Path> classPath = new ArrayList<>(List.of(tests, classes));
      Stream.of(text(dependencies).strip().split(File.pathSeparator))
          .filter(each -> !each.isEmpty())
          .map(Path::of)
          .forEach(classPath::add);
      byClassFolder.merge(
          classes,
          module(
              pom,
              name,
              classes,
              classPath,
              sources,
              root.named(Path.of(pom.text("build/testSourceDirectory"))),
              jdk),
          MavenModules::merged);
    }
  }

  /** A module that a running build describes, with the text of its effective POM. */
  public static BuiltModule described(
      String pom,
      String name,
      Path classes,
      List<Path> classPath,
      List<Path> sources,
      Path testFolder,
      Optional<Path> jdk) {
    Pom document = Pom.parse(pom);
    return module(
        document.all("project").findFirst().orElse(document),
        name,
        classes,
        classPath,
        sources,
        testFolder,
        jdk);
  }

  private static BuiltModule module(
      Pom pom,
      String name,
      Path classes,
      List<Path> given,
      List<Path> sources,
      Path testFolder,
      Optional<Path> jdk) {
    List<Path> classPath = new ArrayList<>(given);
    if (MavenSettings.usesModulePath(pom)) {
      ModuleServices.folder(classes, given).ifPresent(classPath::add);
    }
    return new BuiltModule(
        name,
        List.of(classes),
        classPath,
        classPath,
        sources,
        testFolder,
        jdk,
        pom.all("build/plugins/plugin")
            .filter(each -> each.text("artifactId").equals("maven-surefire-plugin"))
            .allMatch(each -> MavenProject.runsJunitPlatform(each.text("version"))),
        MavenSettings.of(pom));
  }

  private static BuiltModule merged(BuiltModule first, BuiltModule second) {
    return new BuiltModule(
        first.name(),
        first.classFolders(),
        Stream.concat(first.classPath().stream(), second.classPath().stream()).toList(),
        first.compileClassPath(),
        Stream.concat(first.sources().stream(), second.sources().stream()).distinct().toList(),
        first.testFolder(),
        first.javaHome(),
        first.junitPlatform(),
        first.settings());
  }

  /** Only the compiler's list of its inputs shows the source folders that plug-ins add. */
  private List<Path> sources(Pom pom) {
    Path status =
        Path.of(pom.text("build/directory"), "maven-status/maven-compiler-plugin/compile");
    Stream<Path> compiled =
        ProjectFiles.below(status, "inputFiles.lst").stream()
            .flatMap(list -> text(list).lines())
            .map(Path::of)
            .filter(Files::isRegularFile);
    Path folder = Path.of(pom.text("build/sourceDirectory"));
    Path processed = Path.of(pom.text("build/directory"), "generated-sources/annotations");
    return Stream.concat(
            Stream.of(folder, processed).flatMap(it -> ProjectFiles.below(it, ".java").stream()),
            compiled)
        .map(root::named)
        .distinct()
        .toList();
  }

  private void omit(List<Path> sources, String reason) {
    sources.stream().filter(MavenModules::hasCode).forEach(each -> untested.put(each, reason));
  }

  static boolean hasCode(Path source) {
    return !source.endsWith("package-info.java") && !source.endsWith("module-info.java");
  }

  private Path shown(Path path) {
    return ProjectFiles.real(root.path()).relativize(ProjectFiles.real(path));
  }

  private static String text(Path file) {
    try {
      return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
