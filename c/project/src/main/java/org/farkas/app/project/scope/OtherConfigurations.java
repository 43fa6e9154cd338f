package org.farkas.app.project.scope;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.ScratchFolder;
import org.farkas.app.project.sources.BuildTarget;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.project.sources.ProjectSources;
import org.farkas.app.project.sources.SourceFile;
import org.farkas.base.Category;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ShortList;
import org.farkas.frontend.clang.ConfiguredText;
import org.farkas.frontend.clang.driver.FlagPaths;
import org.farkas.frontend.clang.driver.NotModelled;
import org.farkas.replay.build.NativeBuild;
import org.farkas.report.Untested;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the files that the build compiles more than once, to different code. A run tests the first
 * configuration. The others count as untested, and the file gets no proofs.
 */
@NullMarked
public final class OtherConfigurations {
  /** Static and shared libraries differ in these, which change no code. */
  private static final Pattern HARMLESS = Pattern.compile("-f(no-)?(pic|PIC|pie|PIE|visibility.*)");

  private OtherConfigurations() {}

  /** The compilations of one file that count: those for tests only if there are no others. */
  public static List<SourceFile> preferred(List<SourceFile> all) {
    List<SourceFile> products = all.stream().filter(each -> each.target().isProduct()).toList();
    if (!products.isEmpty()) {
      return products;
    }
    List<SourceFile> examples =
        all.stream().filter(each -> each.target().kind() == BuildTarget.Kind.EXAMPLE).toList();
    return examples.isEmpty() ? all : examples;
  }

  /**
   * Compares the compilations of a file with the one that is tested.
   *
   * @param complete adds the user's flags to flags from the root
   * @return an entry for each that gives other code than those before it
   */
  public static List<Untested> of(
      ModuleSource tested,
      List<SourceFile> compilations,
      Path root,
      UnaryOperator<List<String>> complete) {
    SequencedMap<List<String>, SourceFile> distinct = new LinkedHashMap<>();
    try {
      distinct.put(complete.apply(relevant(tested.flags())), compilations.getFirst());
    } catch (DiagnosticException _) {
      return List.of(); // its module reports that
    }
    if (tested.flags().contains(NotModelled.UNITY)) {
      return List.of(
          Untested.ofFile(
              tested.file().toString(),
              "its code in the unity build, where earlier files define other macros"));
    }
    try {
      for (SourceFile each : compilations) {
        List<String> flags = ProjectSources.portable(each.flags(), each.directory(), root);
        distinct.putIfAbsent(complete.apply(relevant(flags)), each);
      }
      return distinct.size() == 1 ? List.of() : compare(distinct, root);
    } catch (DiagnosticException e) {
      if (e.diagnostic().category() != Category.USER) {
        throw e;
      }
      return List.of(
          Untested.ofFile(
              tested.file().toString(),
              "one of its configurations cannot be read: " + e.diagnostic().message()));
    }
  }

  private static List<String> relevant(List<String> flags) {
    return flags.stream().filter(HARMLESS.asMatchPredicate().negate()).toList();
  }

  private static List<Untested> compare(SequencedMap<List<String>, SourceFile> all, Path root) {
    List<ConfiguredText> seen = new ArrayList<>();
    List<Untested> untested = new ArrayList<>();
    try (ScratchFolder scratch = ScratchFolder.create()) {
      for (Map.Entry<List<String>, SourceFile> each : all.entrySet()) {
        Path file = each.getValue().file();
        ConfiguredText text;
        try {
          text = ConfiguredText.of(file, FlagPaths.beneath(each.getKey(), root), scratch.path());
        } catch (IOException e) {
          throw NativeBuild.scratchFailure(scratch.path(), e);
        }
        if (!seen.isEmpty() && seen.stream().noneMatch(text::isSameCode)) {
          String how =
              difference(all.firstEntry().getKey(), each.getKey(), each.getValue().target());
          untested.add(
              Untested.ofFile(
                  root.relativize(file).toString(),
                  "another configuration of it (%s); flags after -- can choose one"
                      .formatted(how)));
        }
        seen.add(text);
      }
    }
    return untested;
  }

  private static String difference(List<String> first, List<String> other, BuildTarget target) {
    List<String> added = other.stream().filter(flag -> !first.contains(flag)).toList();
    List<String> removed = first.stream().filter(flag -> !other.contains(flag)).toList();
    return Stream.of(
            target.name().isEmpty() ? "" : "for " + target.name(),
            added.isEmpty() ? "" : "with " + ShortList.of(added),
            removed.isEmpty() ? "" : "without " + ShortList.of(removed))
        .filter(each -> !each.isEmpty())
        .collect(Collectors.joining(", "));
  }
}
