package org.farkas.app.run;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.farkas.app.committed.RecordFile;
import org.farkas.app.committed.SuiteRecord;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/** The committed files of a library suite. */
@NullMarked
public record StoredLibrary(String unit, SuiteRecord record, Header header) {

  /**
   * The first line of its record. Unlike that of a module, it has no member {@code build}.
   *
   * @param sources named from the project's root
   */
  public record Header(List<String> sources, SuiteBuild librarySuite) {}

  /**
   * What its tests rely on, and what has limited its last search.
   *
   * @param stubs by function of the system, the one that replaces it in the suite
   * @param tolerated the faults that the search could pass
   * @param blockers the files with faults that have kept it from targets, with their hashes
   */
  public record Terms(
      Map<String, String> stubs, List<String> tolerated, Map<String, String> blockers) {}

  /** The member of the header that has the terms. */
  public static final String TERMS = "terms";

  /** The member of the header that names the sources which a suite of internal code includes. */
  public static final String INCLUDES = "includes";

  /** Named from the project's root; none for a suite of public calls. */
  public List<Path> includedSources() {
    return record.header().path(INCLUDES).valueStream().map(it -> Path.of(it.asText())).toList();
  }

  public Terms terms() {
    return RecordJson.read(record.header().path(TERMS), Terms.class)
        .orElseThrow(() -> RecordFile.damaged(RecordFile.path(unit) + ":1"));
  }

  public static List<StoredLibrary> in(Path out) {
    return ProjectFiles.entries(out.resolve(RecordFile.FOLDER)).stream()
        .filter(it -> String.valueOf(it.getFileName()).matches("\\w+_library\\d*\\.jsonl"))
        .sorted()
        .flatMap(
            file ->
                RecordFile.read(file)
                    .filter(it -> it.header().has("librarySuite"))
                    .map(
                        it ->
                            new StoredLibrary(
                                String.valueOf(file.getFileName()).replace(RecordFile.ENDING, ""),
                                it,
                                RecordJson.read(
                                        it.header().deepCopy().without(List.of(TERMS, INCLUDES)),
                                        Header.class)
                                    .filter(header -> !header.librarySuite.parts().isEmpty())
                                    .orElseThrow(() -> RecordFile.damaged(file + ":1"))))
                    .stream())
        .toList();
  }

  public SuiteBuild build() {
    return header.librarySuite();
  }

  /** That of its first source. */
  public Language language() {
    return header.sources().stream().map(Path::of).map(Language::of).findFirst().orElse(Language.C);
  }

  /** The file with its tests, from the output folder. */
  public String file() {
    return "tests/" + build().parts().getFirst().source();
  }

  /** Its files that exist, with one byte in each char. */
  public SuiteText text(Path tests) {
    return new SuiteText(
        build().ownFiles(tests).stream()
            .filter(it -> Files.isRegularFile(tests.resolve(it)))
            .collect(
                Collectors.toMap(
                    it -> it,
                    it ->
                        ProjectFiles.text(tests.resolve(it), StandardCharsets.ISO_8859_1)
                            .replace("\r\n", "\n"))));
  }
}
