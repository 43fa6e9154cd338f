package org.farkas.job.output;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.base.OwnedFiles;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.jspecify.annotations.NullMarked;

/**
 * Knows the files of Farkas in an output folder without its record: those that a clone or a merge
 * has brought. A new kind of file needs an entry here only if it is committed.
 */
@NullMarked
public record OutputLayout(Path folder) implements OwnedFiles.Evidence {
  /** The subfolders that a project run fills. Git ignores some of them. */
  static final List<String> PROJECT_FOLDERS =
      List.of("existing", "generated", "modules", "report", "runs", "scenarios", "tests");

  /** Every release that writes a report writes this file into its folder. */
  public static final String REPORT_STAMP = ".farkas-results";

  private static final String RESULTS =
      "(module|outline|result|scope|state|stubbed|subject|unfinished)\\.json"
          + "|tests/inputs\\.json|certificates/[a-z][a-z\\d-]*-\\d+\\.json";

  private static final Pattern OF_UNIT = Pattern.compile(RESULTS + "|paths\\.jsonl");

  private static final Pattern OF_PROJECT =
      Pattern.compile(
          "modules/[^/]+/([^/]+/)?("
              + RESULTS
              + "|paths\\.jsonl|paths-resume\\.json|test-suite(\\.zip|/\\w+\\.xml)"
              + ")|existing/(build|tests)\\.log|scenarios/[^/]+(\\.jsonl|_findings\\.json)");

  /** These files of a project are copies or have no comments, so they carry no signature. */
  private static final Pattern UNSIGNED =
      Pattern.compile("generated/.+|tests/((board|host)_[^/]+/.+|farkas_[^/]+)");

  /** These names are Farkas's own in any folder. */
  private static final Pattern DISTINCTIVE =
      Pattern.compile(
          "scenarios/farkas-\\w+\\.json|(scenarios|findings|proofs)\\.jsonl|paths-resume\\.json");

  private static final Pattern SIGNATURE = Pattern.compile("([Ww]ritten|Generated) by Farkas");

  /** By a pattern for the path of a JSON file, a member that it has beside {@code format}. */
  private static final Map<String, String> MEMBERS =
      Map.of(
          "project\\.json", "criterion",
          "diff\\.json", "functions",
          "existing/measurement\\.json", "marks",
          "runs/.+\\.json", "board");

  /** Whether the text of a file says that Farkas wrote it. */
  public static boolean isSigned(Path file) {
    return SIGNATURE.matcher(ProjectFiles.text(file, StandardCharsets.ISO_8859_1)).find();
  }

  /** Whether a project run has written into the folder. */
  boolean isOfProject() {
    return has(Manifest.OPTIONS_FILE) || has(Manifest.FILE_NAME) || hasMembers("project.json");
  }

  /** Whether the folder holds the results of one function or class, or a report. */
  boolean isOfUnitOrReport() {
    return isOfUnit() || has(REPORT_STAMP);
  }

  private boolean isOfUnit() {
    return has(Manifest.FILE_NAME) || has("scenarios.jsonl") || has("paths-resume.json");
  }

  @Override
  public boolean reserves(String path) {
    int slash = path.indexOf('/');
    return (OF_PROJECT.matcher(path).matches() && isOfProject())
        || DISTINCTIVE.matcher(path).matches()
        || isReservedInUnit(path)
        || (slash > 0
            && new OutputLayout(folder.resolve(path.substring(0, slash)))
                .isReservedInUnit(path.substring(slash + 1)));
  }

  /** The manifest of a class also lists the test classes that the team has added. */
  private boolean isReservedInUnit(String path) {
    if (!isOfUnit()) {
      return false;
    }
    if (path.endsWith(".java")) {
      String name = String.valueOf(folder.toAbsolutePath().getFileName()).replace('.', '/');
      return Stream.of("Test.java", "FindingsTest.java")
          .anyMatch(ending -> path.equals("tests/" + name + ending));
    }
    return OF_UNIT.matcher(path).matches()
        || DISTINCTIVE.matcher(path).matches()
        || manifest().listsForUnit(path);
  }

  @Override
  public boolean recognises(String path) {
    if (path.endsWith(".java")) {
      return false; // A test class of the team may be a copy of a generated one.
    }
    return (UNSIGNED.matcher(path).matches() && isOfProject())
        || hasMembers(path)
        || (path.equals("justifications.json") && RecordJson.tree(file(path)).has("hashes"))
        || isSigned(file(path))
        || isUnchanged(path);
  }

  private boolean isUnchanged(String path) {
    return manifest()
        .wrote(
            path,
            ProjectFiles.text(file(path), StandardCharsets.ISO_8859_1)
                .getBytes(StandardCharsets.ISO_8859_1));
  }

  private boolean hasMembers(String path) {
    return MEMBERS.entrySet().stream()
        .filter(it -> path.matches(it.getKey()))
        .anyMatch(
            it -> {
              JsonNode json = RecordJson.tree(file(path));
              return json.has("format") && json.has(it.getValue());
            });
  }

  private Manifest manifest() {
    return Manifest.read(ProjectFiles.text(file(Manifest.FILE_NAME), StandardCharsets.UTF_8));
  }

  private boolean has(String path) {
    return Files.exists(file(path));
  }

  private Path file(String path) {
    return folder.resolve(path);
  }
}
