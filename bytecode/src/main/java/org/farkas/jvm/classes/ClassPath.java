package org.farkas.jvm.classes;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.jvm.agent.fakes.InlineMocks;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;

/**
 * The subject's jars and class folders. Classes are loaded for reflection, but never initialised.
 */
@NullMarked
public final class ClassPath implements AutoCloseable {
  /** Class files of Java 25. */
  private static final int MAX_VERSION = 69;

  private static final int VERSION_OF_JAVA_0 = 44;

  private static final int MAX_READ_TESTS = 300;
  private static final long MAX_RESOURCE_BYTES = 64 << 10;

  private final List<Path> entries;
  private final boolean oldJupiter;
  private @Nullable List<String> testResources;
  private @Nullable Boolean assertJ;
  private final URLClassLoader loader;
  private final Map<String, List<MethodFacts>> methods = new ConcurrentHashMap<>();
  private final Map<String, Optional<Path>> holders = new ConcurrentHashMap<>();
  private final Map<Path, List<Path>> companions = new ConcurrentHashMap<>();
  private final Map<String, Optional<Class<?>>> found = new ConcurrentHashMap<>();
  private final Map<Path, List<String>> names = new ConcurrentHashMap<>();
  private final Map<String, Set<String>> deprecated = new ConcurrentHashMap<>();
  private final Map<Path, IgnoredSources> ignored = new ConcurrentHashMap<>();
  private final Map<Path, TypeIndex> indexes = new ConcurrentHashMap<>();

  public ClassPath(List<Path> entries) {
    this.entries =
        entries.stream().map(each -> each.toAbsolutePath().normalize()).distinct().toList();
    this.loader =
        new URLClassLoader(
            this.entries.stream().map(ClassPath::url).toArray(URL[]::new),
            ClassLoader.getPlatformClassLoader());
    this.oldJupiter =
        loader.findResource("org/junit/jupiter/api/Test.class") != null
            && loader.findResource("org/junit/jupiter/api/io/TempDir.class") == null;
  }

  private static URL url(Path entry) {
    try {
      return entry.toUri().toURL();
    } catch (MalformedURLException e) {
      throw new UncheckedIOException(e);
    }
  }

  public List<Path> entries() {
    return entries;
  }

  /** Jupiter has them since 5.4. */
  public boolean hasTemporaryFolders() {
    return !oldJupiter;
  }

  /**
   * Whether at least as many of the project's own tests use AssertJ as use {@code assertEquals}.
   */
  public synchronized boolean prefersAssertJ() {
    if (assertJ == null) {
      List<String> tests =
          entryOf("org.assertj.core.api.Assertions").isEmpty()
              ? List.of()
              : entries.stream()
                  .filter(it -> it.endsWith("test-classes") || it.endsWith("java/test"))
                  .flatMap(it -> ProjectFiles.below(it, ".class").stream())
                  .filter(it -> !String.valueOf(it.getFileName()).contains("Farkas"))
                  .limit(MAX_READ_TESTS)
                  .map(it -> ProjectFiles.text(it, StandardCharsets.ISO_8859_1))
                  .toList();
      assertJ =
          tests.stream().filter(it -> it.contains("org/assertj/")).count()
              >= Math.max(1, tests.stream().filter(it -> it.contains("assertEquals")).count());
    }
    return assertJ;
  }

  /** What comes from files that Git ignores, in a folder of the class path. */
  public IgnoredSources ignoredSourcesOf(Path folder) {
    return ignored.computeIfAbsent(folder, IgnoredSources::new);
  }

  /** The names of some small files among the resources of the project's tests. */
  public synchronized List<String> testResources() {
    if (testResources == null) {
      testResources =
          entries.stream()
              .filter(it -> it.endsWith("test-classes") || it.endsWith("resources/test"))
              .flatMap(
                  folder ->
                      ProjectFiles.below(folder, "").stream()
                          .filter(it -> it.toFile().length() <= MAX_RESOURCE_BYTES)
                          .map(it -> folder.relativize(it).toString())
                          .filter(
                              it ->
                                  !it.matches(
                                      ".*\\.class|(META-INF|mockito|log|junit|application).*"))
                          .filter(it -> !ignoredSourcesOf(folder).hasResource(it)))
              .sorted()
              .toList();
    }
    return testResources;
  }

  /** The binary names of the classes in one entry, sorted. */
  public List<String> classesIn(Path entry) {
    return names.computeIfAbsent(entry, ClassPath::list);
  }

  private static List<String> list(Path entry) {
    try {
      if (Files.isDirectory(entry)) {
        try (Stream<Path> files = Files.walk(entry)) {
          return classNames(files.map(each -> entry.relativize(each).toString()));
        }
      }
      try (ZipFile jar = new ZipFile(entry.toFile())) {
        return classNames(jar.stream().map(ZipEntry::getName));
      }
    } catch (IOException | UncheckedIOException e) {
      throw DiagnosticException.user(
          "class-path-unreadable",
          "%s is not a readable jar or class folder: %s".formatted(entry, e.getMessage()),
          "build or download it again");
    }
  }

  private static List<String> classNames(Stream<String> files) {
    return files
        .filter(each -> each.endsWith(".class") && !each.contains("-"))
        .map(each -> each.substring(0, each.length() - ".class".length()).replace('/', '.'))
        .sorted()
        .toList();
  }

  /** The first entry that holds a class. */
  public Optional<Path> entryOf(String name) {
    return holders.computeIfAbsent(
        name,
        _ ->
            entries.stream()
                .filter(each -> Collections.binarySearch(classesIn(each), name) >= 0)
                .findFirst());
  }

  /** The jars that need the loader of a class and of the folders, because they share a package. */
  public List<Path> jarsLoadedWith(String name) {
    return companions.computeIfAbsent(
        entryOf(name).orElseThrow(),
        own -> {
          Set<String> packages =
              entries.stream()
                  .filter(it -> it.equals(own) || Files.isDirectory(it))
                  .flatMap(this::packagesIn)
                  .collect(Collectors.toSet());
          return entries.stream()
              .filter(it -> Files.isRegularFile(it) && packagesIn(it).anyMatch(packages::contains))
              .toList();
        });
  }

  private Stream<String> packagesIn(Path entry) {
    return classesIn(entry).stream().map(it -> it.substring(0, it.lastIndexOf('.') + 1));
  }

  /** Whether it has Mockito 2 or later. */
  public boolean hasMockito() {
    return entryOf("org.mockito.ArgumentMatchers").isPresent();
  }

  /** Whether its Mockito mocks final classes and methods. */
  public boolean hasInlineMocks() {
    return InlineMocks.areUsed(loader);
  }

  public Optional<byte[]> bytes(String name) {
    return bytes(loader, name);
  }

  private static Optional<byte[]> bytes(ClassLoader loader, String name) {
    try (InputStream in = loader.getResourceAsStream(name.replace('.', '/') + ".class")) {
      return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /**
   * Reads a class that must exist.
   *
   * @throws DiagnosticException if it is damaged or too new
   */
  public ClassNode read(String name) {
    byte[] bytes = bytes(name).orElse(new byte[0]);
    try {
      int version = ByteBuffer.wrap(bytes).getShort(6);
      if (ByteBuffer.wrap(bytes).getInt(0) == 0xCAFEBABE && version > MAX_VERSION) {
        throw DiagnosticException.user(
            "class-too-new",
            "%s is compiled for Java %d; Farkas reads class files up to Java %d"
                .formatted(name, version - VERSION_OF_JAVA_0, MAX_VERSION - VERSION_OF_JAVA_0),
            "compile it with --release " + (MAX_VERSION - VERSION_OF_JAVA_0));
      }
      ClassNode node = new ClassNode();
      new ClassReader(bytes).accept(node, 0);
      if (!node.name.replace('/', '.').equals(name)) {
        throw DiagnosticException.user(
            "class-not-found",
            "the file of %s holds the class %s".formatted(name, node.name.replace('/', '.')),
            "give the folder above the package folders as the class path");
      }
      return node;
    } catch (IndexOutOfBoundsException | IllegalArgumentException | NegativeArraySizeException _) {
      throw DiagnosticException.user(
          "class-damaged", "the class file of " + name + " is damaged", "compile it again");
    }
  }

  /**
   * The deprecated fields and methods of a class, the latter with descriptors; "" for the class
   * itself.
   */
  public Set<String> deprecatedIn(String name) {
    return deprecated.computeIfAbsent(
        name,
        _ -> {
          ClassNode node = read(name);
          Map<String, Integer> flags = new HashMap<>(Map.of("", node.access));
          node.fields.forEach(each -> flags.put(each.name, each.access));
          node.methods.forEach(each -> flags.put(each.name + each.desc, each.access));
          flags.values().removeIf(access -> (access & Opcodes.ACC_DEPRECATED) == 0);
          return flags.keySet();
        });
  }

  /** The methods that a class declares; none if it cannot be analysed. */
  public List<MethodFacts> methodsOf(String name) {
    return methods.computeIfAbsent(
        name,
        _ -> {
          try {
            return new ClassUnit(this, name)
                .methods().stream().filter(it -> it.owner().equals(name)).toList();
          } catch (DiagnosticException e) {
            DebugLog.failure("cannot analyse " + name, e);
            return List.of();
          }
        });
  }

  /** The Java release that a class is compiled for. */
  public static int release(ClassNode node) {
    return (node.version & 0xffff) - VERSION_OF_JAVA_0;
  }

  /** The class, if it and the types of its members can be loaded. */
  public Optional<Class<?>> find(String name) {
    return found.computeIfAbsent(name, this::linked);
  }

  private Optional<Class<?>> linked(String name) {
    try {
      return Optional.of(link(name));
    } catch (ClassNotFoundException | LinkageError | SecurityException _) {
      return Optional.empty();
    }
  }

  /**
   * A class that must be usable.
   *
   * @throws DiagnosticException naming the dependency that is missing
   */
  public Class<?> require(String name) {
    try {
      return link(name);
    } catch (NoClassDefFoundError | ClassNotFoundException e) {
      throw DiagnosticException.user(
          "dependency-missing",
          "%s needs the class %s, which is not on the class path"
              .formatted(name, String.valueOf(e.getMessage()).replace('/', '.')),
          "add its jar with --class-path");
    } catch (LinkageError | SecurityException e) {
      throw DiagnosticException.user(
          e instanceof UnsupportedClassVersionError ? "class-too-new" : "class-damaged",
          "%s cannot be loaded: %s".formatted(name, e.toString().lines().findFirst().orElse("")),
          String.valueOf(e.getMessage()).matches("(?is).*preview features.*")
              ? "Farkas does not support preview features: compile it without --enable-preview, or"
                  + " use --exclude"
              : "compile it and its dependencies for Java 25 or older");
    }
  }

  private Class<?> link(String name) throws ClassNotFoundException {
    Class<?> type = Class.forName(name, false, loader);
    var _ =
        List.of(
            type.getDeclaredMethods(),
            type.getDeclaredConstructors(),
            type.getDeclaredFields(),
            type.getMethods(),
            type.getSimpleName());
    return type;
  }

  /** The index of the entry that holds a class. */
  public Optional<TypeIndex> indexAround(String name) {
    return entryOf(name).map(entry -> indexes.computeIfAbsent(entry, this::index));
  }

  /** A loader of its own spares each class the look-up in all earlier entries. */
  private TypeIndex index(Path entry) {
    try (URLClassLoader only = new URLClassLoader(new URL[] {url(entry)}, null)) {
      return new TypeIndex(classesIn(entry).stream().flatMap(each -> bytes(only, each).stream()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    try {
      loader.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
