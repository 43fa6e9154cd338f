package org.farkas.upgrade.c;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.farkas.app.committed.SuiteRecord;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.app.delivery.InputsFile;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.app.run.ExtraSuite;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.base.text.Include;
import org.farkas.emit.request.OtherFile;
import org.farkas.frontend.clang.driver.BuildFlags;
import org.farkas.job.output.OutputFile;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.source.language.Language;
import org.farkas.upgrade.OldFolder;
import org.jspecify.annotations.NullMarked;

/**
 * Makes the suite of a {@link FunctionFolder} an {@link ExtraSuite}. Its new folder is as deep as
 * the old one, so its files keep their text.
 */
@NullMarked
record FunctionSuite(FunctionFolder old) {
  private static final String TESTS = ProjectLayout.TESTS + "/";

  /** By the header of a framework, its name for {@code pkg-config}. */
  private static final Map<String, String> PACKAGES =
      Map.of(
          "cmocka.h", "cmocka",
          "check.h", "check",
          "CppUTest/TestHarness.h", "cpputest",
          "gtest/gtest.h", "gtest");

  /** Empty if the folder has no test program, as after a run for Test-Comp. */
  Optional<SuiteBuild> build() {
    JsonNode stored = RecordJson.tree(old.path().resolve("build.json"));
    if (stored instanceof ObjectNode members) {
      members.putIfAbsent("compiler", members.textNode(""));
    }
    return RecordJson.read(stored, SuiteBuild.class)
        .or(this::inferredBuild)
        .filter(it -> !it.ownParts().isEmpty());
  }

  /** Releases before c591462f stored no build. These are the commands that they recommended. */
  private Optional<SuiteBuild> inferredBuild() {
    String program = "test_" + old.function();
    List<String> files =
        Stream.of(program + "_cases.c", program + ".c", "run_" + program + ".c", program + ".cpp")
            .filter(it -> Files.isRegularFile(old.tests().resolve(it)))
            .toList();
    if (files.isEmpty()) {
      return Optional.empty();
    }
    List<String> headers =
        files.stream().flatMap(it -> Include.namesIn(text(it)).stream()).toList();
    String pkgConfig =
        headers.stream().flatMap(it -> Stream.ofNullable(PACKAGES.get(it))).findFirst().orElse("");
    List<String> given = old.flagsIn(old.tests());
    List<String> libraries =
        new ArrayList<>(given.stream().filter(it -> it.matches("-[lL].+")).toList());
    List<String> flags = new ArrayList<>(given);
    flags.removeAll(libraries);
    flags.addAll(List.of("-O0", "-ffp-contract=off"));
    if (Boolean.parseBoolean(old.setting(InputsFile.WRAP))) {
      flags.add("-fwrapv");
    }
    if (Language.of(old.source()) == Language.CPP) {
      return Optional.of(cppBuild(files.getLast(), flags, libraries, !pkgConfig.isEmpty()));
    }
    libraries.add("-lm");
    boolean unity = headers.contains("unity.h");
    return Optional.of(
        new SuiteBuild(
            program,
            /* needsClang= */ false,
            flags,
            Stream.concat(
                    files.stream().map(it -> new SuiteBuild.Part(it, List.of())), others(List.of()))
                .toList(),
            libraries,
            pkgConfig,
            unity,
            unity ? SuiteBuild.unityFolder(flags, old.tests()) : "",
            List.of(),
            ""));
  }

  private SuiteBuild cppBuild(
      String file, List<String> flags, List<String> libraries, boolean googleTest) {
    List<String> all = Stream.concat(Stream.of("-std=gnu++17"), flags.stream()).toList();
    Stream<String> ofFramework =
        googleTest ? Stream.of("-lgtest_main", "-lgtest", "-pthread") : Stream.empty();
    return SuiteBuild.ofCpp(
        file,
        all,
        others(all).toList(),
        Stream.concat(ofFramework, libraries.stream()).toList(),
        /* needsClang= */ false);
  }

  private Stream<SuiteBuild.Part> others(List<String> flags) {
    return old.others().stream()
        .map(
            file ->
                new SuiteBuild.Part(
                    old.tests().relativize(file).toString(),
                    Stream.concat(
                            flags.stream()
                                .filter(
                                    it ->
                                        Language.of(file) == Language.CPP
                                            || !it.startsWith("-std=")),
                            Stream.of(OtherFile.RENAMES_MAIN))
                        .toList()));
  }

  private String text(String file) {
    return ProjectFiles.text(old.tests().resolve(file), StandardCharsets.ISO_8859_1);
  }

  /** Copies its files, with those of the user that they include, and writes its record. */
  void copyTo(OldFolder folder) {
    Path out = ProjectFiles.real(folder.out());
    List<String> own =
        old.ownFiles().stream()
            .filter(it -> it.startsWith(TESTS))
            .map(it -> it.substring(TESTS.length()))
            .toList();
    Set<String> all = new TreeSet<>();
    own.forEach(it -> addWithIncludes(it, all));
    String name = freeName(out, all);
    for (String file : all) {
      folder
          .files()
          .store(
              new OutputFile(
                  TESTS + name + "/" + file,
                  text(file).getBytes(StandardCharsets.ISO_8859_1),
                  false));
    }
    build()
        .flatMap(it -> extraSuite(out, name, it, own))
        .ifPresent(it -> folder.files().store(it.recordFile()));
  }

  private void addWithIncludes(String file, Set<String> all) {
    if (all.add(file) && !file.endsWith(".json")) {
      Include.in(text(file)).stream()
          .filter(it -> it.isQuoted() && it.isPortable())
          .map(it -> old.tests().resolve(file).resolveSibling(it.name()).normalize())
          .filter(it -> it.startsWith(old.tests()) && Files.isRegularFile(it))
          .forEach(it -> addWithIncludes(old.tests().relativize(it).toString(), all));
    }
  }

  /** A folder with the same files is that of an interrupted conversion. */
  private String freeName(Path out, Set<String> files) {
    String wanted = "kept_" + old.function();
    return Stream.iterate(1, number -> number + 1)
        .map(number -> number == 1 ? wanted : wanted + "_" + number)
        .filter(name -> files.stream().allMatch(it -> isFreeFor(it, out.resolve(TESTS + name))))
        .findFirst()
        .orElseThrow();
  }

  private boolean isFreeFor(String file, Path folder) {
    return !Files.exists(folder.resolve(file))
        || ProjectFiles.text(folder.resolve(file), StandardCharsets.ISO_8859_1).equals(text(file));
  }

  /** The manifest tells only that a file was edited, so then all its tests count as edited. */
  private Optional<ExtraSuite> extraSuite(
      Path out, String name, SuiteBuild build, List<String> files) {
    ExtraSuite.Header header =
        new ExtraSuite.Header(
            out.relativize(old.source()).toString(),
            old.function(),
            build,
            ExtraSuite.macros(BuildFlags.normalize(old.flagsIn(out), out)),
            files);
    ExtraSuite edited = new ExtraSuite(out, name, SuiteRecord.empty(), header);
    SuiteText text = edited.text();
    if (text.texts().isEmpty()) {
      return Optional.empty();
    } else if (!text.texts().keySet().stream().allMatch(it -> old.isUnedited(TESTS + it))) {
      return Optional.of(edited);
    }
    return Optional.of(new ExtraSuite(out, name, SuiteRecord.ofGenerated(text), header))
        .filter(_ -> !text.tests().isEmpty());
  }
}
