package org.farkas.app.jvm;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.base.DecodedSource;
import org.farkas.base.DiagnosticException;
import org.farkas.base.SourceSpan;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.jvm.trial.Javac;
import org.jspecify.annotations.NullMarked;

/** Compiles the user's sources into a scratch folder, for the oldest release that takes them. */
@NullMarked
final class SourceBuild {
  private static final List<Integer> RELEASES = List.of(8, 11, 17, 21, 25);
  private static final Pattern PACKAGE =
      Pattern.compile("^\\s*package\\s+([\\w.]+)\\s*;", Pattern.MULTILINE);

  private SourceBuild() {}

  /** The folder above the package folders of a source file. */
  static Path rootOf(Path file) {
    Path folder = Objects.requireNonNullElse(file.getParent(), Path.of(""));
    Matcher declared = PACKAGE.matcher(read(file));
    Path packageFolders = Path.of(declared.find() ? declared.group(1).replace('.', '/') : "");
    boolean inPlace =
        !packageFolders.toString().isEmpty()
            && folder.toAbsolutePath().normalize().endsWith(packageFolders);
    return inPlace
        ? folder.resolve("../".repeat(packageFolders.getNameCount())).normalize()
        : folder;
  }

  /**
   * Compiles the files and the sources beside them that they need.
   *
   * @throws DiagnosticException with the compiler's first error
   */
  static void compile(List<Path> files, List<Path> classPath, Path into) {
    Map<String, String> sources = new LinkedHashMap<>();
    files.forEach(each -> sources.put(each.toString(), read(each)));
    List<Path> roots =
        files.stream().map(SourceBuild::rootOf).map(Path::toAbsolutePath).distinct().toList();
    for (int release : RELEASES) {
      Javac.Output output = Javac.compile(sources, classPath, roots, release);
      if (output.problems().isEmpty()) {
        write(output.classes(), into);
        return;
      }
      if (release == RELEASES.getLast()) {
        Javac.Problem first = output.problems().getFirst();
        throw DiagnosticException.user(
            "compile-error",
            new SourceSpan(first.path(), (int) Math.max(0, first.line()), 0),
            first.message(),
            first.message().matches(".*(does not exist|cannot find symbol).*")
                ? "give the libraries that it needs with --class-path"
                : "correct the source");
      }
    }
  }

  private static void write(Map<String, byte[]> classes, Path into) {
    OutputFolder folder = new OutputFolder(into, "", true);
    folder.check();
    classes.forEach(
        (name, bytes) ->
            folder.store(new OutputFile(name.replace('.', '/') + ".class", bytes, false)));
  }

  static String read(Path file) {
    try {
      return DecodedSource.of(Files.readAllBytes(file)).withoutByteOrderMark();
    } catch (IOException _) {
      throw DiagnosticException.user("file-unreadable", "can't read " + file, "");
    }
  }
}
