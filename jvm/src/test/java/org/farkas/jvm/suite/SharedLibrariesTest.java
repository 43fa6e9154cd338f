package org.farkas.jvm.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import org.farkas.jvm.run.Launcher;
import org.farkas.jvm.run.TestPlatform;
import org.farkas.jvm.run.WarmTools;
import org.farkas.jvm.trial.Javac;
import org.farkas.jvm.trial.JunitTrial;
import org.junit.jupiter.api.Test;

/** Libraries stay loaded for later suites, which must not notice that. */
class SharedLibrariesTest extends SuiteFixture {
  @Test
  void aLibraryThatRefusesASecondRegistrationRaisesNoAlarm() throws IOException {
    Path jar = folder.resolve("library.jar");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new ZipEntry("lib/Names.class"));
      out.write(
          Javac.compile(
                  Map.of(
                      "Names.java",
                      "package lib; public class Names { static int n; public static int next() {"
                          + " return ++n; } }"),
                  List.of(),
                  List.of(),
                  11)
              .classes()
              .get("lib.Names"));
    }
    extra.add(jar);
    unit("class Unit { static final int ID = lib.Names.next(); }");
    Map<String, String> sources =
        Map.of(
            "UnitTest.java",
            "class UnitTest { @org.junit.jupiter.api.Test void first() { assert Unit.ID == 1; } }");
    Launcher launcher = launcher(TestPlatform.of(classPath));
    try (WarmTools tools = new WarmTools()) {
      launcher.use(tools);
      JunitTrial trial = new JunitTrial(unit, goals, launcher);
      assertThat(failed(trial.of(sources))).isEmpty();
      assertThat(failed(trial.ofNew(sources)))
          .as("with the loaded library")
          .containsExactly("first");
      assertThat(failed(trial.of(sources))).isEmpty();
    }
  }
}
