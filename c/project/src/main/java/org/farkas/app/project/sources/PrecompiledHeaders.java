package org.farkas.app.project.sources;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.frontend.clang.driver.ClangFlags;
import org.jspecify.annotations.NullMarked;

/** The precompiled headers of a build. Only their own compiler reads them, so Farkas takes text. */
@NullMarked
final class PrecompiledHeaders {
  private static final Pattern SUFFIX = Pattern.compile("\\.[gp]ch$");

  /** By the path of a precompiled header without its suffix, the file that it is made from. */
  private final Map<Path, Path> sources = new HashMap<>();

  /** Notes a command of the build, and returns whether it precompiles a header. */
  boolean add(Path file, CompileCommand command) {
    if (GeneratedSources.isPrecompiled(file)) {
      return true;
    }
    String output = command.output().orElse("");
    boolean precompiles = SUFFIX.matcher(output).find();
    if (precompiles) {
      sources.put(command.directory().resolve(withoutSuffix(output)).normalize(), file);
    }
    return precompiles;
  }

  /** The flags, with {@code -include} of the text in place of each precompiled header. */
  List<String> asText(List<String> flags, Path directory) {
    List<String> result = new ArrayList<>();
    Set<Path> included = new HashSet<>();
    for (Iterator<String> rest = flags.iterator(); rest.hasNext(); ) {
      String flag = rest.next();
      if (flag.matches("-include(-pch)?") && rest.hasNext()) {
        String name = flag.equals("-include") ? rest.next() : withoutSuffix(rest.next());
        for (String header : headers(name, flags, directory)) {
          Path file = directory.resolve(header).normalize();
          if (included.isEmpty() && hasPrecompiledCopy(file)) {
            result.addAll(List.of("-include", "/dev/null"));
          }
          if (included.add(file)) {
            result.addAll(List.of("-include", header));
          }
        }
      } else {
        result.add(flag);
        if (ClangFlags.takesValue(flag) && rest.hasNext()) {
          result.add(rest.next());
        }
      }
    }
    return result;
  }

  private List<String> headers(String name, List<String> flags, Path directory) {
    Path file = directory.resolve(name);
    // CMake's list calls itself a system header, which would hide the functions of the user's.
    List<String> listed =
        GeneratedSources.isPrecompiled(file) ? GeneratedSources.includes(file) : List.of();
    if (!listed.isEmpty()) {
      return listed;
    }
    Stream<String> folders =
        flags.stream().filter(flag -> flag.startsWith("-I")).map(flag -> flag.substring(2));
    return List.of(
        Stream.concat(Stream.of("."), folders)
            .map(folder -> sources.get(directory.resolve(folder).resolve(name).normalize()))
            .filter(Objects::nonNull)
            .filter(_ -> !Files.exists(file))
            .map(Path::toString)
            .findFirst()
            .orElse(name));
  }

  /** Clang loads such a copy in place of the first file that a flag includes, and only of that. */
  private static boolean hasPrecompiledCopy(Path header) {
    return Stream.of(".pch", ".gch").anyMatch(suffix -> Files.exists(Path.of(header + suffix)));
  }

  private static String withoutSuffix(String name) {
    return SUFFIX.matcher(name).replaceFirst("");
  }
}
