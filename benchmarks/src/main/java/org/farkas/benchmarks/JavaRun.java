package org.farkas.benchmarks;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.farkas.benchmarks.field.ClassFiles;
import org.farkas.benchmarks.field.JavaSuite;
import org.farkas.benchmarks.field.JavaTools;
import org.farkas.jvm.classes.ClassPath;
import org.farkas.jvm.classes.ClassUnit;
import org.farkas.report.json.ResultReader;
import org.jspecify.annotations.NullMarked;

/** One run of Farkas on a class, and checks of its suite with javac, JUnit 5 and JaCoCo's agent. */
@NullMarked
record JavaRun(String name, List<Path> jars, Path out, Measured run) {
  private static final Duration LIMIT = Duration.ofHours(1);

  /** Each run gets a new output folder, because Farkas would keep the tests of an earlier one. */
  static JavaRun of(Path root, String name, List<Path> jars, Path folder, List<String> options)
      throws Exception {
    Path out = Files.createTempDirectory(Files.createDirectories(folder), "run");
    List<String> command =
        new ArrayList<>(
            List.of(
                root.resolve("farkas").toString(),
                "generate",
                "--class",
                name,
                "--class-path",
                JavaSuite.joined(jars),
                "--format=none",
                "--out",
                out.toString()));
    command.addAll(options);
    return new JavaRun(name, jars, out.resolve(name), Measured.timed(command, out));
  }

  JsonNode result() {
    return ResultReader.tree(out.resolve("result.json"));
  }

  int targets(String member) {
    return result().path("targets").path(member).asInt();
  }

  /** Compiles and runs the suite and the findings tests. */
  JavaSuite.Outcome check(JavaTools tools) throws Exception {
    Path tests = Files.createDirectories(out.resolve("tests"));
    try (Stream<Path> files = Files.walk(tests)) {
      return suite(tools).test(files.filter(Files::isRegularFile).toList(), LIMIT);
    }
  }

  private JavaSuite suite(JavaTools tools) throws Exception {
    Map<String, byte[]> classes = new HashMap<>();
    try (ClassPath classPath = new ClassPath(jars)) {
      for (String each : new ClassUnit(classPath, name).classNames()) {
        classes.put(each, classPath.bytes(each).orElseThrow());
      }
    }
    return new JavaSuite(tools, new ClassFiles(classes), jars, out);
  }
}
