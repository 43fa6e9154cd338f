package org.farkas.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;
import org.farkas.job.ExitStatus;
import org.farkas.jvm.run.JUnit;
import org.farkas.jvm.run.ToolJars;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The goals of the Maven plugin, on a request as Maven would send it. */
@InTier(Tier.ALL)
class PluginMainTest {
  private static final String SIGN =
      "package t; public class Sign { public static int of(int a) { return a < 0 ? -1 : 1; } }";

  @TempDir Path root;

  private final Properties request = new Properties();
  private final ByteArrayOutputStream log = new ByteArrayOutputStream();

  @BeforeEach
  void describeOneModule() throws IOException {
    file("farkas.yaml", "deterministic: true\nbudget: 1s\n");
    compile(SIGN);
    // Stands in for Maven, which reports the suite as passed.
    Path maven =
        file(
            "maven.sh",
            """
            sleep 0.1; mkdir -p app/surefire-reports
            echo '<testsuite><testcase name="a"/></testsuite>' > app/surefire-reports/TEST-t.SignFarkasTest.xml
            """);
    request.setProperty("maven.0", "sh");
    request.setProperty("maven.1", maven.toString());
    request.setProperty("modules.0.name.0", "app");
    request.setProperty("modules.0.classes.0", root + "/app/classes");
    request.setProperty("modules.0.sources.0", root + "/app/src/main/java");
    request.setProperty("modules.0.tests.0", root + "/app/src/test/java");
    request.setProperty("modules.0.class-path.0", root + "/app/classes");
    List<Path> junit = ToolJars.junit();
    for (int i = 0; i < junit.size(); i++) {
      request.setProperty("modules.0.class-path." + (i + 1), junit.get(i).toString());
    }
  }

  private Path file(String name, String text) throws IOException {
    Files.createDirectories(root.resolve(name).getParent());
    return Files.writeString(root.resolve(name), text);
  }

  private void compile(String text) throws IOException {
    String source = file("app/src/main/java/t/Sign.java", text).toString();
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-g", "-d", root + "/app/classes", source))
        .isZero();
  }

  private ExitStatus run(String out, boolean install) {
    log.reset();
    request.setProperty("--out.0", root.resolve(out).toString());
    request.setProperty("--install.0", Boolean.toString(install));
    return PluginMain.run(
        new PluginRequest(request), root, new BuildLog(new PrintStream(log, true, UTF_8)));
  }

  private String said() {
    return log.toString(UTF_8);
  }

  @Test
  void checkComparesWithTheInstalledSuiteInAFreshClone() throws IOException {
    assertThat(run("first", true)).as(said()).isEqualTo(ExitStatus.DECIDED);
    Path installed = root.resolve("app/src/test/java/t/SignFarkasTest.java");
    String before = Files.readString(installed);
    compile(SIGN.replace("? -1", "? -2"));

    assertThat(run("second", false)).as(said()).isEqualTo(ExitStatus.OPEN);

    assertThat(said()).contains("Changed behaviour", "but was: <-2>");
    assertThat(installed).hasContent(before);
  }

  @Test
  void aFailingExistingTestFailsTheGoal() throws IOException {
    file("Check.java", "class Check { public static void main(String[] a) { t.Sign.of(1); } }");
    String java = System.getProperty("java.home") + "/bin/java -cp app/classes ";
    request.setProperty("--existing.0", "true");
    request.setProperty("--run.0", java + "Check.java");
    request.setProperty("--require-existing.0", "branch=50");
    assertThat(run("out", false)).as(said()).isEqualTo(ExitStatus.DECIDED);
    assertThat(said()).contains("Existing tests 50.0 %, generated tests 50.0 %");

    file(
        "Check.java",
        "class Check { public static void main(String[] a) { new"
            + " org.junit.runner.JUnitCore().run(T.class); } public static class T {"
            + " @org.junit.Test public void fails() { throw new Error(); } } }");
    String junit =
        ToolJars.of(JUnit.JUNIT4).stream().map(Path::toString).collect(Collectors.joining(":"));
    request.setProperty("--run.0", java.strip() + ":" + junit + " Check.java");
    request.remove("--require-existing.0");
    assertThat(run("out", false)).as(said()).isEqualTo(ExitStatus.OPEN);
    assertThat(said()).contains("0 existing tests passed, 1 failed");
  }

  @Test
  void aModuleOfAnInactiveProfileCountsUnlessModulesAreChosen() throws IOException {
    file(
        "pom.xml",
        """
        <project><packaging>pom</packaging><modules><module>app</module></modules>
          <profiles><profile><id>all</id><modules><module>extra</module></modules></profile></profiles>
        </project>
        """);
    file("extra/pom.xml", "<project><artifactId>extra</artifactId></project>");
    file("extra/src/main/java/t/Other.java", SIGN.replace("Sign", "Other"));
    request.setProperty("--require.0", "branch=100");

    assertThat(run("out", false)).as(said()).isEqualTo(ExitStatus.OPEN);
    assertThat(said()).contains("Maven builds module extra only in the profile all");

    request.setProperty("partial.0", "true");
    assertThat(run("out", false)).as(said()).isEqualTo(ExitStatus.DECIDED);
  }

  @Test
  void aSuiteThatMavenDoesNotRunIsTakenBackAndFailsTheGoal() throws IOException {
    file("maven.sh", "");

    assertThat(run("out", true)).as(said()).isEqualTo(ExitStatus.OPEN);
    assertThat(said()).contains("is not run by your build");
    assertThat(root.resolve("app/src/test/java/t/SignFarkasTest.java")).doesNotExist();
  }
}
