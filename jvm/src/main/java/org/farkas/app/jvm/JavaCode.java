package org.farkas.app.jvm;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.app.ScratchFolder;
import org.farkas.base.DiagnosticException;
import org.farkas.jvm.classes.ClassPath;
import org.farkas.jvm.classes.ClassUnit;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.tree.ClassNode;

/** The compiled classes of a {@link JavaInput}. */
@NullMarked
public final class JavaCode implements AutoCloseable {
  private static final Pattern NOT_MAIN_SOURCE =
      Pattern.compile(
          "(.*/)?(src/test/.*|(module|package)-info\\.java)|(test|build|target|out)/.*|.*Test\\.java");

  private static final String CLASSES = "classes";

  private final JavaInput input;
  private final boolean runsMaven;
  private final ScratchFolder scratch = ScratchFolder.create();
  private final List<ClassPath> classPaths = new ArrayList<>();
  private final List<Entry> classes = new ArrayList<>();
  private final Map<Path, String> untested = new LinkedHashMap<>();
  private final Map<String, Path> sourceOfClass = new HashMap<>();

  /**
   * A top-level class.
   *
   * @param source its source file; from the source root if the real one is not known
   */
  public record Entry(String name, ClassPath classPath, Path source, int methods) {}

  /**
   * Finds or builds the classes.
   *
   * @throws DiagnosticException if that fails, or there is none to test
   */
  public JavaCode(JavaInput input) {
    this(input, true);
  }

  /** The same for commands that must not run the user's build. */
  static JavaCode withoutMaven(JavaInput input) {
    return new JavaCode(input, false);
  }

  private JavaCode(JavaInput input, boolean runsMaven) {
    this.input = input;
    this.runsMaven = runsMaven;
    try {
      input.path().ifPresentOrElse(this::open, () -> addNamed(classPath(List.of())));
      if (classes.isEmpty()) {
        throw input
            .className()
            .map(this::notFound)
            .orElseGet(
                () ->
                    DiagnosticException.user(
                        "no-sources",
                        input.path().orElseThrow() + " holds no class with code to test",
                        untested.values().stream().findFirst().orElse("")));
      }
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  /** One class that was found or built before. */
  JavaCode(JavaInput input, Entry entry) {
    this.input = input;
    this.runsMaven = false;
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

  public List<Entry> classes() {
    return classes;
  }

  /** The source files that have no class among {@link #classes}, each with the reason. */
  Map<Path, String> untested() {
    return untested;
  }

  public JavaInput input() {
    return input;
  }

  /** What the source files of a project run are relative to. */
  Path root() {
    return input
        .path()
        .filter(_ -> input.isProject())
        .map(each -> Files.isDirectory(each) ? each : each.resolveSibling(""))
        .orElse(Path.of(""));
  }

  Path scratch() {
    return scratch.path();
  }

  private void open(Path path) {
    if (!Files.exists(path)) {
      throw DiagnosticException.user("file-missing", "there is no file " + path, "");
    }
    String name = path.toString();
    if (name.endsWith(".class")) {
      throw DiagnosticException.user(
          "bad-path",
          path + " is a single class file",
          "name the class with --class, and the folder above its package folders with"
              + " --class-path");
    } else if (name.endsWith(".java")) {
      openFile(path);
    } else if (runsMaven
        && (name.endsWith(MavenProject.POM) || Files.exists(path.resolve(MavenProject.POM)))) {
      Path root = Files.isDirectory(path) ? path : path.resolve("..").normalize();
      MavenModules maven = MavenProject.build(root, scratch.path());
      untested.putAll(maven.untested());
      maven.modules().forEach(module -> addAll(classPath(module.classPath()), module.sources()));
    } else {
      List<Path> sources =
          JavaInput.files(path, ".java").stream()
              .filter(each -> !NOT_MAIN_SOURCE.matcher(path.relativize(each).toString()).matches())
              .toList();
      addAll(
          classPath(List.of(sources.isEmpty() ? path : compiled(sources, input.classPath()))),
          sources);
    }
  }

  /** A file of a Maven module gets that module's dependencies if it does not compile without. */
  private void openFile(Path file) {
    ClassPath classPath;
    try {
      classPath = classPath(List.of(compiled(List.of(file), input.classPath())));
    } catch (DiagnosticException e) {
      Path root = SourceBuild.rootOf(file).toAbsolutePath().normalize();
      Path module = root.resolve("../../..").normalize();
      if (!runsMaven
          || !root.endsWith("src/main/java")
          || !Files.exists(module.resolve(MavenProject.POM))
          || !input.classPath().isEmpty()) {
        throw e;
      }
      classPath =
          classPath(
              MavenProject.build(module, scratch.path()).modules().stream()
                  .findFirst()
                  .orElseThrow(() -> e)
                  .classPath());
    }
    addAll(classPath, List.of(file));
    classes.removeIf(each -> !each.source().equals(file));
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

  private void addNamed(ClassPath classPath) {
    input
        .className()
        .flatMap(name -> topLevel(name, classPath))
        .ifPresent(name -> add(name, classPath, List.of()));
  }

  /** A nested class is tested with the class around it. */
  private static Optional<String> topLevel(String name, ClassPath classPath) {
    String found = null;
    for (String each = name;
        !each.isEmpty();
        each =
            each.substring(
                0, Math.max(0, Math.max(each.lastIndexOf('.'), each.lastIndexOf('$'))))) {
      if (classPath.entryOf(each).isPresent()
          && classPath
              .entryOf(each + name.substring(each.length()).replace('.', '$'))
              .isPresent()) {
        found = each;
      }
    }
    return Optional.ofNullable(found);
  }

  private void addAll(ClassPath classPath, List<Path> sources) {
    Optional<String> only = input.className().map(name -> topLevel(name, classPath).orElse(name));
    for (String name : classPath.classesIn(classPath.entries().getFirst())) {
      if (only.map(name::equals).orElse(true)) {
        add(name, classPath, sources);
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
    if (methods == 0 && input.className().isEmpty()) {
      return;
    }
    // Results are stored by the name of the class.
    Path first = sourceOfClass.putIfAbsent(name, file);
    if (first == null) {
      classes.add(new Entry(name, classPath, file, (int) methods));
    } else if (!first.equals(file)) {
      untested.put(
          file, "another module has a class %s too; test this module by itself".formatted(name));
    }
  }

  private DiagnosticException notFound(String name) {
    String simple = name.substring(name.lastIndexOf('.') + 1);
    List<String> all =
        classPaths.stream()
            .flatMap(
                path -> path.entries().stream().flatMap(entry -> path.classesIn(entry).stream()))
            .toList();
    Optional<String> near =
        all.stream()
            .filter(
                each ->
                    ("." + each)
                        .toLowerCase(Locale.ROOT)
                        .endsWith("." + simple.toLowerCase(Locale.ROOT)))
            .findFirst();
    return DiagnosticException.user(
        "class-not-found",
        "there is no class %s on the class path".formatted(name),
        near.map(each -> "did you mean " + each + "?")
            .orElse("give its full name, and its jar or class folder with --class-path"));
  }

  @Override
  public void close() {
    classPaths.forEach(ClassPath::close);
    scratch.close();
  }
}
