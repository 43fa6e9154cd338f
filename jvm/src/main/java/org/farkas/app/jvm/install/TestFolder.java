package org.farkas.app.jvm.install;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.committed.CommittedFolder;
import org.farkas.app.committed.Ownership;
import org.farkas.app.committed.RecordFile;
import org.farkas.app.committed.SuiteRecord;
import org.farkas.app.committed.text.Piece;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.app.jvm.builds.BuiltModule;
import org.farkas.app.jvm.kept.ClassFiles;
import org.farkas.base.DiagnosticException;
import org.farkas.base.OwnedFiles;
import org.farkas.base.ProjectFiles;
import org.farkas.job.output.ConflictMarkers;
import org.jspecify.annotations.NullMarked;

/** The installed suites of a module. It loses nothing that the team has written. */
@NullMarked
public record TestFolder(BuiltModule module) {
  /** What has become of the installed suite of a class. */
  public enum Effect {
    NONE,
    ADDED,
    REPLACED,
    UNCHANGED,
    REMOVED,
    KEPT_EDITED,
    KEPT_FOREIGN
  }

  /**
   * The qualified name of the suite of a class: its present one, or the first that the build runs.
   */
  public String suite(String className) {
    List<String> names = Stream.of(SuiteName.values()).map(it -> it.of(className)).toList();
    return Stream.concat(
            names.stream().filter(it -> Files.exists(source(it), LinkOption.NOFOLLOW_LINKS)),
            names.stream().filter(it -> SuiteName.isRun(it, module.settings())))
        .findFirst()
        .orElse(names.getFirst());
  }

  /** Whether the patterns of the build choose the suite of a class. */
  public boolean isRun(String className) {
    return SuiteName.isRun(suite(className), module.settings());
  }

  private Path source(String suite) {
    return module.testFolder().resolve(suite.replace('.', '/') + ".java");
  }

  /** All files that {@link #put} may write, and the compiled suite. */
  public List<Path> files(String className) {
    return Stream.concat(
            Stream.of(file(className), recordFile(className)), compiled(className).stream())
        .toList();
  }

  /** Maven would still run it without its source, if no other test source has changed. */
  private List<Path> compiled(String className) {
    String name = suite(className).replace('.', '/') + ".class";
    return Stream.concat(
            module.classPath().stream().limit(1).filter(Files::isDirectory),
            module.classFolders().stream().map(it -> it.resolveSibling("test-classes")))
        .map(it -> it.resolve(name))
        .toList();
  }

  /** Where the suite of a class is installed. */
  public Path file(String className) {
    return source(suite(className));
  }

  /** The record lies beside the test sources, because the output folder need not be committed. */
  private Path recordFile(String className) {
    return module.testFolder().resolveSibling("farkas").resolve(className + RecordFile.ENDING);
  }

  /**
   * The files of a class with its installed suite, under the generated name, in place of theirs.
   */
  public Optional<ClassFiles> installed(ClassFiles own) {
    String name = own.className();
    ConflictMarkers.requireNone(List.of(file(name), recordFile(name)), "the suite");
    return read(file(name))
        .filter(InstalledSuite::isStamped)
        .map(
            suite -> {
              String text = suite.asGenerated(simpleName(name), simpleName(suite(name)));
              return own.with(
                  text,
                  suite.isUnedited()
                      ? SuiteRecord.ofGenerated(own.with(text, SuiteRecord.empty()).text(false))
                      : RecordFile.read(recordFile(name)).orElseGet(() -> own.record(false)));
            });
  }

  /**
   * Whether a new suite lacks a test or a member that the team has written in the installed one.
   */
  private boolean losesEdits(String className, String suite) {
    ClassFiles old = installed(new ClassFiles(className, new TreeMap<>())).orElseThrow();
    SuiteText before = old.text(false);
    SuiteText now = old.with(suite, SuiteRecord.empty()).text(false);
    Ownership team = old.team();
    return !team.tests().stream().allMatch(it -> before.stampOf(it).equals(now.stampOf(it)))
        || !Ownership.NONE
            .generatedIn(now)
            .containsAll(
                before
                    .support()
                    .filter(it -> it.tokens().size() > 0 && team.owns(before, it))
                    .map(Piece::stamp)
                    .toList());
  }

  /** The tests of a class that are installed as they are, under a name that the build runs. */
  public Set<String> runningTests(ClassFiles own) {
    SuiteText text = own.text(false);
    SuiteText there =
        installed(own)
            .filter(_ -> isRun(own.className()))
            .map(it -> it.text(false))
            .orElse(SuiteText.EMPTY);
    return there.tests().stream()
        .filter(it -> there.stampOf(it).equals(text.stampOf(it)))
        .collect(Collectors.toSet());
  }

  /** The suites that Farkas has installed below a folder, edited or not. */
  public static List<Path> suitesBelow(Path folder) {
    return ProjectFiles.below(folder, ".java").stream()
        .filter(each -> isSuite(String.valueOf(each.getFileName()).replace(".java", "")))
        .filter(each -> read(each).filter(InstalledSuite::isStamped).isPresent())
        .toList();
  }

  /** Whether a class has the name of an installed suite, or lies inside such a class. */
  public static boolean isSuite(String className) {
    return className.contains("Farkas")
        && SuiteName.classOf(className.replaceFirst("(Farkas\\w*)\\$.*", "$1")).isPresent();
  }

  /** The classes that have an installed suite, but no longer exist. */
  public List<String> deletedClasses() {
    return suitesBelow(module.testFolder()).stream()
        .map(each -> module.testFolder().relativize(each).toString())
        .flatMap(
            each -> SuiteName.classOf(each.replaceFirst("\\.java$", "").replace('/', '.')).stream())
        .filter(
            name ->
                module.classFolders().stream()
                    .noneMatch(
                        folder -> Files.exists(folder.resolve(name.replace('.', '/') + ".class"))))
        .toList();
  }

  /** Removes the installed suite of a class, unless the team has edited it. */
  public Effect remove(String className) {
    return put(className, Optional.empty(), SuiteRecord.empty());
  }

  /**
   * Installs the suite of a class, or removes the installed one if there is none.
   *
   * @throws DiagnosticException if the folder cannot be written
   */
  public Effect put(String className, Optional<String> generated, SuiteRecord record) {
    Path file = file(className);
    Optional<InstalledSuite> old = read(file);
    if (old.filter(each -> !each.isStamped() || losesEdits(className, generated.orElse("")))
        .isPresent()) {
      return old.get().isStamped() ? Effect.KEPT_EDITED : Effect.KEPT_FOREIGN;
    }
    try {
      if (generated.isEmpty()) {
        return old.isEmpty() ? Effect.NONE : delete(className);
      }
      InstalledSuite suite =
          InstalledSuite.of(simpleName(className), simpleName(suite(className)), generated.get());
      putRecord(className, record);
      if (old.filter(suite::hasSameCode).isPresent()) {
        return Effect.UNCHANGED;
      }
      String text = old.map(suite::replacing).orElse(suite.text());
      OwnedFiles.rewrite(file, text.getBytes(charset(file)));
      return old.isEmpty() ? Effect.ADDED : Effect.REPLACED;
    } catch (IOException _) {
      throw DiagnosticException.resources(
          "output-not-writable",
          "cannot install " + file,
          "make its folder writable, or free some disk space");
    }
  }

  /** The user's own attributes stay as they are. */
  private void putRecord(String className, SuiteRecord record) throws IOException {
    // Reading fails for a file of that name that is no record.
    var _ = RecordFile.read(recordFile(className));
    OwnedFiles.rewrite(
        recordFile(className), RecordFile.text(record).getBytes(StandardCharsets.UTF_8));
    Path attributes = recordFile(className).resolveSibling(CommittedFolder.ATTRIBUTES.path());
    if (!Files.exists(attributes, LinkOption.NOFOLLOW_LINKS)) {
      OwnedFiles.rewrite(attributes, CommittedFolder.ATTRIBUTES.content());
    }
  }

  private Effect delete(String className) throws IOException {
    for (Path each : files(className)) {
      OwnedFiles.remove(each);
    }
    return Effect.REMOVED;
  }

  /** A licence header may be in the project's older encoding, and must keep its bytes. */
  private static Charset charset(Path file) throws IOException {
    try {
      var _ = Files.readString(file);
      return StandardCharsets.UTF_8;
    } catch (NoSuchFileException _) {
      return StandardCharsets.UTF_8;
    } catch (CharacterCodingException _) {
      return StandardCharsets.ISO_8859_1;
    }
  }

  /** A link, or anything that cannot be read, counts as a file of the user's. */
  private static Optional<InstalledSuite> read(Path file) {
    if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          new InstalledSuite(
              Files.isSymbolicLink(file) ? "" : Files.readString(file, charset(file))));
    } catch (IOException _) {
      return Optional.of(new InstalledSuite(""));
    }
  }

  private static String simpleName(String className) {
    return className.substring(className.lastIndexOf('.') + 1);
  }
}
