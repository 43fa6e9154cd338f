package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.farkas.app.project.buildsystem.BuildBlock;
import org.farkas.app.project.buildsystem.TestProgram;
import org.farkas.app.project.buildsystem.TrialBuild;
import org.farkas.app.project.existing.HeaderHosts;
import org.farkas.app.project.sources.BuildTarget;
import org.farkas.base.DebugLog;
import org.farkas.base.ProjectFiles;
import org.farkas.base.Shell;
import org.farkas.frontend.clang.driver.FlagPaths;
import org.farkas.library.text.RowFramework;
import org.jspecify.annotations.NullMarked;

/** Finds the lines with which the project's own build runs a new installed file. */
@NullMarked
record RowRegistration(OpenLibrary library, InstallPlace place, ProjectTexts texts) {
  private static final int MAX_ROUNDS = 4;
  private static final Pattern STANDARD =
      Pattern.compile("--?std=(?:c|gnu)(?:\\+\\+)?(\\w+)|-ansi");

  private static final Map<String, String> CPP_YEARS =
      Map.of(
          "98", "11", "03", "11", "89", "11", "0x", "11", "1y", "14", "1z", "17", "2a", "20", "2b",
          "23", "2c", "26");

  /**
   * The files to write, with one byte in each char.
   *
   * @param lines those that go into the build
   * @param buildFile the file that gets them; empty if the user must add them
   */
  record Result(SequencedMap<Path, String> files, String lines, Optional<Path> buildFile) {}

  /** Gives the texts of the file and of its header for a framework. */
  interface Texts {
    SequencedMap<Path, String> of(RowFramework framework) throws IOException;
  }

  private LibraryContext context() {
    return library.context;
  }

  /** The helpers need C99 or C++11. The headers of a C++ library may need its own standard. */
  private String standard() {
    String given =
        library.own.getFirst().flags().original().stream()
            .map(STANDARD::matcher)
            .filter(Matcher::matches)
            .map(it -> Objects.requireNonNullElse(it.group(1), "89"))
            .reduce("", (_, last) -> last);
    return switch (place.language()) {
      case C -> given.matches("89|90") ? "99" : "";
      case CPP -> CPP_YEARS.getOrDefault(given, given);
    };
  }

  private List<Path> includeFolders() {
    Path out = ProjectFiles.real(context().layout().resolve(""));
    return place.includeFolders().stream()
        .filter(it -> it.startsWith(place.root()) && !it.startsWith(out))
        .map(place.root()::relativize)
        .toList();
  }

  Result register(RowDraft draft, Texts files) throws IOException {
    TrialBuild.Setup setup = context().sources().build();
    if (!setup.takesBlocks()) {
      return new Result(files.of(RowFramework.NONE), command(), Optional.empty());
    }

    // A header that is there already has its framework.
    boolean hasHeader = Files.exists(place.root().resolve(place.header()));
    RowFramework framework =
        RowFramework.of(
            hasHeader
                ? List.of(
                    ProjectFiles.text(
                        place.root().resolve(place.header()), StandardCharsets.ISO_8859_1))
                : texts.tests(),
            place.language());
    BuildTarget target = context().sources().targets().apply(library.own.getFirst().source());
    boolean isOfProgram =
        Set.of(BuildTarget.Kind.PROGRAM, BuildTarget.Kind.EXAMPLE, BuildTarget.Kind.TEST)
            .contains(target.kind());
    TestProgram test =
        new TestProgram(
            place.program(),
            place.file(),
            isOfProgram ? "" : target.name(),
            isOfProgram ? sources() : List.of(),
            standard(),
            includeFolders(),
            Optional.of(framework.libraries()).filter(_ -> !framework.equals(RowFramework.NONE)));
    List<BuildBlock> blocks = setup.blocksFor(test);
    if (blocks.stream()
        .map(BuildBlock::file)
        .distinct()
        .anyMatch(
            it ->
                test.isNamedIn(
                    ProjectFiles.text(place.root().resolve(it), StandardCharsets.ISO_8859_1)))) {
      return new Result(files.of(hasHeader ? framework : RowFramework.NONE), "", Optional.empty());
    }

    String error = "Farkas finds no library in its build files";
    try (TrialBuild build =
        new TrialBuild(setup, context().layout().out(), context().user(), context().whole())) {
      for (BuildBlock block : blocks) {
        for (int round = 1; round <= MAX_ROUNDS; round++) {
          SequencedMap<Path, String> all =
              files.of(block.hasFramework() ? framework : RowFramework.NONE);
          TrialBuild.Outcome outcome = build.run(test, block, all);
          DebugLog.log(
              "the project's build of %s with%n%s%s",
              test.name(),
              block.tried(),
              outcome.passed() ? "passes" : outcome.error() + "\n" + outcome.output());
          boolean isQuieter = draft.silence(place.name(), outcome.output());
          if (outcome.passed() && (!isQuieter || round == MAX_ROUNDS)) {
            return new Result(all, block.text(), Optional.of(block.file()));
          }
          error = outcome.passed() ? error : outcome.error();
          if (!isQuieter
              && !draft.dropBlamed(
                  draft.file().with(all.getOrDefault(place.file(), "")), outcome.output())) {
            break;
          }
        }
      }
    }
    throw RowInstaller.failure("the project's build fails with them: " + error);
  }

  private List<Path> sources() {
    return library.files.stream()
        .filter(it -> !it.hasMain())
        .flatMap(it -> it.sources().stream())
        .map(it -> it.file())
        .filter(it -> !HeaderHosts.isHost(it))
        .toList();
  }

  /** A rule for Make, which builds the test from the library's sources. */
  private String command() {
    List<String> words = new ArrayList<>();
    FlagPaths.rebased(
            FlagPaths.within(library.own.getFirst().flags().forSuites(), place.root()),
            place.root(),
            place.root())
        .stream()
        .filter(it -> it.matches("-[ID].+"))
        .forEach(words::add);
    if (!standard().isEmpty()) {
      words.add("-std=gnu" + place.language().label().substring(1) + standard());
    }
    words.add(place.file().toString());
    sources().forEach(it -> words.add(it.toString()));
    words.addAll(library.program().libraries());
    words.addAll(List.of("-lm", "-o", place.program()));
    return "check-%s-rows:\n\t%s %s\n\t./%s\n"
        .formatted(
            place.stem(),
            switch (place.language()) {
              case C -> "$(CC)";
              case CPP -> "$(CXX)";
            },
            words.stream().map(Shell::word).collect(Collectors.joining(" ")).replace("$", "$$"),
            place.program());
  }
}
