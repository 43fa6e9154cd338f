package org.farkas.strategy.trees;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.Category;
import org.farkas.base.Diagnostic;
import org.farkas.base.DiagnosticException;
import org.farkas.base.FullDisk;
import org.farkas.base.OwnedFiles;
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
  private static final String HEADING = "file,target,k,paths,nodes,inputs,rows,answer\n";

  private final Path folder;
  private final OwnedFiles files;
  private int written;

  public ProgramExport(Path parent, String unit) {
    folder = parent.resolve(fileName(unit));
    files = OwnedFiles.in(folder, OwnedFiles.Evidence.NONE);
    try {
      files.requireWritable(INDEX);
      files.deleteBelow("", OwnedFiles.RECORD::equals);
      files.write(INDEX, HEADING.getBytes(StandardCharsets.UTF_8));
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
      String text = "\\ " + about.replaceAll("\\p{Cntrl}", " ") + "\n" + program.lpText();
      files.write(name, text.getBytes(StandardCharsets.UTF_8));
      Files.writeString(files.reserve(INDEX), row, StandardOpenOption.APPEND);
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
