package org.farkas.app.jvm.builds;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The build plugins that check the format of sources, and the commands that satisfy them. */
@NullMarked
public record FormatChecks(String program, List<String> goals) {
  /**
   * A Maven plugin.
   *
   * @param skips the properties that switch it off
   */
  private record Plugin(String artifactId, String goal, String skips) {}

  private static final List<Plugin> MAVEN =
      List.of(
          new Plugin("license-maven-plugin", "license:format", "license.skip"),
          new Plugin(
              "spotless-maven-plugin", "spotless:apply", "spotless.check.skip spotless.apply.skip"),
          new Plugin(
              "spring-javaformat-maven-plugin",
              "spring-javaformat:apply",
              "spring-javaformat.skip"),
          new Plugin("fmt-maven-plugin", "fmt:format", "fmt.skip"),
          new Plugin("formatter-maven-plugin", "formatter:format", "formatter.skip"),
          new Plugin("impsort-maven-plugin", "impsort:sort", "impsort.skip"),
          new Plugin("prettier-maven-plugin", "prettier:write", "prettier.skip"),
          new Plugin("maven-checkstyle-plugin", "checkstyle:check", "checkstyle.skip"),
          new Plugin("apache-rat-plugin", "apache-rat:check", "rat.skip"));

  /** The plugin of MojoHaus has the same artifact ID as that of Mycila, and other goals. */
  private static final String MOJOHAUS_LICENSE = "org.codehaus.mojo:license-maven-plugin";

  static final List<String> GRADLE_TASKS =
      List.of(
          "licenseFormat",
          "updateLicenses",
          "spotlessApply",
          "formatTest",
          "googleJavaFormat",
          "checkstyleTest",
          "rat");

  /** These only report. */
  private static final Pattern CHECK = Pattern.compile(".*:check|checkstyleTest|rat");

  /** Those of a build with these plugins, each given as {@code groupId:artifactId}. */
  public static FormatChecks ofMaven(Collection<String> plugins) {
    return new FormatChecks(
        "mvn",
        MAVEN.stream()
            .flatMap(
                known ->
                    plugins.stream()
                        .filter(each -> (":" + each).endsWith(":" + known.artifactId()))
                        .map(
                            each ->
                                each.equals(MOJOHAUS_LICENSE)
                                    ? "license:update-file-header"
                                    : known.goal()))
            .distinct()
            .toList());
  }

  static FormatChecks ofGradle(String program, Collection<String> tasks) {
    return new FormatChecks(program, GRADLE_TASKS.stream().filter(tasks::contains).toList());
  }

  /** Farkas's own build must neither rewrite sources nor fail on a suite that is not formatted. */
  static Stream<String> mavenSkips() {
    return MAVEN.stream()
        .flatMap(each -> Stream.of(each.skips().split(" ", -1)))
        .map(each -> "-D" + each + "=true");
  }

  /** The goals that rewrite sources. */
  public List<String> fixes() {
    return goals.stream().filter(CHECK.asMatchPredicate().negate()).toList();
  }

  /** What the user must run after a source file was added, and perhaps formatted. */
  public List<String> advice(boolean formatted) {
    String fixes = formatted ? "" : String.join(" ", fixes());
    String checks =
        goals.stream().filter(CHECK.asMatchPredicate()).collect(Collectors.joining(" "));
    List<String> advice = new ArrayList<>();
    if (!fixes.isEmpty()) {
      advice.add("The project checks its formatting. Run: %s %s".formatted(program, fixes));
    }
    if (!checks.isEmpty()) {
      advice.add(
          "The project checks its style. Run: %s %s; if it fails, exclude **/*FarkasTest.java there"
              .formatted(program, checks));
    }
    return advice;
  }
}
