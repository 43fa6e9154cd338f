package org.farkas.job.existing;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.farkas.base.DiagnosticException;
import org.farkas.base.json.RecordJson;
import org.farkas.model.Decision;
import org.farkas.report.ExistingTestRun;
import org.jspecify.annotations.NullMarked;

/**
 * A {@link Measurement} as it is stored; see {@code docs/internals/formats/measurement.md}.
 *
 * @param marks what was marked besides decisions
 * @param passed the names of the passing tests
 */
@NullMarked
public record MeasurementFile(
    int format,
    List<Decision.Kind> marks,
    List<String> passed,
    List<ExistingTestRun.Problem> failed,
    List<String> skipped,
    List<String> disabled,
    Map<String, String> unmeasured,
    Map<String, File> files) {

  /** Its place in an output folder. */
  public static final String PATH = "existing/measurement.json";

  private static final int FORMAT = 1;

  /**
   * One source file.
   *
   * @param sites by site and then by row or label, the tests as a set of bits in Base64
   */
  public record File(String sha256, Map<String, Map<String, String>> sites) {}

  public static MeasurementFile of(Measurement measurement, Set<Decision.Kind> marks) {
    Map<String, File> files = new HashMap<>();
    measurement.files.forEach(
        (name, file) -> {
          Map<String, Map<String, String>> sites = new HashMap<>();
          file.sites().forEach((site, outcomes) -> sites.put(site, encoded(outcomes)));
          files.put(name, new File(file.hash(), sites));
        });
    return new MeasurementFile(
        FORMAT,
        marks.stream().sorted().toList(),
        List.copyOf(measurement.passed.keySet()),
        List.copyOf(measurement.failed),
        List.copyOf(measurement.skipped),
        List.copyOf(measurement.disabled),
        measurement.unmeasured,
        files);
  }

  private static Map<String, String> encoded(Map<String, BitSet> outcomes) {
    Map<String, String> texts = new HashMap<>();
    outcomes.forEach(
        (row, tests) -> texts.put(row, Base64.getEncoder().encodeToString(tests.toByteArray())));
    return texts;
  }

  /**
   * Adds the measurement of an output folder to another.
   *
   * @param marks what the criteria of this run need
   * @throws DiagnosticException if the folder has none, or one for other criteria
   */
  public static void merge(Path folder, Set<Decision.Kind> marks, Measurement into) {
    Path path = folder.resolve(PATH);
    if (!Files.isRegularFile(path)) {
      throw DiagnosticException.user(
          "measurement-missing",
          "--merge: there is no file " + path,
          "give the --out folder of farkas measure, or of farkas generate --existing");
    }
    MeasurementFile stored = read(path).orElseThrow(() -> damaged(path));
    if (!stored.marks().containsAll(marks)) {
      throw DiagnosticException.user(
          "measurement-unusable",
          "%s was measured for other criteria".formatted(path),
          "measure again with the --criterion of this run");
    }
    try {
      stored.addTo(into);
    } catch (IllegalArgumentException | IndexOutOfBoundsException | NullPointerException _) {
      throw damaged(path);
    }
  }

  /** The names of the project's tests that passed when an output folder was made. */
  public static List<String> passedTests(Path folder) {
    return read(folder.resolve(PATH)).map(MeasurementFile::passed).orElse(List.of());
  }

  private static Optional<MeasurementFile> read(Path path) {
    return RecordJson.read(path, MeasurementFile.class).filter(it -> it.format() == FORMAT);
  }

  private static DiagnosticException damaged(Path path) {
    return DiagnosticException.user(
        "measurement-unusable", path + " is damaged, or from a newer Farkas", "measure again");
  }

  public void addTo(Measurement into) {
    passed.forEach(into::pass);
    into.failed.addAll(List.copyOf(failed));
    skipped.forEach(into::skipTest);
    disabled.forEach(into::disableTest);
    unmeasured.forEach(into::skip);
    files.forEach(
        (name, file) -> {
          if (into.isCurrent(name, file.sha256())) {
            add(name, file, into);
          } else {
            into.skip(name, "a merged run measured another version of it");
          }
        });
  }

  private void add(String name, File file, Measurement into) {
    Measurement.MeasuredFile merged =
        into.files.computeIfAbsent(
            name, _ -> new Measurement.MeasuredFile(file.sha256(), new TreeMap<>()));
    for (Map.Entry<String, Map<String, String>> site : file.sites().entrySet()) {
      site.getValue()
          .forEach(
              (row, tests) ->
                  BitSet.valueOf(Base64.getDecoder().decode(tests)).stream()
                      .map(test -> into.passed.getOrDefault(passed.get(test), 0))
                      .forEach(merged.tests(site.getKey(), row)::set));
    }
  }
}
