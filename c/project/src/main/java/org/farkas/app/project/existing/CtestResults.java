package org.farkas.app.project.existing;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.farkas.app.project.existing.ReportedTest.Result;
import org.farkas.base.DebugLog;
import org.farkas.base.Executables;
import org.farkas.base.ProjectFiles;
import org.farkas.base.Resources;
import org.farkas.base.Shell;
import org.jspecify.annotations.NullMarked;

/**
 * Makes CTest write its results as {@code Testing/TAG/Test.xml}, and reads them. Unlike its JUnit
 * file, that one has the command of each test.
 */
@NullMarked
final class CtestResults {
  private static final String FILE = "Test.xml";

  private final Path copy;

  /** Holds the results that a later call of {@code ctest} would overwrite. */
  private final Path kept;

  private final long startMillis;

  /** Puts wrappers of {@code ctest} and {@code cmake} into a folder that leads the PATH. */
  CtestResults(Path copy, Path scratch, Path programs) throws IOException {
    this.copy = copy;
    this.kept = Files.createDirectories(scratch.resolve("ctest"));
    Path include =
        Files.writeString(
            programs.resolve("ctest.cmake"), Resources.text(CtestResults.class, "ctest.cmake"));
    this.startMillis = Files.getLastModifiedTime(include).toMillis();
    for (String name : List.of("ctest", "cmake")) {
      for (Path real : Executables.find(name).stream().toList()) {
        String script =
            "#!/bin/sh\nreal=%s copy=%s kept=%s include=%s\n%s"
                .formatted(
                    Shell.word(real.toAbsolutePath().toString()),
                    Shell.word(copy.toString()),
                    Shell.word(kept.toString()),
                    Shell.word(include.toString()),
                    Resources.text(CtestResults.class, name + ".wrapper"));
        Files.setPosixFilePermissions(
            Files.writeString(programs.resolve(name), script),
            PosixFilePermissions.fromString("rwx------"));
      }
    }
  }

  static boolean isRunner(ProcessRecord.Entry process) {
    return process.words().getFirst().matches("(?s)(.*/)?ctest\\d?");
  }

  /** The tests of all calls. The processes show the build folders that lie outside the copy. */
  List<ReportedTest> read(List<ProcessRecord> records) {
    Set<Path> folders = new TreeSet<>();
    for (ProcessRecord record : records) {
      for (ProcessRecord.Entry each : record.lineage()) {
        Path folder = isRunner(each) ? Path.of(each.folder()) : null;
        for (; folder != null; folder = folder.getParent()) {
          folders.add(folder.resolve("Testing"));
        }
      }
    }
    folders.addAll(List.of(copy, kept));
    return folders.stream()
        .flatMap(folder -> ProjectFiles.below(folder, "/" + FILE).stream())
        .distinct()
        .filter(file -> file.toFile().lastModified() >= startMillis)
        .flatMap(file -> read(file).stream())
        .toList();
  }

  private static List<ReportedTest> read(Path file) {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    List<ReportedTest> tests = new ArrayList<>();
    try (InputStream in = Files.newInputStream(file)) {
      XMLStreamReader xml = factory.createXMLStreamReader(in);
      while (xml.hasNext()) {
        xml.next();
        if (starts(xml, "Test") && xml.getAttributeValue(null, "Status") != null) {
          tests.add(test(xml));
        }
      }
    } catch (IOException | XMLStreamException e) {
      DebugLog.failure("cannot read " + file, e); // its other tests earn nothing
    }
    return tests;
  }

  private static ReportedTest test(XMLStreamReader xml) throws XMLStreamException {
    String status = xml.getAttributeValue(null, "Status");
    String name = "";
    String command = "";
    String completion = "";
    for (xml.next(); !xml.isEndElement() || !xml.getLocalName().equals("Test"); xml.next()) {
      if (starts(xml, "Name")) {
        name = xml.getElementText();
      } else if (starts(xml, "FullCommandLine")) {
        command = xml.getElementText().replace("\\", "");
      } else if (starts(xml, "NamedMeasurement")
          && "Completion Status".equals(xml.getAttributeValue(null, "name"))) {
        xml.nextTag();
        completion = xml.getElementText();
      }
    }
    return new ReportedTest(name, result(status, completion), command);
  }

  /** A test is also "notrun" if its program is missing, or its fixture has failed. */
  private static Result result(String status, String completion) {
    if (status.equals("passed")) {
      return Result.PASSED;
    }
    if (completion.equals("Disabled")) {
      return Result.DISABLED;
    }
    return completion.startsWith("SKIP_") ? Result.SKIPPED : Result.FAILED;
  }

  private static boolean starts(XMLStreamReader xml, String element) {
    return xml.isStartElement() && xml.getLocalName().equals(element);
  }
}
