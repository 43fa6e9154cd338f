package org.farkas.cli.diff;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.Executables;
import org.farkas.base.Resources;
import org.farkas.base.ToolRun;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.cases.CaseArchive;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.farkas.testing.Tools;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Edits outside function bodies, with the output of a client program as the truth. In {@code
 * edits-*.txt}, each edit has a title, an expression for the client, and its own files. {@code $N}
 * is its number, and the seed chooses {@code $A} and {@code $B}.
 *
 * <p>All edits of a language share one comparison, in which each needs a row in its own files.
 */
@WithoutLibrarySearch
class DeclarationOracleTest extends DiffFixture {
  private static final int FIRST_NUMBER = 100;

  static Stream<Arguments> batches() {
    return Stream.of("c", "cpp", "java")
        .flatMap(it -> IntStream.rangeClosed(1, 4).mapToObj(seed -> Arguments.of(it, seed)));
  }

  @ParameterizedTest
  @MethodSource("batches")
  @InTier(Tier.ALL)
  void noEditThatChangesTheOutputPasses(String language, int seed) throws IOException {
    List<CaseArchive> edits = write(language, seed, false);
    List<String> before = output(language, "old", edits);
    List<String> after = output(language, "new", edits);

    assertThat(diff("--budget=100ms")).as(said()).isOne();

    Set<String> flagged =
        report()
            .get("functions")
            .valueStream()
            .filter(it -> !it.get("verdict").asText().equals("same"))
            .map(it -> it.get("file").asText())
            .collect(Collectors.toSet());
    assertThat(IntStream.range(0, edits.size()))
        .hasSize(25)
        .noneMatch(i -> before.get(i).equals(after.get(i)));
    assertThat(edits)
        .filteredOn(it -> Collections.disjoint(it.files().keySet(), flagged))
        .map(it -> it.head().getFirst())
        .as("edits without a row")
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"c", "cpp", "java"})
  void harmlessEditsPass(String language) throws IOException {
    List<CaseArchive> edits = write(language, 0, true);
    assertThat(output(language, "new", edits))
        .hasSize(10)
        .isEqualTo(output(language, "old", edits));
    assertThat(diff()).as(said()).isZero();
  }

  private List<CaseArchive> write(String language, int seed, boolean harmless) throws IOException {
    Random random = new Random(seed);
    List<CaseArchive> edits = new ArrayList<>();
    for (String text :
        Resources.text(getClass(), "edits-" + language + ".txt").split("(?m)^== ", -1)) {
      if (!text.isEmpty() && text.startsWith("harmless") == harmless) {
        int a = random.nextInt(1, 60);
        // Even seeds undo each edit.
        String edit =
            harmless || seed % 2 == 1 ? text : text.replaceAll("(?s)«(.*?)¦(.*?)»", "«$2¦$1»");
        edits.add(
            CaseArchive.parse(
                edit.replace("$N", String.valueOf(FIRST_NUMBER + edits.size()))
                    .replace("$A", String.valueOf(a))
                    .replace("$B", String.valueOf(a + random.nextInt(1, 60)))));
        edits.getLast().writeTo(folder);
      }
    }
    return edits;
  }

  /** One line for each edit. */
  private List<String> output(String language, String version, List<CaseArchive> edits)
      throws IOException {
    boolean java = language.equals("java");
    String compiler = language.equals("c") ? "gcc" : "g++";
    Tools.require(java || Executables.find(compiler).isPresent(), compiler);
    String prints =
        edits.stream()
            .map(
                it ->
                    (java ? "System.out.println(" : "printf(\"%ld\\n\", (long) ")
                        + "("
                        + it.head().get(1)
                        + "));\n")
            .collect(Collectors.joining());
    String includes =
        IntStream.range(0, edits.size())
            .mapToObj(i -> "#include \"u%d.h\"\n".formatted(FIRST_NUMBER + i))
            .collect(Collectors.joining());
    Files.writeString(
        folder.resolve("Client." + language),
        java
            ? "void main() throws Exception {\n" + prints + "}"
            : "#define CLIENT\n#include <stddef.h>\n#include <stdio.h>\n"
                + includes
                + "int main(void) {\n"
                + prints
                + "}");
    ToolRun run =
        shell(
            folder,
            java
                ? "%1$sc -nowarn -d %2$s.out Client.java %2$s/*.java 2>log.txt; %1$s -cp %2$s.out:%2$s Client"
                    .formatted(System.getProperty("java.home") + "/bin/java", version)
                : "%1$s -w -I%2$s Client.%3$s $(find %2$s -name '*.%3$s' -o -name '*.S'); ./a.out"
                    .formatted(compiler, version, language));
    assertThat(run.exitCode()).as(run.output()).isZero();
    return run.output().lines().toList();
  }
}
