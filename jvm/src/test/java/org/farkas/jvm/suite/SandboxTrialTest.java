package org.farkas.jvm.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.farkas.base.Budget;
import org.farkas.jvm.run.TestPlatform;
import org.farkas.jvm.trial.JunitTrial;
import org.farkas.jvm.trial.ModuleTrial;
import org.farkas.jvm.trial.Suite;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** The trial judges a test by its system calls. */
@InTier(Tier.GATE)
class SandboxTrialTest extends SuiteFixture {
  @Test
  void harmlessUsesOfFilesAndThreadsPass() throws Exception {
    unit("public class Unit {}");

    Suite suite =
        tried(
            """
            import java.io.*;
            import java.nio.file.*;
            import java.util.concurrent.*;
            import org.junit.jupiter.api.*;
            class UnitTest {
              @org.junit.jupiter.api.io.TempDir Path folder;
              @Test void ownFolder() throws Exception {
                Path file = Files.writeString(Files.createDirectories(folder.resolve("a/b")).resolve("c"), "text");
                Files.delete(Files.move(Files.copy(file, file.resolveSibling("d")), file.resolveSibling("e")));
              }
              @Test void temporaryFile() throws Exception { File.createTempFile("cache", null).delete(); }
              @Test void cacheOfJdk() throws Exception {
                javax.imageio.ImageIO.write(new java.awt.image.BufferedImage(1, 1, 1), "png", new ByteArrayOutputStream());
              }
              @Test void name() throws Exception { new File("notes.txt").getCanonicalPath(); }
              @Test void settingsOfJdk() throws Exception {
                new java.security.SecureRandom().nextInt();
                java.util.logging.Logger.getGlobal().info("text");
                javax.xml.parsers.DocumentBuilderFactory.newInstance().newDocumentBuilder();
                java.net.InetAddress.getLoopbackAddress();
              }
              @Test void periodicTask() {
                Executors.newSingleThreadScheduledExecutor().scheduleAtFixedRate(() -> {}, 1, 1, TimeUnit.HOURS);
              }
            }
            """,
            TestPlatform.of(classPath));

    assertThat(failed(suite)).as(failures(suite)).isEmpty();
  }

  @Test
  void aTestFailsForAnAttemptThatHasNoResultHere() throws Exception {
    unit("public class Unit {}");

    Suite suite =
        tried(
            """
            import java.io.File;
            import org.junit.jupiter.api.*;
            class UnitTest {
              @Test void deletes() { new File("notes.txt").delete(); }
              @Test void sharedTemporaryFile() { new File(System.getProperty("java.io.tmpdir"), "app.lock").delete(); }
              @Test void litters() throws Exception { File.createTempFile("cache", null); }
              @Test void changesMode() { new File("notes.txt").setLastModified(1); }
              @Test void passes() {}
            }
            """,
            TestPlatform.of(classPath));

    assertThat(failed(suite))
        .containsExactly("deletes", "sharedTemporaryFile", "litters", "changesMode");
  }

  @Test
  void theFinalTrialNamesTheHookOfAStoredSuite() throws Exception {
    unit(
        """
        public class Unit {
          static void open() { Runtime.getRuntime().addShutdownHook(new Thread(new java.io.File("spool")::delete)); }
        }
        """);
    Map<String, String> sources =
        Map.of(
            "UnitTest.java",
            "class UnitTest { @org.junit.jupiter.api.Test void opens() { Unit.open(); } }");

    ModuleTrial trial =
        new ModuleTrial(
            new JunitTrial(unit, goals, launcher(TestPlatform.of(classPath))),
            List.of(new ModuleTrial.Member(unit, sources)),
            Budget.ofMillis(Long.MAX_VALUE));

    assertThat(trial.effects().get("Unit")).singleElement().asString().endsWith("writes a file");
  }
}
