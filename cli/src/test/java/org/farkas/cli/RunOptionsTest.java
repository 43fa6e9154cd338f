package org.farkas.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.app.GenerateOptions;
import org.farkas.app.config.ConfigurationFile;
import org.farkas.app.config.RunConfiguration;
import org.farkas.app.jvm.JavaSettings;
import org.farkas.app.project.CProject;
import org.farkas.app.project.buildsystem.BuildRequest;
import org.farkas.app.project.callees.Callees;
import org.farkas.app.project.module.ModuleOptions;
import org.farkas.cli.options.OptionSpecs;
import org.farkas.job.Version;
import org.farkas.job.options.Settings;
import org.farkas.report.ProjectReport;
import org.farkas.testcase.ShapeOptions;
import org.farkas.upgrade.RemovedOptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** From the command line and farkas.yaml to the options of a run, without running it. */
class RunOptionsTest {
  @TempDir Path folder;
  private Path root;
  private Path source;

  @BeforeEach
  void makeARepository() throws IOException {
    root = Files.createDirectories(folder.toRealPath().resolve("repository/.git")).getParent();
    source = file("src/deep/a.c", "");
  }

  private Path file(String name, String text) throws IOException {
    Files.createDirectories(root.resolve(name).getParent());
    return Files.writeString(root.resolve(name), text);
  }

  private static CodeUnderTest code(Path path, String... options) {
    GenerateCommand command = new GenerateCommand(null);
    new CommandLine(command)
        .parseArgs(
            Stream.concat(Stream.of(path.toString()), Stream.of(options)).toArray(String[]::new));
    return CodeUnderTest.of(command.file, OptionSpecs.given(command.options));
  }

  private static CRunOptions c(Path path, String... options) {
    return new CRunOptions(code(path, options).configuration(), path, List.of(), _ -> {});
  }

  @ParameterizedTest
  @CsvSource({
    "src/deep/a.c, src/deep src ., src/deep",
    "src/deep/a.c, src ., src",
    "src/deep/a.c, ., .",
    "src/deep/a.c, .., ",
    "src/deep/A.java, src/deep src ., src/deep",
    "src/deep/A.java, src ., src",
    "src/deep/A.java, .., ",
    "src/deep/compile_commands.json, src ., src",
    "src, src ., src",
    "src, ., "
  })
  void theNearestFileInTheRepositoryIsUsed(String path, String folders, String used)
      throws IOException {
    for (String each : folders.split(" ", -1)) {
      file(each + "/farkas.yaml", "");
    }
    assertThat(code(root.resolve(path)).configuration().file().map(ConfigurationFile::folder))
        .isEqualTo(Optional.ofNullable(used).map(each -> root.resolve(each).normalize()));
  }

  @Test
  void theRootOfAProjectComesAfterTheFolderOfTheSourceAndBeforeThoseBetween() throws IOException {
    Path atRoot = file("farkas.yaml", "");
    file("src/farkas.yaml", "");
    assertThat(
            RunConfiguration.find(Settings.NONE, source, Optional.of(root))
                .map(RemovedOptions::readConfiguration)
                .map(ConfigurationFile::file))
        .contains(atRoot);
    Path beside = file("src/deep/farkas.yaml", "");
    assertThat(
            RunConfiguration.find(Settings.NONE, source, Optional.of(root))
                .map(RemovedOptions::readConfiguration)
                .map(ConfigurationFile::file))
        .contains(beside);
  }

  @Test
  void aFileAboveTheSourceGivesOptionsButChoosesNoCode() throws IOException {
    Path yaml =
        file("farkas.yaml", "include: [src]\nfiles: {src/deep/a.c: {functions: {f: {seed: 7}}}}");
    assertThat(c(source).choosesFunctions()).isFalse();
    assertThat(c(source).selection())
        .isEqualTo(
            new CProject.Selection(
                source,
                List.of(),
                List.of(),
                List.of(),
                new BuildRequest("", "", List.of(), false),
                Callees.VALUES,
                List.of()));
    assertThat(c(source).module(source).sections().options().get("f").work().seed()).isEqualTo(7);

    assertThat(c(root).selection())
        .isEqualTo(
            new CProject.Selection(
                root,
                List.of("src"),
                List.of(),
                List.of(),
                new BuildRequest("", "", List.of(), false),
                Callees.VALUES,
                List.of()));
    assertThat(c(source, "--config=" + yaml).module(source).general().functions())
        .containsExactly("f");
  }

  @Test
  void layersReplaceValuesAndInputsAndJoinLists() throws IOException {
    file(
        "farkas.yaml",
        """
        seed: bad
        count-paths: true
        range: {p->x: 0..1, y: 0..2}
        not-null: [p]
        require: {mcdc: 100}
        files:
          src/deep/a.c:
            range: {'p[*].x': 0..3}
            functions: {f: {count-paths: off, not-null: q, range: {y: 0..4}}}
        """);
    CRunOptions options = c(root, "--seed=5", "--range=y=0..9", "--require=branch=50");
    GenerateOptions f = options.module(source).sections().options().get("f");

    assertThat(f.work().seed()).isEqualTo(5);
    assertThat(f.countPaths()).isFalse();
    assertThat(options.module(source).general().countPaths()).isTrue();
    assertThat(f.shapes().notNull()).containsExactlyInAnyOrder("p", "q");
    assertThat(f.shapes().ranges())
        .isEqualTo(
            Map.of(
                "p[*].x", new ShapeOptions.Range("0", "3"), "y", new ShapeOptions.Range("0", "9")));
    assertThat(options.configuration().projectOptions("", Optional.empty()).requirements())
        .extracting(ProjectReport.Requirement::criterion)
        .containsExactly("branch");
    assertThat(f.criterion().name()).isEqualTo("mcdc,branch");
  }

  @Test
  void aFingerprintHasTheVersionAndTheOptionsThatChangeResults() throws IOException {
    file(
        "farkas.yaml",
        """
        seed: 3
        wrap: no
        framework: unity
        total-budget: 1m
        files:
          src/deep/a.c:
            with: [src/b.c]
            functions: {f: {budget: 2s, range: {x: 0..1}}, g: {}}
        """);
    ModuleOptions module =
        c(
                root,
                "--seed=4",
                "--deterministic",
                "--not-null=p",
                "--not-null=q",
                "--jobs=1",
                "--force",
                "--callees=real")
            .module(source);

    List<String> general =
        List.of(
            "--callees=[real]",
            "--deterministic=[true]",
            "--not-null=[p, q]",
            "--seed=3",
            "--seed=[4]",
            "--with=b.c",
            "--wrap=false",
            Version.text(),
            "mcdc");
    assertThat(module.settings().get("")).isSorted().containsExactlyInAnyOrderElementsOf(general);
    assertThat(module.settings().get("f"))
        .isSorted()
        .containsAll(general)
        .filteredOn(each -> !general.contains(each))
        .containsExactly("--budget=2s", "--range=x=0..1");
    assertThat(module.fixedBudgets()).isEqualTo(Map.of("", false, "f", true, "g", false));
  }

  @Test
  void optionsOfAnotherLanguageAreIgnoredInTheFileAndRefusedOnTheCommandLine() throws IOException {
    Path java = file("A.java", "");
    file("farkas.yaml", "seed: 3\nalgorithm: ea\nstrategy: evolve\njobs: 1\n");
    assertThat(JavaSettings.options(code(java).configuration().settings()).work().seed())
        .isEqualTo(3);
    assertThatThrownBy(() -> code(java, "--calls=2"))
        .hasMessageContaining("--calls is for C, not for Java");

    file("farkas.yaml", "allow-effects: true\n");
    assertThat(code(source).configuration().settings().entries()).isEmpty();
    assertThatThrownBy(() -> code(source, "--allow-effects"))
        .hasMessageContaining("--allow-effects is for Java");
  }

  @Test
  void aResponseFileAndItsPathsAreRelativeToTheConfiguration() throws IOException {
    file("build.rsp", "-Iinclude -lm");
    file("farkas.yaml", "flags: ['@build.rsp']");
    assertThat(c(source).flags(source))
        .containsExactly("-I" + Path.of("").toAbsolutePath().relativize(root.resolve("include")));
  }
}
