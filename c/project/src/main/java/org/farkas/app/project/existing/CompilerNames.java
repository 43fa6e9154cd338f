package org.farkas.app.project.existing;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** A folder that stands first on the PATH, with the wrapper under the name of each compiler. */
@NullMarked
final class CompilerNames {
  static final String PATH = System.getenv().getOrDefault("PATH", "/bin:/usr/bin");

  /** By name, the real compilers. */
  final Map<String, Path> compilers = new HashMap<>();

  /** What a build needs in its environment to use the wrapper. */
  final Map<String, String> environment = new HashMap<>();

  /** Installs the wrapper for the compilers whose names are wanted. */
  CompilerNames(Path wrapper, Path folder, Predicate<String> wanted) throws IOException {
    Files.createDirectories(folder);
    for (String each : PATH.split(":", -1)) {
      for (String name : Objects.requireNonNullElse(new File(each).list(), new String[0])) {
        Path file = Path.of(each, name).toAbsolutePath();
        if (wanted.test(name) && Files.isExecutable(file)) {
          compilers.putIfAbsent(name, file);
        }
      }
    }
    for (String variable : List.of("CC", "CXX")) {
      String value = System.getenv().getOrDefault(variable, "");
      if (value.startsWith("/") && Files.isExecutable(Path.of(value))) {
        String name = value.substring(value.lastIndexOf('/') + 1);
        compilers.put(name, Path.of(value));
        environment.put(variable, folder.resolve(name).toString());
      }
    }
    for (String name : compilers.keySet()) {
      Files.createLink(folder.resolve(name), wrapper);
    }
    environment.put("PATH", folder + ":" + PATH);
    environment.put("CCACHE_DISABLE", "1");
  }

  /** Reads what the wrapper reports; empty if that is incomplete. */
  Optional<CompilerCall> call(byte[] report) {
    List<String> texts = List.of(new String(report, StandardCharsets.UTF_8).split("\0", -1));
    if (texts.size() < 3) {
      return Optional.empty();
    }
    String name = texts.get(1).substring(texts.get(1).lastIndexOf('/') + 1);
    return Optional.ofNullable(compilers.get(name))
        .map(
            compiler ->
                CompilerCall.of(
                    compiler, Path.of(texts.getFirst()), texts.subList(2, texts.size() - 1)));
  }
}
