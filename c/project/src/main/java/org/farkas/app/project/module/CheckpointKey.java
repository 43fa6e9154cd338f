package org.farkas.app.project.module;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.app.GenerateOptions;
import org.farkas.app.SourceRequest;
import org.farkas.app.StoredPaths;
import org.farkas.app.c.ClangEngine;
import org.farkas.base.ProjectFiles;
import org.farkas.frontend.clang.driver.BuildFlags;
import org.farkas.frontend.clang.driver.FlagPaths;
import org.farkas.strategy.allpaths.AllPathsOptions;
import org.jspecify.annotations.NullMarked;

/**
 * What an enumeration of paths belongs to: a function, its options, and the preprocessed text with
 * its flags. With any other of these it would be another enumeration.
 *
 * @param paths how the project names the file and its flags
 * @param root of the project
 */
@NullMarked
record CheckpointKey(
    String function, GenerateOptions options, ClangEngine engine, StoredPaths paths, Path root) {
  /** Later releases resume the checkpoints of this one, so this is not the version of the tool. */
  private static final String FORMAT = "0.1.0";

  /** A key ends with the hash of the text and the list of flags. */
  private static final Pattern FLAGS = Pattern.compile("\\p{XDigit}{64}\\[(.*)]$");

  /** The key. It stays the same when the project is moved. */
  String text() {
    return ofOptions()
        + engine.textHash(it -> it.replace(root + "/", ""))
        + withWrap(paths.flags());
  }

  private String ofOptions() {
    AllPathsOptions wanted = options.paths().orElseThrow();
    return String.join(
        "; ",
        FORMAT,
        function,
        options.criterion().name(),
        wanted.aliases().label(),
        options.precondition().toString(),
        wanted.sharing().toString(),
        wanted.oracle().toString(),
        options.shapes().storedText(),
        String.valueOf(options.source().wrap()),
        "");
  }

  private List<String> withWrap(List<String> flags) {
    return options.source().wrap()
        ? Stream.concat(flags.stream(), Stream.of("-fwrapv")).toList()
        : flags;
  }

  /**
   * Whether a stored key means the same enumeration. It may spell the file and the flags as they
   * were typed in the working folder, so the file is read again in that way.
   */
  boolean matches(String stored) {
    if (stored.equals(text())) {
      return true;
    }
    Matcher end = FLAGS.matcher(stored);
    if (!stored.startsWith(ofOptions()) || !end.find()) {
      return false;
    }
    List<String> flags =
        Stream.of(end.group(1).split(", ", -1)).filter(it -> !it.isEmpty()).toList();
    Path here = ProjectFiles.real(Path.of(""));
    List<String> typed =
        options.source().wrap() && !flags.isEmpty() ? flags.subList(0, flags.size() - 1) : flags;
    List<String> meant = FlagPaths.beneath(BuildFlags.normalize(typed, Path.of("")), here);
    if (!FlagPaths.rebased(meant, here, root)
        .equals(FlagPaths.rebased(FlagPaths.beneath(paths.flags(), root), here, root))) {
      return false;
    }
    return Stream.<UnaryOperator<Path>>of(
            here::relativize, it -> it, it -> Path.of(".").resolve(here.relativize(it)))
        .anyMatch(spelling -> stored.equals(ofOptions() + textHash(spelling, typed) + flags));
  }

  private String textHash(UnaryOperator<Path> spelling, List<String> flags) {
    SourceRequest now = engine.request();
    SourceRequest typed =
        now.withFiles(spelling.apply(now.file()), now.others().stream().map(spelling).toList())
            .withFlags(flags)
            .withMarks(Set.of());
    try (ClangEngine other = ClangEngine.open(typed)) {
      return other.textHash(UnaryOperator.identity());
    }
  }
}
