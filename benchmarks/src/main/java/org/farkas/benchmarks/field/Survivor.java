package org.farkas.benchmarks.field;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** A mutant that a suite executes and does not kill. */
@NullMarked
public record Survivor(int line, String change) {
  static Survivor of(Mutant mutant, SourceText source) {
    String original = source.text().substring(mutant.start(), mutant.end());
    return new Survivor(
        source.line(mutant.start()),
        "`%s` to `%s` at column %d"
            .formatted(original, mutant.replacement().strip(), source.column(mutant.start())));
  }

  /** Adds the survivors of a source file, each with its line, to the folder's list. */
  static synchronized void list(List<Survivor> survivors, Path file, Path folder)
      throws IOException {
    List<String> text = SourceText.read(file).text().lines().toList();
    StringBuilder list = new StringBuilder();
    for (Survivor each :
        survivors.stream().sorted(Comparator.comparingInt(Survivor::line)).toList()) {
      String code = text.stream().skip(Math.max(0, each.line - 1)).findFirst().orElse("");
      list.append("%s:%d: %s: %s\n".formatted(file, each.line, each.change, code.strip()));
    }
    Files.write(
        folder.resolve("survivors.txt"), list.toString().getBytes(ISO_8859_1), CREATE, APPEND);
  }
}
