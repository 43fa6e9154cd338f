package org.farkas.benchmarks.field;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;

/** A compiled working copy, as its {@code field.properties} describes it. */
@NullMarked
public record JavaProject(Path root, List<Path> classFolders, List<Path> libraries) {
  private static final Pattern JUNIT_ENTRY =
      Pattern.compile(
          "org/junit/(jupiter|platform|vintage)/.*|META-INF/services/org\\.junit\\..*"
              + "|junit-platform\\.properties");

  public static JavaProject read(Path root) throws IOException {
    Path file = root.resolve("field.properties");
    if (!Files.exists(file)) {
      throw new IOException(file + " is missing; compile the project and describe it there");
    }
    Properties properties = new Properties();
    try (Reader reader = Files.newBufferedReader(file)) {
      properties.load(reader);
    }
    List<Path> classFolders = paths(file, properties.getProperty("classes", ""));
    if (classFolders.isEmpty()) {
      throw new IOException(file + " names no class folder; set 'classes'");
    }
    return new JavaProject(
        root, classFolders, paths(file, properties.getProperty("class-path", "")));
  }

  private static List<Path> paths(Path file, String value) throws IOException {
    List<Path> paths =
        Stream.of(value.strip().split(":", -1))
            .filter(each -> !each.isEmpty())
            .map(each -> file.toAbsolutePath().resolveSibling(each))
            .toList();
    for (Path each : paths) {
      if (!Files.exists(each)) {
        throw new IOException(file + " names " + each + ", which is missing; build it again");
      }
    }
    return paths;
  }

  /** Returns the classes of each source file in some source roots, by its path from the root. */
  public SortedMap<String, ClassFiles> compiledSources(List<String> sourceRoots)
      throws IOException {
    SortedMap<String, ClassFiles> sources = new TreeMap<>();
    for (Map.Entry<Path, Path> each : contents().entrySet()) {
      if (!each.getKey().toString().endsWith(".class")) {
        continue;
      }
      byte[] bytes = Files.readAllBytes(each.getValue());
      ClassNode node = new ClassNode();
      new ClassReader(bytes).accept(node, ClassReader.SKIP_CODE);
      if (node.sourceFile == null) {
        continue;
      }
      for (String sourceRoot : sourceRoots) {
        Path source = Path.of(sourceRoot, node.name).resolveSibling(node.sourceFile).normalize();
        if (Files.exists(root.resolve(source))) {
          sources
              .computeIfAbsent(source.toString(), _ -> new ClassFiles(new HashMap<>()))
              .bytes()
              .put(node.name.replace('/', '.'), bytes);
        }
      }
    }
    return sources;
  }

  /** Returns one folder with all classes, because {@code farkas generate} takes only one. */
  Path mergedClasses(Path spare) throws IOException {
    if (classFolders.size() == 1) {
      return classFolders.getFirst();
    }
    for (Map.Entry<Path, Path> each : contents().entrySet()) {
      Path copy = spare.resolve(each.getKey());
      Files.createDirectories(copy.resolveSibling(""));
      Files.copy(each.getValue(), copy);
    }
    return spare;
  }

  /**
   * Returns the class path for tests. It leaves out the project's JUnit and the jars that plug into
   * it, which may not work with the benchmark's JUnit.
   */
  public List<Path> testClassPath() throws IOException {
    List<Path> classPath = new ArrayList<>(classFolders);
    for (Path each : libraries) {
      if (Files.isDirectory(each)) {
        classPath.addFirst(each); // as in a build, test resources hide the main ones
      } else if (!belongsToJunit(each)) {
        classPath.add(each);
      }
    }
    return classPath;
  }

  private static boolean belongsToJunit(Path jar) throws IOException {
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      return zip.stream().anyMatch(entry -> JUNIT_ENTRY.matcher(entry.getName()).matches());
    }
  }

  /** Returns the files of the class folders by their relative paths. The first folder wins. */
  private Map<Path, Path> contents() throws IOException {
    Map<Path, Path> contents = new HashMap<>();
    for (Path folder : classFolders) {
      files(folder).forEach(file -> contents.putIfAbsent(folder.relativize(file), file));
    }
    return contents;
  }

  /** Returns the files in a folder at any depth, or none if it is missing. */
  static List<Path> files(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(Files::isRegularFile).sorted().toList();
    }
  }
}
