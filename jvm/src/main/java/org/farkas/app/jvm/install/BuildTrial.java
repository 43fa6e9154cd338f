package org.farkas.app.jvm.install;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.farkas.app.jvm.builds.BuildTool;
import org.farkas.app.jvm.builds.BuiltModule;
import org.farkas.app.jvm.builds.JavaBuild;
import org.farkas.app.jvm.builds.TestCommand;
import org.farkas.base.DebugLog;
import org.jspecify.annotations.NullMarked;

/** One run of the installed suites by the project's own build. */
@NullMarked
public final class BuildTrial {

  /** How the suite of a class has ended. */
  public enum Outcome {
    PASSED,
    FAILED,
    NOT_RUN
  }

  private final long startMillis = System.currentTimeMillis();
  private final List<String> errors;

  /** Runs the build, and keeps its output in a file. */
  public BuildTrial(JavaBuild build, Path log) {
    List<String> line = new ArrayList<>(build.tests().words());
    String pattern = "*" + InstalledSuite.SUFFIX;
    line.addAll(
        line.indexOf("test") + 1,
        build.tool() == BuildTool.GRADLE
            ? List.of("--tests", pattern, "--no-daemon")
            : List.of(
                "-Dtest=" + pattern,
                "-Dsurefire.failIfNoSpecifiedTests=false",
                "-DfailIfNoTests=false",
                "-Dmaven.test.failure.ignore=true"));
    errors =
        new TestCommand(build.tests().root(), line, build.tests().environment())
            .run(log)
            .output()
            .lines()
            .filter(it -> it.matches(".*(ERROR.*\\.java:\\[\\d+,|\\.java:\\d+: error:).*"))
            .toList();
  }

  /** Reads the report, which both build tools write near the compiled classes. */
  public Outcome of(BuiltModule module, String className) {
    String suite = className + InstalledSuite.SUFFIX;
    if (errors.stream().anyMatch(it -> it.contains("/" + suite.replace('.', '/') + ".java"))) {
      return Outcome.FAILED;
    }
    return module.classFolders().stream()
        .flatMap(
            it ->
                Stream.of(
                    it.resolve("../surefire-reports"), it.resolve("../../../test-results/test")))
        .map(it -> it.resolve("TEST-" + suite + ".xml").normalize())
        .filter(it -> it.toFile().lastModified() >= startMillis)
        .findFirst()
        .map(BuildTrial::read)
        .orElse(Outcome.NOT_RUN);
  }

  private static Outcome read(Path report) {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    try (InputStream in = Files.newInputStream(report)) {
      XMLStreamReader root = factory.createXMLStreamReader(in);
      root.nextTag();
      Predicate<String> none = name -> "0".equals(root.getAttributeValue(null, name));
      return !none.test("failures") || !none.test("errors")
          ? Outcome.FAILED
          : none.test("tests") ? Outcome.NOT_RUN : Outcome.PASSED;
    } catch (IOException | XMLStreamException e) {
      DebugLog.failure("cannot read " + report, e);
      return Outcome.NOT_RUN;
    }
  }
}
