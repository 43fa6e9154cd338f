package org.farkas.cli.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.farkas.cli.fixtures.Programs.CHECKOUT;
import static org.farkas.cli.fixtures.Programs.run;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.farkas.cli.manual.ManualPage;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds the release archive, installs it by the tutorial's steps, and makes it read-only. The user
 * is not root, has a space in the home folder's name, and has neither Java nor Maven on the path.
 */
@InTier(Tier.ALL)
class ReleaseArchiveTest {
  @TempDir static Path folder;
  private static Path installation;
  private static Path home;
  private static Path bin;
  private static Path work;

  @BeforeAll
  static void install() throws Exception {
    String archive = run(folder, CHECKOUT + "/scripts/package", "dist").lines().toList().getLast();
    assertThat(archive).matches(".*/dist/farkas-\\d[^/]*-linux-x64\\.tar\\.gz");
    run(folder.resolve("dist"), "sha256sum", "--check", archive + ".sha256");

    home = Files.createDirectory(folder.resolve("my home"));
    work = Files.createDirectory(folder.resolve("work"));
    bin = Files.createDirectory(folder.resolve("bin"));
    for (Path program : list(Path.of("/usr/bin"))) {
      String name = program.getFileName().toString();
      if (!name.matches("j.*|mvn.*|farkas")) {
        Files.createSymbolicLink(bin.resolve(name), program);
      }
    }
    run(work, "mv", archive, ".");
    run(folder, "chmod", "a+rx", ".", "bin");
    run(folder, "chmod", "-R", "a+rwX", "my home", "work");
    asUser(ManualPage.read("docs/tutorial.md").script("tar -xzf"));
    installation = list(home.resolve(".local/opt")).getFirst();
    run(installation, "chmod", "-R", "a-w", ".");
  }

  /** JUnit would log a warning for each link that leaves the temporary folder. */
  @AfterAll
  static void prepareDeletion() throws Exception {
    run(folder, "rm", "-rf", "bin");
    run(folder, "chmod", "-R", "u+w", ".");
  }

  @Test
  void theUserIsNotRootHasNoJavaAndCannotWriteToTheInstallation() throws Exception {
    assertThat(asUser("id -u").strip()).isNotEqualTo("0");
    assertThat(asUser("command -v java javac mvn || true")).isEmpty();
    assertThat(asUser("find ~/.local/opt/* -writable")).isEmpty();
  }

  @Test
  void aCProjectGetsSuitesThatPassAndCertificatesThatAreConfirmed() throws Exception {
    MainJobs.testCProject(ReleaseArchiveTest::asUser);
  }

  /** Maven needs the local repository and the settings of the user who runs this test. */
  @Test
  void aMavenProjectGetsInstalledSuitesThatItsBuildRuns() throws Exception {
    Path own = Files.createDirectory(folder.resolve("maven"));
    run(own, "cp", "-r", work + "/examples", ".");
    MainJobs.testMavenProject(MainJobs.shell(own, home));
  }

  @Test
  void theReadmeHasStepsThatWorkInTheUnpackedFolder() throws Exception {
    String text = Files.readString(installation.resolve("README.md"));
    assertThat(text).doesNotContain("./farkas", "./test").contains("$ farkas generate");
    String steps = new ManualPage("README.md", text).script("PATH");
    assertThat(asUser("PATH='%s'; cd '%s'%n%s".formatted(bin, installation, steps)))
        .contains("Farkas works here");
  }

  @Test
  void theManualHasNoDeadLinks() throws IOException {
    assertThat(ManualPage.all(installation))
        .filteredOn(page -> !page.name().matches("(runtime|share|spark)/.*"))
        .isNotEmpty()
        .flatMap(page -> page.deadLinks(installation))
        .isEmpty();
  }

  @Test
  void aCompiledJavaClassGetsASuiteThatCoversEveryBranch() throws Exception {
    String source = installation + "/examples/bank/src/main/java/com/acme/Account.java";
    String classes = folder + "/classes";
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "--release", "11", "-d", classes, source))
        .isZero();
    run(folder, "chmod", "-R", "a+rX", classes);

    asUser("farkas generate --class com.acme.Account --class-path ../classes --deterministic");

    Path out = work.resolve("farkas-out/com.acme.Account");
    assertThat(out.resolve("tests/com/acme/AccountTest.java")).content().contains("@Test");
    assertThat(
            new ObjectMapper()
                .readTree(out.resolve("result.json").toFile())
                .findValuesAsText("verdict"))
        .hasSizeGreaterThanOrEqualTo(16)
        .containsOnly("covered");
    asUser("farkas replay farkas-out");
  }

  @Test
  void theSparkArchiveRunsACampaign() throws Exception {
    String spark =
        run(folder, CHECKOUT + "/scripts/package", "--spark", "dist").lines().toList().getLast();
    run(installation, "chmod", "u+w", ".");
    run(installation.getParent(), "tar", "-xzf", spark);
    run(installation, "chmod", "-R", "a-w", ".");

    assertThat(
            asUser(
                "farkas generate examples/pump --spark 'local[1]' --deterministic"
                    + " --budget 5s --out s"))
        .contains("pump.c");
    assertThat(asUser("make -C s/tests test")).contains("all suites pass");
  }

  @Test
  void javaAcceptsTheStartCacheInTheNewLocation() throws Exception {
    assertThat(asUser("FARKAS_JAVA_OPTS=-XX:AOTMode=on farkas --version"))
        .matches("farkas \\d\\S*( \\(commit \\S+\\))?\n");
  }

  @Test
  void theCompletionAndTheManPageDescribeTheCommands() {
    assertThat(installation.resolve("share/bash-completion/completions/farkas"))
        .content()
        .contains("--criterion");
    assertThat(installation.resolve("share/man/man1/farkas.1"))
        .content()
        .contains(".SH FARKAS GENERATE");
  }

  @Test
  void everyJarIsInTheListOfLicences() throws IOException {
    Path licences = installation.resolve("share/licenses");
    List<String> listed =
        Files.readAllLines(licences.resolve("THIRD-PARTY.txt")).stream()
            .filter(line -> line.contains(" - "))
            .map(line -> line.replaceFirst(".*\\([^ :]+:([^ :]+):([^ :]+) - .*", "$1-$2"))
            .toList();
    assertThat(list(installation.resolve("lib/lib")))
        .filteredOn(jar -> !jar.getFileName().toString().startsWith("farkas-"))
        .isNotEmpty()
        .allSatisfy(jar -> assertThat(listed).anyMatch(jar.getFileName().toString()::startsWith));
    assertThat(list(licences.resolve("jars")))
        .anySatisfy(jar -> assertThat(jar.resolve("META-INF/NOTICE")).isNotEmptyFile());
    assertThat(installation.resolve("runtime/legal/java.base/LICENSE")).isNotEmptyFile();
  }

  private static String asUser(String script) throws Exception {
    List<String> command = new ArrayList<>();
    if (run(folder, "id", "-u").strip().equals("0")) {
      command.addAll(List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"));
    }
    String path = "PATH=" + home + "/.local/bin:" + bin;
    command.addAll(List.of("env", "-i", "HOME=" + home, path, "bash", "-ec", script));
    return run(work, command.toArray(String[]::new));
  }

  private static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.toList();
    }
  }
}
