package org.farkas.app.jvm.install;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.app.jvm.builds.BuildTool;
import org.farkas.app.jvm.builds.JavaBuild;
import org.farkas.base.DebugLog;
import org.farkas.base.ProjectFiles;
import org.jspecify.annotations.NullMarked;

/** One run of some installed suites by the project's own build. */
@NullMarked
public final class BuildTrial {
  /** Stands for a failure that belongs to no single test. */
  private static final String WHOLE_SUITE = "";

  private static final Pattern COMPILE_ERROR =
      Pattern.compile("ERROR.*\\.java:\\[(\\d+),|\\.java:(\\d+): error:");

  private final long startMillis = System.currentTimeMillis();
  private final List<String> errors;

  /** Runs the suites with these qualified names, and keeps the output in a file. */
  public BuildTrial(JavaBuild build, List<String> suites, Path log) {
    List<String> goals = new ArrayList<>(List.of("test"));
    if (build.tool() == BuildTool.GRADLE) {
      suites.forEach(it -> goals.addAll(List.of("--tests", it)));
      // A task that is up to date would write no report.
      goals.addFirst("cleanTest");
      goals.addAll(List.of("--no-daemon", "--no-build-cache"));
    } else {
      goals.addAll(
          List.of(
              "-Dtest=" + String.join(",", suites),
              "-Dsurefire.failIfNoSpecifiedTests=false",
              "-DfailIfNoTests=false",
              "-Dmaven.test.failure.ignore=true"));
    }
    errors =
        build
            .tests()
            .with(goals)
            .run(log)
            .output()
            .lines()
            .filter(COMPILE_ERROR.asPredicate())
            .toList();
    errors.forEach(it -> DebugLog.log("the build says: %s", it));
  }

  /**
   * The build's message for each test of a class that fails or does not compile. The result is
   * empty if the build has not run the suite.
   */
  public Optional<Map<String, String>> failures(TestFolder folder, String className) {
    String suite = folder.suite(className);
    String path = suite.replace('.', '/') + ".java";
    List<String> own = errors.stream().filter(it -> it.contains("/" + path)).toList();
    if (!own.isEmpty()) {
      SuiteText text =
          new SuiteText(
              Map.of(path, ProjectFiles.text(folder.file(className), StandardCharsets.UTF_8)));
      Map<String, String> failed = new TreeMap<>();
      for (String error : own) {
        for (MatchResult place : COMPILE_ERROR.matcher(error).results().toList()) {
          long line = Long.parseLong(Objects.requireNonNullElse(place.group(1), place.group(2)));
          failed.putIfAbsent(
              text.at(path, line).flatMap(text::testOf).orElse(WHOLE_SUITE),
              error.substring(error.indexOf(path)));
        }
      }
      return Optional.of(failed);
    }
    // Both build tools write their reports near the compiled classes.
    return folder.module().classFolders().stream()
        .flatMap(
            it ->
                Stream.of(
                    it.resolve("../surefire-reports"), it.resolve("../../../test-results/test")))
        .map(it -> it.resolve("TEST-" + suite + ".xml").normalize())
        .filter(it -> it.toFile().lastModified() >= startMillis)
        .findFirst()
        .flatMap(BuildTrial::read);
  }

  private static Optional<Map<String, String>> read(Path report) {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    Map<String, String> failed = new TreeMap<>();
    String test = WHOLE_SUITE;
    int run = 0;
    try (InputStream in = Files.newInputStream(report)) {
      for (XMLStreamReader xml = factory.createXMLStreamReader(in); xml.hasNext(); xml.next()) {
        switch (xml.isStartElement() ? xml.getLocalName() : "") {
          case "testcase" -> {
            test =
                String.valueOf(xml.getAttributeValue(null, "name"))
                    .replaceFirst("(?s)[(\\[{].*", "");
            run++;
          }
          case "skipped" -> run--;
          case "failure", "error" -> failed.putIfAbsent(test, message(xml));
          default -> {}
        }
      }
      return run > 0 ? Optional.of(failed) : Optional.empty();
    } catch (IOException | XMLStreamException e) {
      DebugLog.failure("cannot read " + report, e);
      return Optional.empty();
    }
  }

  /** Gradle starts the message with the exception's type, and Maven does not. */
  private static String message(XMLStreamReader failure) {
    String type = Objects.requireNonNullElse(failure.getAttributeValue(null, "type"), "failure");
    String message = Objects.requireNonNullElse(failure.getAttributeValue(null, "message"), type);
    return message.startsWith(type) ? message : type + ": " + message;
  }
}
