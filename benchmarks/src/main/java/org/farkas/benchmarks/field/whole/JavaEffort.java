package org.farkas.benchmarks.field.whole;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.benchmarks.field.ClassFiles;
import org.farkas.benchmarks.field.Share;
import org.jspecify.annotations.NullMarked;

/**
 * What a Java run has done besides covering branches.
 *
 * @param searched of the classes with branches
 * @param searchMillis of the time outside the project's builds
 * @param passed of the installed suites, by the reports of Surefire
 */
@NullMarked
record JavaEffort(Share searched, Share searchMillis, Share passed) {
  static JavaEffort of(JavaSources sources, Path clone, Path costs, double seconds)
      throws IOException {
    Share searched = Share.NONE;
    for (String name : sources.classes().topLevelNames()) {
      Map<String, byte[]> own = new HashMap<>(sources.classes().bytes());
      own.keySet().removeIf(it -> !(it + "$").startsWith(name + "$"));
      if (new ClassFiles(own).branchCount() > 0) {
        searched =
            searched.plus(one(Files.exists(clone.resolve("farkas-out", name, "result.json"))));
      }
    }
    JsonNode time =
        new ObjectMapper().readTree(Files.exists(costs) ? Files.readString(costs) : "{}");
    return new JavaEffort(
        searched,
        new Share(
            time.path("searchMillis").asLong(),
            (long) (1000 * seconds)
                - time.path("compilerMillis").asLong()
                - time.at("/stageMillis/BUILD").asLong()),
        inBuild(clone).suites());
  }

  /**
   * The installed suites by the reports of Surefire and Gradle. One that has failed has a report,
   * but is installed no longer.
   */
  static SuiteCoverage inBuild(Path clone) throws IOException {
    List<Path> reports = suiteFiles(clone, "xml");
    List<String> failed = new ArrayList<>();
    for (Path report : reports) {
      if (Pattern.compile("<(failure|error)[ >]")
          .matcher(Files.readString(report, StandardCharsets.ISO_8859_1))
          .find()) {
        failed.add(report.getFileName() + " has a failure");
      }
    }
    // A build may copy the sources of its tests as resources.
    long sources =
        suiteFiles(clone, "java").stream()
            .filter(it -> !it.toString().contains("/target/test-classes/"))
            .count();
    long installed = Math.max(sources, reports.size());
    return new SuiteCoverage(
        Share.NONE, new Share(reports.size() - failed.size(), installed), failed);
  }

  private static Share one(boolean counts) {
    return new Share(counts ? 1 : 0, 1);
  }

  /** The name of an installed suite follows the test pattern of its build. */
  private static List<Path> suiteFiles(Path folder, String extension) throws IOException {
    String name = ".*Farkas(Tests?|TestCase|UnitTest|Spec)?\\." + extension;
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(it -> it.toString().matches(name)).toList();
    }
  }

  JavaEffort plus(JavaEffort other) {
    return new JavaEffort(
        searched.plus(other.searched),
        searchMillis.plus(other.searchMillis),
        passed.plus(other.passed));
  }

  String text() {
    return "%d of %d classes with branches searched; search is %d %% of the time; %d of %d installed suites pass in the build"
        .formatted(
            searched.part(),
            searched.whole(),
            (int) (100 * searchMillis.ratio()),
            passed.part(),
            passed.whole());
  }
}
