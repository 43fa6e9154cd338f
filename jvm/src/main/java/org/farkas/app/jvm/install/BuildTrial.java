package org.farkas.app.jvm.install;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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

  /** The tests of a class that fail or do not compile; empty if the build has not run its suite. */
  public Optional<Set<String>> failures(TestFolder folder, String className) {
    String suite = folder.suite(className);
    String path = suite.replace('.', '/') + ".java";
    List<String> own = errors.stream().filter(it -> it.contains("/" + path)).toList();
    if (!own.isEmpty()) {
      SuiteText text =
          new SuiteText(
              Map.of(path, ProjectFiles.text(folder.file(className), StandardCharsets.UTF_8)));
      return Optional.of(
          own.stream()
              .flatMap(it -> COMPILE_ERROR.matcher(it).results())
              .map(it -> Long.parseLong(Objects.requireNonNullElse(it.group(1), it.group(2))))
              .map(line -> text.at(path, line).flatMap(text::testOf).orElse(WHOLE_SUITE))
              .collect(Collectors.toSet()));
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

  private static Optional<Set<String>> read(Path report) {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    Set<String> failed = new HashSet<>();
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
          case "failure", "error" -> {
            failed.add(test);
            DebugLog.log(
                "%s fails in the build: %s: %.300s",
                test, xml.getAttributeValue(null, "type"), xml.getAttributeValue(null, "message"));
          }
          default -> {}
        }
      }
      return run > 0 ? Optional.of(failed) : Optional.empty();
    } catch (IOException | XMLStreamException e) {
      DebugLog.failure("cannot read " + report, e);
      return Optional.empty();
    }
  }
}
