package org.farkas.benchmarks.field;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.farkas.benchmarks.field.LlvmCoverage.Region;
import org.jspecify.annotations.NullMarked;

/**
 * Copies of source files that hold mutants, so that one build serves for all. A function has one
 * more copy of its body for each mutant, and a variable selects the one that runs.
 */
@NullMarked
final class MutatedFiles {
  static final String VARIABLE = "FIELD_MUTANT";

  /** Reads the number of the mutant from the environment; 0 is the original. */
  private static final String SWITCH =
      """
      #include <stdlib.h>
      int field_mutant;
      __attribute__((constructor(101))) static void select_mutant(void) {
        field_mutant = atoi(getenv("FIELD_MUTANT"));
      }
      """;

  private static final Set<String> NO_LABELS = Set.of("default", "public", "private", "protected");
  private static final Pattern DIAGNOSTIC = Pattern.compile("(?m)^mutant-(\\d+):");

  private final Path folder;
  private final boolean cpp;
  private final Map<Path, Path> copies = new TreeMap<>();

  MutatedFiles(Path scratch, boolean cpp) throws IOException {
    this.folder = Files.createTempDirectory(scratch, "mutants");
    this.cpp = cpp;
  }

  /** Returns the numbers of the mutants that clang names in its diagnostics. */
  static Set<Integer> blamedIn(String output) {
    return DIAGNOSTIC
        .matcher(output)
        .results()
        .map(each -> Integer.valueOf(each.group(1)))
        .collect(Collectors.toSet());
  }

  /** Returns the flags with which clang reads the copies in place of the files. */
  List<String> compileFlags() {
    return List.of("-w", "-ivfsoverlay", folder.resolve("overlay.json").toString());
  }

  /** Returns the object file that defines the variable. */
  Path switchObject() throws IOException {
    Path source = Files.writeString(folder.resolve("switch.c"), SWITCH);
    new CompileEntry(folder, source, List.of("-c", "switch.c"))
        .compile(List.of())
        .require("compiling " + source);
    return folder.resolve("switch.o");
  }

  /**
   * Writes the copy of a file.
   *
   * @param mutants by their numbers
   * @param named whether clang's diagnostics name the mutant as their file
   */
  void write(MeasuredFile file, Map<Integer, Mutant> mutants, boolean named) throws IOException {
    String text = file.source().text().replaceFirst("^ï»¿", "   ");
    String declaration = cpp ? "extern \"C\"" : "extern";
    String atRunTime = cpp ? "!__builtin_is_constant_evaluated() && " : "";
    StringBuilder copy = new StringBuilder(declaration + " int field_mutant;\n#line 1\n");
    int done = 0;
    for (Region body : file.functions()) {
      String line = "\n#line " + file.source().line(body.start());
      String original = text.substring(body.start(), body.end());
      StringBuilder variants = new StringBuilder();
      mutants.forEach(
          (number, mutant) -> {
            if (body.contains(mutant.start())) {
              variants
                  .append(" if (%sfield_mutant == %d) {".formatted(atRunTime, number))
                  .append(localLabels(file, body, mutant))
                  .append(line + (named ? " \"mutant-" + number + "\"\n" : "\n"))
                  .append(text, body.start(), mutant.start())
                  .append(mutant.replacement())
                  .append(text, mutant.end(), body.end())
                  .append("} else");
            }
          });
      if (!variants.isEmpty()) {
        copy.append(text, done, body.start()).append('{').append(variants);
        copy.append(line + (named ? " \"original\"\n" : "\n")).append(original).append('}');
        done = body.end();
      }
    }
    Path written = Files.createTempFile(folder, "copy", "");
    Files.writeString(written, copy.append(text, done, text.length()), ISO_8859_1);
    copies.put(file.path(), written);
    List<Map<String, String>> roots =
        copies.entrySet().stream()
            .map(
                it ->
                    Map.of(
                        "type",
                        "file",
                        "name",
                        "" + it.getKey(),
                        "external-contents",
                        "" + it.getValue()))
            .toList();
    new ObjectMapper()
        .writeValue(
            folder.resolve("overlay.json").toFile(),
            Map.of("version", 0, "use-external-names", false, "roots", roots));
  }

  /**
   * Declares the labels that a mutant leaves in a body as local, because each copy defines them.
   */
  private static String localLabels(MeasuredFile file, Region body, Mutant mutant) {
    List<MatchResult> tokens = file.source().tokens();
    Set<String> labels = new TreeSet<>();
    for (int i = 1; i + 1 < tokens.size(); i++) {
      MatchResult name = tokens.get(i);
      if (body.contains(name.start())
          && (name.start() < mutant.start() || name.start() >= mutant.end())
          && tokens.get(i + 1).group().equals(":")
          && Set.of(";", "{", "}", ":").contains(tokens.get(i - 1).group())
          && !NO_LABELS.contains(name.group())
          && file.isCode(name.start())) {
        labels.add("__label__ " + name.group() + ";");
      }
    }
    return String.join("", labels);
  }
}
