package field;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.ObjectMapper;
import field.LlvmCoverage.Region;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * A copy of a source file that holds a sample of its mutants, so that one build serves for all. A
 * function has one more copy of its body for each mutant, and a variable selects the one that runs.
 * The sample depends only on the file, so every version of Farkas meets the same mutants.
 */
@NullMarked
public final class MutantSchema {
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

  private final MeasuredFile file;
  private final CompileEntry entry;
  private final Path folder;
  private final List<MatchResult> tokens;
  private List<Mutant> mutants;

  /** Samples at most {@code count} mutants that compile. */
  public MutantSchema(MeasuredFile file, CompileEntry entry, int count, Path scratch)
      throws IOException {
    this.file = file;
    this.entry = entry;
    this.tokens = file.source().tokens();
    this.folder = Files.createTempDirectory(scratch, "mutants");
    List<Region> functions =
        file.functions().stream()
            .filter(body -> file.source().text().startsWith("{", body.start()))
            .toList();
    List<Mutant> all = new ArrayList<>(Mutant.all(file.source()));
    all.removeIf(
        mutant ->
            functions.stream().noneMatch(body -> body.contains(mutant.start()))
                || !file.isCode(mutant.start()));
    Collections.shuffle(all, new Random(1));
    mutants = all.stream().limit(2L * count).toList();
    dropThoseThatDoNotCompile();
    mutants = mutants.stream().limit(count).toList();
    write(false);
  }

  /** Returns the mutants; the first has the number 1. */
  public List<Mutant> mutants() {
    return mutants;
  }

  /** Returns the flags with which clang reads the copy in place of the file. */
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

  private void dropThoseThatDoNotCompile() throws IOException {
    List<String> flags = new ArrayList<>(compileFlags());
    flags.addAll(List.of("-fsyntax-only", "-ferror-limit=0"));
    while (true) {
      write(true);
      Command check = entry.compile(flags);
      Set<Mutant> refused = new HashSet<>();
      DIAGNOSTIC
          .matcher(check.output())
          .results()
          .forEach(each -> refused.add(mutants.get(Integer.parseInt(each.group(1)) - 1)));
      if (refused.isEmpty()) {
        check.require("compiling the mutants of " + file.path());
        return;
      }
      mutants = mutants.stream().filter(each -> !refused.contains(each)).toList();
    }
  }

  /**
   * Writes the copy and the overlay.
   *
   * @param named whether clang's diagnostics name the mutant as their file
   */
  private void write(boolean named) throws IOException {
    String text = file.source().text().replaceFirst("^ï»¿", "   ");
    String declaration = entry.isCpp() ? "extern \"C\"" : "extern";
    String atRunTime = entry.isCpp() ? "!__builtin_is_constant_evaluated() && " : "";
    StringBuilder copy = new StringBuilder(declaration + " int field_mutant;\n#line 1\n");
    int done = 0;
    for (Region body : file.functions()) {
      String line = "\n#line " + file.source().line(body.start());
      String original = text.substring(body.start(), body.end());
      StringBuilder variants = new StringBuilder();
      for (int number = 1; number <= mutants.size(); number++) {
        Mutant mutant = mutants.get(number - 1);
        if (body.contains(mutant.start())) {
          variants
              .append(" if (%sfield_mutant == %d) {".formatted(atRunTime, number))
              .append(localLabels(body))
              .append(line + (named ? " \"mutant-" + number + "\"\n" : "\n"))
              .append(text, body.start(), mutant.start())
              .append(mutant.replacement())
              .append(text, mutant.end(), body.end())
              .append("} else");
        }
      }
      if (!variants.isEmpty()) {
        copy.append(text, done, body.start()).append('{').append(variants);
        copy.append(line + (named ? " \"original\"\n" : "\n")).append(original).append('}');
        done = body.end();
      }
    }
    Path schema = folder.resolve("schema");
    Files.writeString(schema, copy.append(text, done, text.length()), ISO_8859_1);
    standFor(file.path());
  }

  /** Lets the copy replace the same file in another working copy. */
  public void standFor(Path original) throws IOException {
    Path schema = folder.resolve("schema");
    Map<String, String> root =
        Map.of("type", "file", "name", original.toString(), "external-contents", "" + schema);
    new ObjectMapper()
        .writeValue(
            folder.resolve("overlay.json").toFile(),
            Map.of("version", 0, "use-external-names", false, "roots", List.of(root)));
  }

  /** Declares the labels of a body as local, because each of its copies defines them. */
  private String localLabels(Region body) {
    Set<String> labels = new TreeSet<>();
    for (int i = 1; i + 1 < tokens.size(); i++) {
      MatchResult name = tokens.get(i);
      if (body.contains(name.start())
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
