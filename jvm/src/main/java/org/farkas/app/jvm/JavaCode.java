package org.farkas.app.jvm;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.app.ScratchFolder;
import org.farkas.app.jvm.builds.BuildTool;
import org.farkas.app.jvm.builds.BuiltModule;
import org.farkas.app.jvm.builds.JavaBuild;
import org.farkas.app.jvm.builds.ModuleFolder;
import org.farkas.app.jvm.install.JUnitSetup;
import org.farkas.app.jvm.queue.SharedModules;
import org.farkas.base.Activity;
import org.farkas.base.ContentHash;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.jvm.classes.ClassPath;
import org.farkas.jvm.classes.ClassUnit;
import org.farkas.jvm.generate.TestSeeds;
import org.farkas.jvm.run.JUnit;
import org.farkas.jvm.run.Jdk;
import org.farkas.jvm.run.TestPlatform;
import org.farkas.jvm.run.TestSettings;
import org.farkas.jvm.run.WarmTools;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.schedule.Progress;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.tree.ClassNode;

/** The compiled classes of a {@link JavaInput}. */
@NullMarked
final class JavaCode implements AutoCloseable {
  private static final Pattern NOT_MAIN_SOURCE =
      Pattern.compile(
          "(.*/)?(src/test/.*|(module|package)-info\\.java)|(test|build|target|out)/.*|.*Test\\.java");

  private static final String CLASSES = "classes";

  /** Whether the project's build tool may run. */
  enum BuildUse {
    NEVER,
    /** Sources that the tool cannot build are compiled without it, if that is possible. */
    PREFERRED,
    REQUIRED
  }

  /** Runs the build tool of a module. */
  @FunctionalInterface
  interface Builder {
    JavaBuild build(ModuleFolder module, Path scratch);
  }

  final WarmTools tools = new WarmTools();
  final SharedModules shared = new SharedModules();

  private final JavaInput input;
  private final Path root;
  private final ScratchFolder scratch = ScratchFolder.create();
  private final List<ClassPath> classPaths = new ArrayList<>();
  private final List<Entry> classes = new ArrayList<>();
  private final Map<Path, String> untested = new LinkedHashMap<>();
  private final Map<String, Path> sourceOfClass = new HashMap<>();
  private final Map<ClassPath, BuiltModule> modules = new HashMap<>();
  private final Map<ClassPath, TestPlatform> platforms = new HashMap<>();
  private Optional<JavaBuild> build = Optional.empty();

  /**
   * A top-level class.
   *
   * @param source its source file; from the source root if the real one is not known
   * @param platform on which the project runs its tests
   */
  record Entry(String name, ClassPath classPath, Path source, int methods, TestPlatform platform) {
    /** The platform with the framework that the user has chosen. */
    TestPlatform platform(Optional<JUnit> framework) {
      return new TestPlatform(
          framework.orElse(platform.junit()), platform.jdk(), platform.settings());
    }

    /** The jar or class folder that holds it. */
    Path container() {
      return classPath.entryOf(name).orElseThrow();
    }

    /** Its claim to a total budget; 1 if it has no branches. */
    long weight() {
      return 1
          + Math.round(
              8
                  * Math.pow(
                      (double) ClassUnit.branches(classPath, name), isGenerated() ? 0.5 : 0.85));
    }

    /**
     * Whether it has no branches, or is generated. A generated parser would take most of the time.
     */
    boolean isMinor() {
      return isGenerated() || weight() == 1;
    }

    boolean isGenerated() {
      return source.toString().matches("(.*/)?(target|build)/generated.*");
    }
  }

  /**
   * Finds or builds the classes.
   *
   * @throws DiagnosticException if that fails, or there is none to test
   */
  JavaCode(JavaInput input, BuildUse use, Consumer<String> notes) {
    this(
        input,
        use,
        (module, scratch) -> module.build(scratch, scratch.resolve("build.log"), notes),
        notes);
  }

  /** The same with another builder. */
  JavaCode(JavaInput input, BuildUse use, Builder builder, Consumer<String> notes) {
    this.input = input;
    try {
      this.root = input.root();
      input.path().ifPresent(path -> open(path, use, builder, notes));
      addNamedFromClassPath();
      if (classes.isEmpty()) {
        requireNamed(_ -> true);
        throw DiagnosticException.user(
            "no-sources",
            input.path().orElseThrow() + " holds no class with code to test",
            untested.values().stream().findFirst().orElse(""));
      }
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  /** One class that was found or built before. */
  JavaCode(JavaInput input, Path root, Entry entry) {
    this.input = input;
    this.root = root;
    classPaths.add(entry.classPath());
    classes.add(entry);
  }

  /** Where a Maven project would keep its own tests of a source file. */
  Path ownTests(Path source) {
    return Path.of(
        root()
            .resolve(source)
            .toString()
            .replace("src/main/", "src/test/")
            .replaceFirst("\\.java$", "Test.java"));
  }

  /** Where the source of a class is, also if its entry names it from the root. */
  Path sourceOf(Entry entry) {
    return sourceOfClass.getOrDefault(entry.name(), root().resolve(entry.source()));
  }

  /** The folders and jars with the project's own classes, each with a class path that has it. */
  Map<Path, ClassPath> ownEntries() {
    Map<Path, ClassPath> all = new LinkedHashMap<>();
    for (ClassPath each : classPaths) {
      each.entries().stream()
          .filter(
              it ->
                  Files.isDirectory(it)
                      ? !it.toString().matches(".*/(test-classes|test)")
                      : it.equals(each.entries().getFirst()))
          .forEach(it -> all.putIfAbsent(it, each));
    }
    return all;
  }

  List<Entry> classes() {
    return classes;
  }

  /** The source files that have no class among {@link #classes}, each with the reason. */
  Map<Path, String> untested() {
    return untested;
  }

  JavaInput input() {
    return input;
  }

  /** What the source files of a project run are relative to. */
  Path root() {
    return root;
  }

  /** The names of {@code --class} for which there is no class. */
  List<String> missing() {
    return input.classNames().stream()
        .filter(name -> classes.stream().noneMatch(it -> isNamed(name, it.name(), it.classPath())))
        .toList();
  }

  /** Fails if a class is {@linkplain #missing missing} that the caller needs. */
  void requireNamed(Predicate<String> isNeeded) {
    Optional<String> name = missing().stream().filter(isNeeded).findFirst();
    if (name.isPresent()) {
      throw ClassNames.notFound(name.get(), classPaths);
    }
  }

  private static boolean isNamed(String given, String className, ClassPath classPath) {
    return given.startsWith(className)
        && ClassNames.topLevel(given, classPath).orElse(given).equals(className);
  }

  /** A source file from the root. Only a build finds sources outside it. */
  Path fromRoot(Path given) {
    Path root = root().toAbsolutePath().normalize();
    Path source = given.toAbsolutePath().normalize();
    boolean own = source.startsWith(root) || build.isPresent();
    // Sources that a build in a copy has generated do not exist here.
    boolean known =
        Files.exists(source)
            || modules.values().stream().anyMatch(it -> it.sources().contains(given));
    return own && known ? root.relativize(source) : given;
  }

  /** Empty unless Maven or Gradle has compiled the classes. */
  Optional<JavaBuild> build() {
    return build;
  }

  Optional<BuiltModule> moduleOf(Entry entry) {
    return Optional.ofNullable(modules.get(entry.classPath()));
  }

  /** What the project's own tests show of a class; nothing for code without a build. */
  TestSeeds seedsOf(Catalog catalog, Progress progress) {
    BuiltModule module = modules.get(catalog.unit().classPath());
    return module == null ? TestSeeds.NONE : shared.seedsOf(catalog, module, progress);
  }

  Path scratch() {
    return scratch.path();
  }

  private void open(Path path, BuildUse use, Builder builder, Consumer<String> notes) {
    if (!Files.exists(path)) {
      throw DiagnosticException.user("file-missing", "there is no file " + path, "");
    }
    if (path.toString().endsWith(".class")) {
      throw DiagnosticException.user(
          "bad-path",
          path + " is a single class file",
          "name the class with --class, and the folder above its package folders with"
              + " --class-path");
    }
    Optional<ModuleFolder> named = ModuleFolder.at(path).filter(_ -> use != BuildUse.NEVER);
    Optional<ModuleFolder> module = named.or(() -> moduleAround(path, use));
    Path place = named.map(ModuleFolder::path).orElse(path);
    if (input.build().isPresent()) {
      addBuilt(input.build().get(), Optional.empty());
    } else if (module.isEmpty()) {
      addWithoutBuild(place);
    } else {
      boolean required =
          use == BuildUse.REQUIRED || named.filter(it -> it.tool() == BuildTool.MAVEN).isPresent();
      build(module.get(), place, required, builder, notes);
    }
  }

  /** With {@code --class-path}, the user asks for sources to be compiled by themselves. */
  private Optional<ModuleFolder> moduleAround(Path path, BuildUse use) {
    boolean wanted =
        use == BuildUse.REQUIRED || (use == BuildUse.PREFERRED && input.classPath().isEmpty());
    return ModuleFolder.around(path).filter(_ -> wanted && !sourcesIn(path).isEmpty());
  }

  private void build(
      ModuleFolder module, Path path, boolean required, Builder builder, Consumer<String> notes) {
    JavaBuild built;
    try (var _ = Activity.COMPILERS.start()) {
      built = builder.build(module, scratch.path());
    } catch (DiagnosticException e) {
      if (required
          || !e.diagnostic().code().matches("(maven|gradle)-.*")
          || sourcesIn(path).isEmpty()) {
        throw e;
      }
      try {
        addWithoutBuild(path);
      } catch (DiagnosticException _) {
        throw e;
      }
      notes.accept(
          "warning: %s; Farkas compiles the sources without the build"
              .formatted(e.diagnostic().message()));
      return;
    }
    boolean whole = ProjectFiles.real(path).equals(ProjectFiles.real(module.path()));
    if (whole || built.modules().stream().anyMatch(it -> !within(path, it.sources()).isEmpty())) {
      addBuilt(built, Optional.of(path).filter(_ -> !whole));
    } else {
      addWithoutBuild(path);
    }
  }

  /** Adds the classes of a build, or only those of a source file or folder. */
  private void addBuilt(JavaBuild built, Optional<Path> part) {
    build = Optional.of(built);
    for (BuiltModule module : built.modules()) {
      ClassPath classPath = classPath(module.classPath());
      modules.put(classPath, module);
      List<Path> sources = part.map(it -> within(it, module.sources())).orElse(module.sources());
      module.classFolders().forEach(folder -> addAll(classPath, folder, sources));
      classes.removeIf(
          it ->
              part.isPresent()
                  && it.classPath().equals(classPath)
                  && !sources.contains(it.source()));
    }
    untested.putAll(part.isEmpty() ? built.untested() : Map.of());
  }

  /** The files that are at or below a path, named from it. */
  private static List<Path> within(Path path, List<Path> files) {
    Path real = ProjectFiles.real(path);
    return files.stream()
        .map(ProjectFiles::real)
        .filter(each -> each.startsWith(real))
        .map(each -> path.resolve(real.relativize(each)))
        .toList();
  }

  private static List<Path> sourcesIn(Path path) {
    return JavaInput.isSourceFile(path)
        ? List.of(path)
        : ProjectFiles.below(path, ".java").stream()
            .filter(each -> !NOT_MAIN_SOURCE.matcher(path.relativize(each).toString()).matches())
            .toList();
  }

  private void addWithoutBuild(Path path) {
    List<Path> sources = sourcesIn(path);
    Path folder = sources.isEmpty() ? path : compiled(sources, input.classPath());
    addAll(classPath(List.of(folder)), folder, sources);
    // The compiler has also written the classes that a single file needs.
    classes.removeIf(each -> sources.contains(path) && !each.source().equals(path));
  }

  /** Whether a class path entry is temporary, also if the driver of a campaign has made it. */
  static boolean isCompiledByFarkas(Path entry) {
    return entry.endsWith(CLASSES) && ScratchFolder.hasNameOfOne(entry.resolveSibling(""));
  }

  private Path compiled(List<Path> sources, List<Path> classPath) {
    Path folder = scratch.path().resolve(CLASSES);
    SourceBuild.compile(sources, classPath, folder);
    return folder;
  }

  private ClassPath classPath(List<Path> first) {
    List<Path> entries = Stream.concat(first.stream(), input.classPath().stream()).toList();
    classPaths.add(new ClassPath(entries.isEmpty() ? List.of(Path.of(".")) : entries));
    return classPaths.getLast();
  }

  /** A class that the path does not hold may be in a library that the user has given. */
  private void addNamedFromClassPath() {
    List<String> names = missing();
    if (!names.isEmpty() && (input.path().isEmpty() || !input.classPath().isEmpty())) {
      ClassPath classPath = classPath(List.of());
      names.stream()
          .flatMap(name -> ClassNames.topLevel(name, classPath).stream())
          .forEach(name -> add(name, classPath, List.of()));
    }
  }

  private void addAll(ClassPath classPath, Path folder, List<Path> sources) {
    List<String> only = input.classNames();
    for (String name : classPath.classesIn(folder)) {
      if (only.isEmpty() || only.stream().anyMatch(it -> isNamed(it, name, classPath))) {
        add(name, classPath, sources);
      }
    }
    if (only.isEmpty()) {
      addOtherReleases(folder, sources);
    }
  }

  /** Names the classes of a multi-release build that replace others on later JDKs. */
  private void addOtherReleases(Path folder, List<Path> sources) {
    Path versions = folder.resolve("META-INF/versions");
    for (Path release : ProjectFiles.subfolders(versions)) {
      try (ClassPath own = new ClassPath(List.of(release))) {
        for (String name : own.classesIn(release)) {
          String source = ClassUnit.sourceFile(own.read(name));
          sources.stream()
              .filter(it -> it.endsWith(source) && !sourceOfClass.containsValue(it))
              .forEach(
                  it ->
                      untested.put(
                          it, "it is compiled for later JDKs only, into META-INF/versions"));
        }
      }
    }
  }

  private void add(String name, ClassPath classPath, List<Path> sources) {
    ClassNode node = classPath.read(name);
    if (ClassUnit.isNested(node)) {
      return;
    }
    long methods = ClassUnit.methodsWithCode(classPath, name);
    Path source = Path.of(ClassUnit.sourceFile(node));
    List<Path> named =
        sources.stream().filter(each -> each.endsWith(source.getFileName())).toList();
    Path file =
        named.stream()
            .filter(each -> each.endsWith(source))
            .findFirst()
            .orElse(named.size() == 1 && sources.size() == 1 ? named.getFirst() : source);
    if (methods == 0 && input.classNames().isEmpty()) {
      return;
    }
    // Results are stored by the name of the class.
    Path first = sourceOfClass.putIfAbsent(name, file);
    if (first == null && isShadowed(name, classPath)) {
      untested.put(file, "a test class of its module has the same name, %s".formatted(name));
    } else if (first == null) {
      classes.add(new Entry(name, classPath, file, (int) methods, platform(classPath, node)));
    } else if (!first.equals(file)) {
      untested.put(
          file, "another module has a class %s too; test this module by itself".formatted(name));
    }
  }

  /** A build that compiles its main sources again with the tests leaves equal copies. */
  private boolean isShadowed(String name, ClassPath classPath) {
    BuiltModule module = modules.get(classPath);
    return module != null
        && module.classFolders().stream()
            .map(each -> ContentHash.ofFile(each.resolve(name.replace('.', '/') + ".class")))
            .noneMatch(ContentHash.ofBytes(classPath.bytes(name).orElseThrow())::equals);
  }

  private TestPlatform platform(ClassPath classPath, ClassNode node) {
    return platforms.computeIfAbsent(
        classPath,
        _ -> {
          BuiltModule module = modules.get(classPath);
          int release = ClassPath.release(node);
          return module == null
              ? new TestPlatform(
                  TestPlatform.of(classPath).junit(),
                  Jdk.own(),
                  isCompiledByFarkas(classPath.entries().getFirst())
                      ? TestSettings.OF_SOURCES
                      : TestSettings.DEFAULT)
              : new TestPlatform(
                  new JUnitSetup(build.orElseThrow().tool(), module, classPath).framework(),
                  module
                      .javaHome()
                      .flatMap(Jdk::at)
                      .filter(each -> each.release() >= release)
                      .orElseGet(() -> Jdk.find(release)),
                  module.settings());
        });
  }

  @Override
  public void close() {
    tools.close();
    classPaths.forEach(ClassPath::close);
    scratch.close();
  }
}
