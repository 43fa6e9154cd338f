package org.farkas.app.project.kept;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.app.ScratchFolder;
import org.farkas.app.committed.text.SuiteMerge;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.app.committed.text.SupportFile;
import org.farkas.app.delivery.TriedSuite;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.app.run.CommittedSuite;
import org.farkas.base.Budget;
import org.farkas.base.ProjectFiles;
import org.farkas.emit.board.DeviceMemory;
import org.farkas.emit.cpp.CppSuite;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.replay.trial.SuiteBuild;
import org.jspecify.annotations.NullMarked;

/**
 * A version of a module's suite that is not written yet.
 *
 * @param others its further files, such as copies of sources and the program that shows findings
 */
@NullMarked
public record Draft(SuiteText text, SuiteBuild build, List<OutputFile> others) {
  /** Empty if no test program was written. */
  static Optional<Draft> of(TriedSuite printed) {
    return printed
        .build()
        .map(
            build -> {
              Map<String, String> texts = new HashMap<>();
              List<OutputFile> others = new ArrayList<>();
              for (OutputFile file : printed.delivered().files()) {
                if (build.ownParts().stream().anyMatch(it -> it.source().equals(name(file)))) {
                  texts.put(name(file), new String(file.content(), StandardCharsets.ISO_8859_1));
                } else {
                  others.add(file);
                }
              }
              return new Draft(new SuiteText(texts), build, others);
            });
  }

  /** The path of a file in the tests folder. */
  public static String name(OutputFile file) {
    return file.path().substring(ProjectLayout.TESTS.length() + 1);
  }

  public static OutputFile file(String name, String text) {
    return new OutputFile(
        ProjectLayout.TESTS + "/" + name, text.getBytes(StandardCharsets.ISO_8859_1), true);
  }

  /** A freshly printed suite with the files and the names of stubs that a committed one has. */
  Draft like(Optional<Draft> committed) {
    return laidOutLike(committed, !build.parts().getFirst().cpp())
        .withText(it -> it.numberedLike(committed.map(Draft::text).orElse(it)));
  }

  private Draft withText(UnaryOperator<SuiteText> change) {
    return with(change.apply(text));
  }

  /**
   * A freshly printed suite with its supporting code where a committed one has it. A new suite has
   * long code in a header, except for Unity, whose users copy single files into Ceedling.
   */
  public Draft laidOutLike(Optional<Draft> committed, boolean keepsSource) {
    SupportFile support =
        new SupportFile(build.parts().getFirst().source(), build.supportFile(), keepsSource);
    boolean apart =
        committed
            .filter(it -> !it.text.texts().isEmpty())
            .map(it -> it.text.texts().containsKey(it.build.supportFile()))
            .orElseGet(() -> !build.needsUnity() && support.paysFor(text));
    return apart ? with(support.apart(text, CppSuite::withSharedStubs)) : this;
  }

  public Draft with(SuiteText other) {
    return new Draft(other, build, others);
  }

  /** This suite with what a request takes from a freshly printed one, and with that one's build. */
  public Draft merged(Draft fresh, SuiteMerge.Request request) {
    Map<String, String> texts = new HashMap<>();
    text.texts()
        .forEach(
            (name, each) -> texts.put(name.replace(build.program(), fresh.build.program()), each));
    SuiteText merged = SuiteMerge.of(new SuiteText(texts), fresh.text, request);
    return new Draft(
        merged,
        (merged.pieces().anyMatch(it -> it.tokens().texts().anyMatch("farkas_end_accesses"::equals))
                ? fresh.build.withAccessHooks()
                : fresh.build)
            .withLibrariesOf(build),
        fresh.others.stream()
            .map(
                it ->
                    it.path().endsWith("/" + DeviceMemory.SOURCE)
                        ? fresh.renumbered(it, merged)
                        : it)
            .toList());
  }

  /** Boards skip tests by their numbers. One that was not tried might reach a real register. */
  private OutputFile renumbered(OutputFile copy, SuiteText merged) {
    List<String> tried = text.listedTests();
    List<Integer> numbers =
        merged.listedTests().stream()
            .map(it -> merged.codeOf(it).equals(text.codeOf(it)) ? tried.indexOf(it) + 1 : 0)
            .toList();
    if (IntStream.range(0, numbers.size()).allMatch(i -> numbers.get(i) == i + 1)) {
      return copy;
    }
    String before = new String(copy.content(), StandardCharsets.ISO_8859_1);
    return new OutputFile(
        copy.path(),
        (before + DeviceMemory.renumbering(numbers, before.length()))
            .getBytes(StandardCharsets.ISO_8859_1),
        false);
  }

  /** Runs it in a folder beside the tests folder, where its relative paths mean the same. */
  public CommittedSuite.Outcome run(
      ProjectLayout layout, Budget whole, Predicate<String> listener) {
    return run(layout.resolve(ProjectLayout.TESTS), layout, whole, listener);
  }

  /** The same for a suite that lies in another folder. */
  CommittedSuite.Outcome run(
      Path home, ProjectLayout layout, Budget whole, Predicate<String> listener) {
    try (ScratchFolder scratch = ScratchFolder.createIn(home.resolveSibling(""))) {
      OutputFolder folder = new OutputFolder(scratch.path(), "", true);
      Stream.concat(
              others.stream(),
              text.texts().entrySet().stream().map(it -> file(it.getKey(), it.getValue())))
          .forEach(it -> folder.store(new OutputFile(name(it), it.content(), false)));
      for (Path each : ProjectFiles.entries(home)) {
        Path link = scratch.path().resolve(each.getFileName());
        if (!Files.exists(link)) {
          Files.createSymbolicLink(link, each);
        }
      }
      return new CommittedSuite(scratch.path(), build).run(whole, listener);
    } catch (IOException e) {
      throw layout.out().notWritable(e);
    }
  }
}
