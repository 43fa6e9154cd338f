package org.farkas.benchmarks.field.existing;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.farkas.benchmarks.field.Command;
import org.jspecify.annotations.NullMarked;

/**
 * A run of the project's tests in which clang's coverage replaces each compiler.
 *
 * @param functions of all programs and libraries, as {@code llvm-cov export} gives them
 * @param warnings what clang has printed
 */
@NullMarked
record LlvmRun(Path copy, List<JsonNode> functions, String warnings) {
  private static final Map<String, String> COMPILERS =
      Map.of("cc", "clang-19", "gcc", "clang-19", "c++", "clang++-19", "g++", "clang++-19");

  private static final String PROGRAMS =
      "llvm-profdata-19 merge -o all.profdata profiles/*"
          + " && find tree -type f -perm -u+x -exec grep -l __llvm_covfun {} +";

  /** Returns nothing if the build or a test fails, or no program has a measured file. */
  static Optional<LlvmRun> of(TestCommands commands, List<Path> files, Path folder)
      throws IOException {
    Path bin = Files.createDirectories(folder.resolve("bin"));
    Path list = folder.resolve("files.txt");
    Files.writeString(
        list,
        files.stream()
            .map(each -> "src:*" + each.getFileName() + "\n")
            .collect(Collectors.joining()));
    for (Map.Entry<String, String> each : COMPILERS.entrySet()) {
      Path script = bin.resolve(each.getKey());
      Files.writeString(script, compiler(each.getValue(), list));
      Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
    // Each process gets a file: two programs can have one signature and different counters.
    Map<String, String> variables =
        Map.of(
            "PATH", bin + ":" + System.getenv("PATH"),
            "LLVM_PROFILE_FILE", folder + "/profiles/%p-%m.profraw");
    if (commands.runInCopy(folder, variables).isEmpty()) {
      return Optional.empty();
    }
    Command programs = Command.run(folder, TestCommands.LIMIT, List.of("sh", "-c", PROGRAMS));
    if (!programs.passed()) {
      return Optional.empty();
    }
    List<JsonNode> functions = new ArrayList<>();
    // One at a time: of the functions with one name, llvm-cov would keep only the first.
    for (String program :
        programs.output().lines().filter(each -> each.startsWith("tree/")).toList()) {
      String export =
          "llvm-cov-19 export -skip-expansions -instr-profile all.profdata \"$0\" >all.json";
      if (Command.run(folder, TestCommands.LIMIT, List.of("sh", "-c", export, program)).passed()) {
        JsonNode all = new ObjectMapper().readTree(folder.resolve("all.json").toFile());
        all.at("/data/0/functions").forEach(functions::add);
      }
    }
    String log = new String(Files.readAllBytes(folder.resolve("tests.log")), UTF_8);
    return Optional.of(new LlvmRun(commands.copy(folder), functions, log));
  }

  /** The warnings about MC/DC stay, because no option controls them. */
  private static String compiler(String clang, Path profileList) {
    return """
    #!/bin/sh
    exec %s "$@" -Wno-everything -Wno-error -Qunused-arguments -fprofile-instr-generate \\
      -fcoverage-mapping -fcoverage-mcdc -fprofile-list=%s
    """
        .formatted(clang, TestCommands.quoted(profileList));
  }

  /** Returns each compiled instance of the functions of a file, which is named from the root. */
  List<JsonNode> functionsOf(Path file) {
    return functions.stream()
        .filter(
            each ->
                Path.of(each.at("/filenames/0").asText()).normalize().equals(copy.resolve(file)))
        .toList();
  }

  /** Returns the lines of a file at which clang says that it keeps no MC/DC record. */
  List<Integer> refusedLines(Path file) {
    String name = Pattern.quote(String.valueOf(file.getFileName()));
    return Pattern.compile("(?<![\\w.-])" + name + ":(\\d+):\\d+: .*unsupported MC/DC")
        .matcher(warnings)
        .results()
        .map(each -> Integer.parseInt(each.group(1)))
        .toList();
  }
}
