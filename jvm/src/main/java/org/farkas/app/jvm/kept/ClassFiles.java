package org.farkas.app.jvm.kept;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.committed.CommittedFolder;
import org.farkas.app.committed.Ownership;
import org.farkas.app.committed.RecordFile;
import org.farkas.app.committed.SuiteRecord;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.base.ContentHash;
import org.farkas.base.DecodedSource;
import org.farkas.base.ProjectFiles;
import org.farkas.job.output.OutputFile;
import org.farkas.jvm.trial.Suite;
import org.jspecify.annotations.NullMarked;

/**
 * The committed files of a class: its test sources, their records, and what its proofs need.
 *
 * @param files by their paths in the folder of the class
 */
@NullMarked
public record ClassFiles(String className, SortedMap<String, byte[]> files) {
  public static final String RECORD = "scenarios.jsonl";
  public static final String PROOFS = "proofs.jsonl";
  static final String FINDINGS_RECORD = "findings.jsonl";
  static final String TESTS = "tests/";

  /** Reads them from the folder of a class. */
  public static ClassFiles in(Path folder, String className) {
    ClassFiles all = new ClassFiles(className, new TreeMap<>());
    Stream.concat(
            ProjectFiles.below(folder.resolve(TESTS), ".java").stream(),
            Stream.of(RECORD, FINDINGS_RECORD, PROOFS).map(folder::resolve))
        .filter(Files::isRegularFile)
        .forEach(
            it ->
                all.files.put(
                    folder.relativize(it).toString(),
                    ProjectFiles.text(it, StandardCharsets.ISO_8859_1)
                        .getBytes(StandardCharsets.ISO_8859_1)));
    return all;
  }

  public static String recordName(boolean findings) {
    return findings ? FINDINGS_RECORD : RECORD;
  }

  /** The path of a generated test class in the folder of its class. */
  public static String path(String className, boolean findings) {
    return TESTS + new ClassFiles(className, new TreeMap<>()).source(findings);
  }

  /** The path of a generated test class among the sources. */
  String source(boolean findings) {
    return className.replace('.', '/') + (findings ? Suite.FINDINGS_SUFFIX : "Test") + ".java";
  }

  /** All test sources with Unix line ends, also those that the team has added. */
  public Map<String, String> sources() {
    Map<String, String> sources = new TreeMap<>();
    files.keySet().stream()
        .filter(it -> it.startsWith(TESTS))
        .forEach(it -> sources.put(it.substring(TESTS.length()), decoded(it)));
    return sources;
  }

  private String decoded(String path) {
    return DecodedSource.of(files.getOrDefault(path, new byte[0]))
        .withoutByteOrderMark()
        .replace("\r\n", "\n");
  }

  public SuiteText text(boolean findings) {
    String path = source(findings);
    return files.containsKey(TESTS + path)
        ? new SuiteText(Map.of(path, decoded(TESTS + path)))
        : SuiteText.EMPTY;
  }

  public SuiteRecord record(boolean findings) {
    String name = recordName(findings);
    return files.containsKey(name)
        ? RecordFile.parse(decoded(name), className + "/" + name)
        : SuiteRecord.empty();
  }

  /** The committed proofs. They may be wrong, or be about older code. */
  public List<MethodProof> proofs() {
    return MethodProof.parse(decoded(PROOFS));
  }

  /** The file with other proofs; empty if there are none. */
  public Optional<OutputFile> fileOf(List<MethodProof> proofs) {
    ClassFiles other = copy();
    other.put(PROOFS, MethodProof.text(proofs));
    return other.outputs().stream()
        .filter(it -> it.path().equals(PROOFS) && !proofs.isEmpty())
        .findFirst();
  }

  public Ownership team() {
    return Ownership.of(text(false), record(false));
  }

  ClassFiles copy() {
    return new ClassFiles(className, new TreeMap<>(files));
  }

  /** The same with another suite, such as the installed one. */
  public ClassFiles with(String suite, SuiteRecord record) {
    ClassFiles other = copy();
    other.put(TESTS + source(false), suite);
    other.put(RECORD, RecordFile.text(record));
    return other;
  }

  /** The same with an ignored copy of the installed suite that has run, for the reports. */
  public ClassFiles withCopyOf(ClassFiles installed) {
    ClassFiles all = copy();
    String path = TESTS + source(false);
    if (!decoded(path).equals(installed.decoded(path))) {
      all.put(CommittedFolder.INSTALLED_COPY, installed.decoded(path));
    }
    return all;
  }

  /** A file keeps its line ends, and all its bytes if its text is the same. */
  void put(String path, String text) {
    if (!decoded(path).equals(text)) {
      boolean windows =
          new String(files.getOrDefault(path, new byte[0]), StandardCharsets.ISO_8859_1)
              .contains("\r\n");
      files.put(
          path, (windows ? text.replace("\n", "\r\n") : text).getBytes(StandardCharsets.UTF_8));
    }
  }

  /** The files for a class that was renamed or moved. What the team has written stays as it is. */
  public ClassFiles movedTo(String name) {
    ClassFiles moved = new ClassFiles(name, new TreeMap<>(files));
    Map<String, String> words =
        Stream.of("", "Test", Suite.FINDINGS_SUFFIX)
            .collect(
                Collectors.toMap(
                    it -> className.replaceFirst(".*\\.", "") + it,
                    it -> name.replaceFirst(".*\\.", "") + it));
    String packageLine =
        name.contains(".") ? "package " + name.substring(0, name.lastIndexOf('.')) + ";" : "";
    for (boolean findings : List.of(false, true)) {
      SuiteText old = text(findings);
      Ownership team = Ownership.of(old, record(findings));
      if (moved.files.remove(TESTS + source(findings)) != null) {
        String text =
            old.map(
                    it ->
                        old.testOf(it).filter(team.recoded()::contains).isPresent()
                            ? it.text()
                            : it.renamed(words).text())
                .texts()
                .firstEntry()
                .getValue();
        moved.put(
            TESTS + moved.source(findings),
            className.contains(".")
                ? text.replaceFirst("(?m)^package .*;", Matcher.quoteReplacement(packageLine))
                : (packageLine + "\n\n" + text).stripLeading());
        moved.put(
            recordName(findings),
            RecordFile.text(record(findings).restamped(moved.text(findings), team)));
      }
    }
    return moved;
  }

  public List<OutputFile> outputs() {
    return files.entrySet().stream()
        .map(it -> new OutputFile(it.getKey(), it.getValue(), it.getKey().startsWith(TESTS)))
        .toList();
  }

  public String hash() {
    ContentHash hash = new ContentHash();
    files.forEach((path, bytes) -> hash.add(path).add(bytes));
    return hash.toString();
  }
}
