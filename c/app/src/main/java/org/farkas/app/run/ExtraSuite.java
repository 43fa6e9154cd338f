package org.farkas.app.run;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.committed.RecordFile;
import org.farkas.app.committed.SuiteRecord;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.frontend.clang.driver.FlagPaths;
import org.farkas.job.output.OutputFile;
import org.farkas.replay.trial.SuiteBuild;
import org.jspecify.annotations.NullMarked;

/**
 * A further test program of a C or C++ file, in a subfolder of {@code tests}. It has its own stubs,
 * framework and flags. Farkas runs it, and counts its tests by their text, but adds none to it.
 *
 * @param out the output folder, without links
 * @param name of its folder
 * @param record has the stamps of the tests that are known to be unedited
 */
@NullMarked
public record ExtraSuite(Path out, String name, SuiteRecord record, Header header) {
  /**
   * The first line of its record.
   *
   * @param source the file that it tests, from the output folder
   * @param build with paths from its own folder
   * @param macros the user's {@link #macros} when its tests were generated
   * @param files those in its folder that Farkas wrote
   */
  public record Header(
      String source, String function, SuiteBuild build, List<String> macros, List<String> files) {}

  /**
   * All those of an output folder.
   *
   * @throws DiagnosticException if a record is damaged
   */
  public static List<ExtraSuite> in(Path out) {
    return RecordFile.ofExtraSuites(out).stream().flatMap(it -> read(out, it).stream()).toList();
  }

  /** Those that test a source file, which need not exist any more. */
  public static List<ExtraSuite> of(Path out, Path source) {
    return in(out).stream().filter(it -> it.source().equals(source.normalize())).toList();
  }

  private static Optional<ExtraSuite> read(Path out, Path file) {
    return RecordFile.read(file)
        .map(
            record ->
                new ExtraSuite(
                    ProjectFiles.real(out),
                    String.valueOf(file.resolveSibling("").getFileName()),
                    record,
                    RecordJson.read(record.header(), Header.class)
                        .filter(it -> !it.build().ownParts().isEmpty())
                        .filter(it -> it.files().stream().noneMatch(path -> path.contains("../")))
                        .orElseThrow(() -> RecordFile.damaged(file + ":1"))));
  }

  /** The flags that define macros or remove them, each as one word. */
  public static List<String> macros(List<String> flags) {
    List<String> macros = new ArrayList<>();
    for (Iterator<String> rest = flags.iterator(); rest.hasNext(); ) {
      String flag = rest.next();
      if (flag.startsWith("-D") || flag.startsWith("-U")) {
        macros.add(flag.length() == 2 && rest.hasNext() ? flag + rest.next() : flag);
      }
    }
    return macros.stream().distinct().sorted().toList();
  }

  public Path source() {
    return out.resolve(header.source()).normalize();
  }

  public Path folder() {
    return out.resolve(path(""));
  }

  /** The path of one of its files in the output folder. */
  public String path(String file) {
    return "tests/" + name + "/" + file;
  }

  /** The file with its tests, from the output folder. */
  public String file() {
    return path(header.build().parts().getFirst().source());
  }

  /** The paths of its record and of the other files that Farkas wrote. */
  public List<String> paths() {
    return Stream.concat(header.files().stream(), Stream.of(RecordFile.OF_EXTRA_SUITE))
        .map(this::path)
        .toList();
  }

  /** Its test files that exist, with one byte in each char. */
  public SuiteText text() {
    return new SuiteText(
        header.build().ownFiles(folder()).stream()
            .filter(it -> Files.isRegularFile(folder().resolve(it)))
            .collect(Collectors.toMap(it -> it, it -> contents(it).replace("\r\n", "\n"))));
  }

  /** One of its files with another text, and with the line ends that it has now. */
  public OutputFile fileWith(String file, String text) {
    return new OutputFile(
        path(file),
        (contents(file).contains("\r\n") ? text.replace("\n", "\r\n") : text)
            .getBytes(StandardCharsets.ISO_8859_1),
        false);
  }

  private String contents(String file) {
    return ProjectFiles.text(folder().resolve(file), StandardCharsets.ISO_8859_1);
  }

  /** The same for a source file that has moved. */
  public ExtraSuite testing(Path source) {
    return new ExtraSuite(
        out,
        name,
        record,
        new Header(
            out.relativize(source).toString(),
            header.function(),
            header.build(),
            header.macros(),
            header.files()));
  }

  public OutputFile recordFile() {
    SuiteRecord whole =
        new SuiteRecord(
            (ObjectNode) RecordJson.node(header),
            record.types(),
            record.support(),
            record.sections());
    return OutputFile.text(path(RecordFile.OF_EXTRA_SUITE), RecordFile.text(whole), false);
  }

  /** Its build as it reads in the tests folder, for the Makefile there. */
  public SuiteBuild buildFromTests() {
    SuiteBuild own = header.build();
    return new SuiteBuild(
        "test_" + name,
        own.needsClang(),
        fromTests(own.flags()),
        partsFromTests(own.parts()),
        fromTests(own.libraries()),
        own.pkgConfig(),
        own.needsUnity(),
        own.unity().isEmpty() ? "" : fromTests(own.unity()),
        own.redirected().stream()
            .map(
                it -> new SuiteBuild.Redirected(fromTests(it.flags()), partsFromTests(it.others())))
            .toList(),
        own.compiler());
  }

  private List<SuiteBuild.Part> partsFromTests(List<SuiteBuild.Part> parts) {
    return parts.stream()
        .map(it -> new SuiteBuild.Part(fromTests(it.source()), fromTests(it.flags())))
        .toList();
  }

  private List<String> fromTests(List<String> flags) {
    return FlagPaths.rebased(flags, folder(), out.resolve("tests"));
  }

  private String fromTests(String path) {
    return Path.of(name).resolve(path).normalize().toString();
  }
}
