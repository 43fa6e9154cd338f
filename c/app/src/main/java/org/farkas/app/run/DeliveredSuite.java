package org.farkas.app.run;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.app.committed.CommittedFolder;
import org.farkas.app.committed.RecordFile;
import org.farkas.app.delivery.ModuleState;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.job.output.ResultFolders;
import org.farkas.report.LibraryReport;
import org.farkas.report.json.ProjectJson;
import org.farkas.report.json.ResultJson;
import org.jspecify.annotations.NullMarked;

/**
 * A suite in an output folder of any language. The paths are relative to that folder.
 *
 * @param folder holds the results that it was made from
 * @param file the test file
 */
@NullMarked
public record DeliveredSuite(String folder, String file) {
  private static final Pattern NAME = Pattern.compile(".*(?<!Findings)Test\\.java");

  public boolean isJava() {
    return file.endsWith(".java");
  }

  /** The suites of the modules, classes and libraries, and the extra suites. */
  public static List<DeliveredSuite> in(Path out) {
    SortedMap<String, DeliveredSuite> suites = new TreeMap<>();
    for (JsonNode module : RecordJson.tree(out.resolve(ProjectJson.FILE_NAME)).path("files")) {
      String file = module.path("suite").asText("");
      if (!file.isEmpty()) {
        String folder = file.endsWith(".java") ? file.replaceFirst("/.*", "") : moduleOf(out, file);
        suites.put(folder, new DeliveredSuite(folder, file));
      }
    }
    for (Path module : new CommittedFolder(out).modulesOfSingleFiles()) {
      String folder = out.relativize(module).toString();
      ModuleState.read(module)
          .map(it -> it.report().suite())
          .filter(it -> !it.isEmpty())
          .ifPresent(it -> suites.putIfAbsent(folder, new DeliveredSuite(folder, it)));
    }
    for (Path unit : Stream.concat(Stream.of(out), ResultFolders.in(out).stream()).toList()) {
      if (Files.exists(unit.resolve(ResultJson.FILE_NAME))) {
        String folder = unit.equals(out) ? "." : out.relativize(unit).toString();
        ProjectFiles.below(unit.resolve("tests"), "").stream()
            .filter(file -> NAME.matcher(file.getFileName().toString()).matches())
            .map(file -> out.relativize(file).toString())
            .min(Comparator.comparingInt(String::length))
            .ifPresent(file -> suites.putIfAbsent(folder, new DeliveredSuite(folder, file)));
      }
    }
    StoredLibrary.in(out)
        .forEach(it -> suites.put(it.file(), new DeliveredSuite(LibraryReport.FOLDER, it.file())));
    Map<Path, String> modules = new HashMap<>();
    List<ExtraSuite> extras = ExtraSuite.in(out);
    if (!extras.isEmpty()) {
      RecordFile.sources(out)
          .forEach((name, it) -> modules.put(it, ResultFolders.MODULES + "/" + name));
    }
    for (ExtraSuite each : extras) {
      String folder = modules.getOrDefault(each.source(), each.path(""));
      suites.put(each.file(), new DeliveredSuite(folder, each.file()));
    }
    return List.copyOf(suites.values());
  }

  /** The frameworks for C++ keep the tests of module NAME in {@code test_NAME_cases.c}. */
  private static String moduleOf(Path out, String file) {
    String folder = ResultFolders.MODULES + "/" + file.replaceAll("^.*/test_|\\.\\w+$", "");
    String shorter = folder.replaceFirst("_cases$", "");
    boolean split =
        !shorter.equals(folder)
            && ModuleState.read(out.resolve(shorter)).stream()
                .anyMatch(state -> state.outputs().contains(file));
    return split ? shorter : folder;
  }
}
