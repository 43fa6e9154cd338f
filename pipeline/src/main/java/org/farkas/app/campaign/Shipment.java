package org.farkas.app.campaign;

import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.farkas.base.ProjectFiles;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.jspecify.annotations.NullMarked;

/** Packs what every executor needs: the mirror of the sources, and the tool with its Java. */
@NullMarked
final class Shipment {
  /** Stands for the executor's copy of the tool in a command. */
  private static final String TOOL = "{tool}";

  /** Options of this JVM that name files of this machine, or that only one process can have. */
  private static final Pattern LOCAL_OPTION =
      Pattern.compile("-XX:AOT.*|-Duser\\.home=.*|-Djava\\.io\\.tmpdir=.*|-(agent|javaagent).*");

  /** Parts of a JDK that running Farkas does not need. */
  private static final Pattern UNUSED = Pattern.compile("src\\.zip|.*nocoops.*");

  /** Spark does not unpack empty folders. */
  private static final String FOLDER_MARK = ".farkas-folder";

  private final Path mirror;
  private final Set<Path> added = new HashSet<>();

  Shipment(Path mirror) {
    this.mirror = mirror;
  }

  /** Copies a file or folder into the mirror now, since the user may edit it later. */
  void add(Path path) throws IOException {
    if (added.add(path)) {
      if (Files.isRegularFile(path)) {
        Path parent = path.normalize().resolveSibling("");
        markRoot(ProjectFiles.root(parent).orElse(parent));
      }
      for (Path file : TaskArchive.filesIn(path)) {
        Files.copy(
            file,
            folder(file.resolveSibling("")).resolve(file.getFileName()),
            StandardCopyOption.REPLACE_EXISTING);
      }
    }
  }

  /** The contents of the files that are not in the mirror, for a task that must bring them. */
  Map<String, byte[]> missing(Collection<Path> paths) throws IOException {
    Map<String, byte[]> files = new HashMap<>();
    for (Path path : paths) {
      for (Path file : TaskArchive.filesIn(path)) {
        if (!Files.exists(Path.of(mirror.toString(), file.toString()))) {
          files.put(file.toString(), Files.readAllBytes(file));
        }
      }
    }
    return files;
  }

  /** Puts {@link #missing} files into an executor's mirror, which other tasks use meanwhile. */
  static void unpack(Map<String, byte[]> files, Path mirror) throws IOException {
    for (Map.Entry<String, byte[]> each : files.entrySet()) {
      Path file = Path.of(each.getKey());
      new OutputFolder(new Shipment(mirror).folder(file.resolveSibling("")), "", true)
          .store(new OutputFile(String.valueOf(file.getFileName()), each.getValue(), false));
    }
  }

  /** Makes the mirror have a folder, even if no file of it travels. */
  void addFolder(Path path) throws IOException {
    Files.write(folder(path).resolve(FOLDER_MARK), new byte[0]);
    Optional<Path> root = ProjectFiles.root(path);
    if (root.isPresent()) {
      markRoot(root.get());
    }
  }

  /** The keys of targets name a file from its {@linkplain ProjectFiles#root root}. */
  private void markRoot(Path root) throws IOException {
    Files.write(
        Files.createDirectories(folder(root).resolve(".git")).resolve(FOLDER_MARK), new byte[0]);
  }

  /** Keeps every folder on the way, so that a path with {@code ..} works in the mirror too. */
  private Path folder(Path path) throws IOException {
    Path copy = Files.createDirectories(mirror);
    for (Path name : path) {
      if (name.toString().equals("..")) {
        Files.write(copy.resolve(FOLDER_MARK), new byte[0]);
      }
      Path next = copy.resolve(name).normalize();
      copy = next.startsWith(mirror) ? Files.createDirectories(next) : copy;
    }
    return copy;
  }

  void packSources(Path archive) throws IOException {
    try (ZipOutputStream zip = zip(archive, Deflater.BEST_SPEED)) {
      put(zip, Path.of(""), mirror);
    }
  }

  /** The command that starts this installation's Java with its class path. */
  static List<String> localCommand() {
    return command(
        Path.of(System.getProperty("java.home")).toString(),
        jvmOptions(),
        classPath().stream().map(Path::toString).toList());
  }

  /** Packs the tool, and returns the command that starts the copy. */
  List<String> packTool(Path archive) throws IOException {
    List<String> entries = new ArrayList<>();
    // Most of it is compressed already.
    try (ZipOutputStream zip = zip(archive, Deflater.NO_COMPRESSION)) {
      for (String part : List.of("bin", "conf", "lib", "release")) {
        put(zip, Path.of("java", part), Path.of(System.getProperty("java.home"), part));
      }
      for (Path entry : classPath()) {
        Path copy = Path.of(String.valueOf(entries.size())).resolve(entry.getFileName());
        put(zip, copy, entry);
        for (String library : libraries(entry)) {
          put(zip, copy.resolveSibling(library), entry.resolveSibling(library));
        }
        entries.add(TOOL + "/" + copy);
      }
    }
    return command(
        TOOL + "/java",
        jvmOptions().stream().filter(LOCAL_OPTION.asMatchPredicate().negate()).toList(),
        entries);
  }

  private static List<String> command(
      String javaHome, List<String> options, List<String> classPath) {
    List<String> command = new ArrayList<>(List.of(javaHome + "/bin/java"));
    // Many tasks share a machine, so its size must not set the heap. The user's -Xmx comes later.
    command.add("-Xmx700m");
    command.addAll(options);
    command.addAll(List.of("-cp", String.join(File.pathSeparator, classPath)));
    return command;
  }

  private static List<String> jvmOptions() {
    return ManagementFactory.getRuntimeMXBean().getInputArguments();
  }

  private static List<Path> classPath() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
        .map(Path::of)
        .map(ProjectFiles::real)
        .filter(Files::exists)
        .toList();
  }

  /** The jars that a jar's manifest adds to the class path. */
  private static List<String> libraries(Path entry) throws IOException {
    if (Files.isDirectory(entry)) {
      return List.of();
    }
    try (JarFile jar = new JarFile(entry.toFile())) {
      return Optional.ofNullable(jar.getManifest())
          .map(each -> each.getMainAttributes().getValue("Class-Path"))
          .stream()
          .flatMap(names -> Stream.of(names.split(" ", -1)))
          .filter(name -> Files.isRegularFile(entry.resolveSibling(name)))
          .toList();
    }
  }

  private static ZipOutputStream zip(Path archive, int level) throws IOException {
    ZipOutputStream zip =
        new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(archive)));
    zip.setLevel(level);
    return zip;
  }

  /** Adds a file, or the files of a folder, under another name. */
  private static void put(ZipOutputStream zip, Path name, Path path) throws IOException {
    for (Path file : TaskArchive.filesIn(path)) {
      if (!(name.startsWith("java") && UNUSED.matcher(file.getFileName().toString()).matches())) {
        zip.putNextEntry(new ZipEntry(name.resolve(path.relativize(file)).toString()));
        Files.copy(file, zip);
      }
    }
  }
}
