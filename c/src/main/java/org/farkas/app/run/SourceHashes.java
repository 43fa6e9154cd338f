package org.farkas.app.run;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.delivery.SuiteBuild;
import org.farkas.base.ContentHash;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.report.Outline;
import org.jspecify.annotations.NullMarked;

/**
 * Hashes the files that a suite compiles. It follows every {@code #include} that it can resolve,
 * whatever the conditions around it are, so that no compiler is needed.
 */
@NullMarked
final class SourceHashes {
  private static final Pattern INCLUDE =
      Pattern.compile("(?m)^\\h*#\\h*include(?:_next)?\\h*[\"<]([^\">\\n\\x00]+)");
  private static final Pattern FOLDER = Pattern.compile("-(?:I|iquote|isystem|idirafter)(.*)");

  /** A macro that may name a header, as in {@code -DCONFIG="config.h"}. */
  private static final Pattern NAMED = Pattern.compile("-D\\w+=[\"<]([^\">\\x00]+)[\">]");

  private final List<Path> folders = new ArrayList<>();
  private final Set<Path> files = new HashSet<>();

  private SourceHashes() {}

  /** By their paths from the output folder, the hashes of a build's files. */
  static Map<String, String> of(Path out, Path tests, SuiteBuild build) {
    SourceHashes scan = new SourceHashes();
    List<String> names = new ArrayList<>();
    for (SuiteBuild.Part part : build.parts()) {
      names.add(part.source());
      String before = "";
      for (String flag : build.flagsOf(part)) {
        Matcher folder =
            FOLDER.matcher(before.matches("-(I|iquote|isystem)") ? before + flag : flag);
        Matcher named = NAMED.matcher(flag);
        if (folder.matches()) {
          scan.folders.add(tests.resolve(folder.group(1)));
        } else if (named.matches()) {
          names.add(named.group(1));
        } else if (before.matches("-include|-imacros")) {
          names.add(flag);
        }
        before = flag;
      }
    }
    build.checksums().ifPresent(names::add);
    names.forEach(name -> scan.follow(tests, name));
    return hashes(out, scan.files);
  }

  /** The same for a suite without a build: its file, and the sources that its outline names. */
  static Map<String, String> ofOutline(Path out, DeliveredSuite suite) {
    Path folder = ProjectFiles.real(out.resolve(suite.folder()));
    Set<Path> files = new HashSet<>(Set.of(ProjectFiles.real(out.resolve(suite.file()))));
    RecordJson.read(folder.resolve(Outline.FILE_NAME), Outline.class)
        .ifPresent(
            outline ->
                outline.sources().keySet().stream()
                    .map(name -> ProjectFiles.real(folder.resolve(outline.root()).resolve(name)))
                    .forEach(files::add));
    return hashes(out, files);
  }

  private static Map<String, String> hashes(Path out, Set<Path> files) {
    Path root = ProjectFiles.real(out);
    return files.stream()
        .collect(Collectors.toMap(file -> root.relativize(file).toString(), ContentHash::ofFile));
  }

  private void follow(Path beside, String name) {
    Optional<Path> found =
        Stream.concat(Stream.of(beside), folders.stream())
            .map(folder -> folder.resolve(name))
            .filter(Files::isRegularFile)
            .findFirst();
    if (found.isPresent() && files.add(ProjectFiles.real(found.get()))) {
      INCLUDE
          .matcher(text(found.get()))
          .results()
          .forEach(include -> follow(found.get().resolveSibling(""), include.group(1)));
    }
  }

  /** Empty if the file cannot be read. */
  static String text(Path file) {
    try {
      return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    } catch (IOException _) {
      return "";
    }
  }
}
