package org.farkas.strategy.trees;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.Category;
import org.farkas.base.Diagnostic;
import org.farkas.base.DiagnosticException;
import org.farkas.base.FullDisk;
import org.farkas.criteria.Target;
import org.farkas.solve.Answer;
import org.farkas.solve.milp.IntegerProgram;
import org.jspecify.annotations.NullMarked;

/**
 * Writes the integer programs of one unit into a folder of its own, with an index that gives the
 * size of each tree. It replaces the programs of an earlier run.
 */
@NullMarked
public final class ProgramExport {
  private static final String INDEX = "trees.csv";
  private static final Pattern PROGRAM = Pattern.compile("\\d{4,}-.+-k\\d+\\.lp");

  private final Path folder;
  private int written;

  public ProgramExport(Path parent, String unit) {
    folder = parent.resolve(fileName(unit));
    try {
      Files.createDirectories(folder);
      try (Stream<Path> files = Files.list(folder)) {
        for (Path file : files.toList()) {
          if (PROGRAM.matcher(file.getFileName().toString()).matches()) {
            Files.delete(file);
          }
        }
      }
      Files.writeString(folder.resolve(INDEX), "file,target,k,paths,nodes,inputs,rows,answer\n");
    } catch (IOException e) {
      throw unwritable(e);
    }
  }

  void write(Target target, int k, PartialTree paths, IntegerProgram program, Answer answer) {
    written++;
    String name = String.format(Locale.ROOT, "%04d-%s-k%d.lp", written, fileName(target.id()), k);
    String about = "%s: %s is %s".formatted(target.where(), target.text(), target.outcome());
    String outcome =
        switch (answer) {
          case Answer.Sat _ -> "solved";
          case Answer.Unsat _ -> "no solution";
          case Answer.Unknown _ -> "unknown";
        };
    String row =
        Stream.of(
                name,
                target.id(),
                k,
                paths.leaves().size(),
                paths.nodes(),
                program.inputs().size(),
                program.rowCount(),
                outcome)
            .map(String::valueOf)
            .collect(Collectors.joining(",", "", "\n"));
    try {
      Files.writeString(
          folder.resolve(name),
          "\\ " + about.replaceAll("\\p{Cntrl}", " ") + "\n" + program.lpText());
      Files.writeString(folder.resolve(INDEX), row, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw unwritable(e);
    }
  }

  private static String fileName(String text) {
    return text.replaceAll("[^\\p{L}\\p{N}_.$-]|^\\.", "_");
  }

  private DiagnosticException unwritable(IOException cause) {
    String advice = "give --export-lp a writable folder";
    return FullDisk.caused(cause, folder)
        ? FullDisk.failure(folder, advice, cause)
        : new DiagnosticException(
            Diagnostic.of(
                Category.RESOURCES,
                "output-unwritable",
                "cannot write the programs to " + folder,
                advice),
            cause);
  }
}
