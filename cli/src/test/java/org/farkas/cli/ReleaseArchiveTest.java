package org.farkas.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.farkas.cli.Programs.CHECKOUT;
import static org.farkas.cli.Programs.run;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds the release archive, unpacks it read-only, and runs it through a symbolic link as a user
 * who is not root and has neither Java nor Maven on the path.
 */
@InTier(Tier.ALL)
class ReleaseArchiveTest {
  @TempDir static Path folder;
  private static Path installation;
  private static Path home;
  private static Path bin;

  @BeforeAll
  static void install() throws Exception {
    String archive = run(folder, CHECKOUT + "/scripts/package", "dist").lines().toList().getLast();
    assertThat(archive).matches(".*/dist/farkas-\\d[^/]*-linux-x64\\.tar\\.gz");
    run(folder.resolve("dist"), "sha256sum", "--check", archive + ".sha256");
    installation = Files.createDirectory(folder.resolve("my tools"));
    run(installation, "tar", "--strip-components=1", "-xzf", archive);

    String spark =
        run(folder, CHECKOUT + "/scripts/package", "--spark", "dist").lines().toList().getLast();
    run(installation, "tar", "--strip-components=1", "-xzf", spark);
    home = Files.createDirectory(folder.resolve("home"));
    bin = Files.createDirectory(folder.resolve("bin"));
    Files.createSymbolicLink(bin.resolve("farkas"), Path.of("../my tools/bin/farkas"));
    for (Path program : list(Path.of("/usr/bin"))) {
      String name = program.getFileName().toString();
      if (!name.matches("j.*|mvn.*|farkas")) {
        Files.createSymbolicLink(bin.resolve(name), program);
      }
    }
    run(folder, "chmod", "a+rx", ".", "bin", "my tools");
    run(folder, "chmod", "a+rwx", "home");
    run(folder, "chmod", "-R", "a-w", "my tools");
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
    assertThat(asUser("find '../my tools' -writable")).isEmpty();
  }

  @Test
  void theCExampleGetsSuitesThatPassAndCertificatesThatAreConfirmed() throws Exception {
    asUser("farkas generate '../my tools/examples/greenhouse' --deterministic --out c");
    assertThat(asUser("make -C c/tests test")).contains("ok 1").doesNotContain("not ok");
    assertThat(asUser("farkas certify c")).contains("confirmed");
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

    Path out = home.resolve("farkas-out/com.acme.Account");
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
    assertThat(
            asUser(
                "farkas generate '../my tools/examples/pump' --spark 'local[1]' --deterministic"
                    + " --budget 5s --out s"))
        .contains("pump.c");
    assertThat(asUser("make -C s/tests test")).contains("all suites pass");
  }

  @Test
  void javaAcceptsTheStartCacheInTheNewLocation() throws Exception {
    assertThat(asUser("FARKAS_JAVA_OPTS=-XX:AOTMode=on farkas --version"))
        .matches("farkas \\d\\S*\n");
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
    command.addAll(List.of("env", "-i", "HOME=" + home, "PATH=" + bin, "bash", "-c", script));
    return run(home, command.toArray(String[]::new));
  }

  private static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.toList();
    }
  }
}
