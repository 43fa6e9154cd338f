package org.farkas.app.generate;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.app.GenerateOptions;
import org.farkas.app.SourceRequest;
import org.farkas.base.ProjectFiles;
import org.farkas.frontend.clang.driver.BuildFlags;
import org.jspecify.annotations.NullMarked;

/**
 * Resumes a path enumeration with the compiler flags that it started with.
 *
 * <p>Release 0.1.0 kept flags such as {@code -O2} and {@code -lm}, which {@link BuildFlags} now
 * rewrites. Its checkpoints belong to the text that was preprocessed with them.
 */
@NullMarked
public final class ResumedFlags {
  /** A checkpoint's key ends with the hash of the text and the list of flags. */
  private static final Pattern FLAGS_OF_KEY = Pattern.compile("\\p{XDigit}{64}\\[(.+)]$");

  private ResumedFlags() {}

  /**
   * Returns the options with a checkpoint's flags, if those are the given ones before rewriting.
   */
  public static GenerateOptions apply(GenerateOptions options) {
    if (options.paths().filter(paths -> paths.resume()).isEmpty()) {
      return options;
    }
    SourceRequest source = options.source();
    return ProjectFiles.entries(options.out()).stream()
        .filter(
            it -> options.all() || options.functions().contains(String.valueOf(it.getFileName())))
        .flatMap(folder -> storedFlags(folder, source.wrap()).stream())
        .filter(flags -> BuildFlags.normalize(flags, Path.of("")).equals(source.clangFlags()))
        .findFirst()
        .map(flags -> options.withSource(source.withFlags(flags)))
        .orElse(options);
  }

  private static Optional<List<String>> storedFlags(Path folder, boolean wrap) {
    String key;
    try {
      key = CheckpointJson.read(Files.readString(folder.resolve(PathsFile.CHECKPOINT))).key();
    } catch (IOException | IllegalArgumentException e) {
      return Optional.empty(); // PathsFile reports a missing or damaged checkpoint
    }
    Matcher match = FLAGS_OF_KEY.matcher(key);
    if (!match.find()) {
      return Optional.empty();
    }
    List<String> flags = List.of(match.group(1).split(", ", -1));
    // With --wrap, the engine adds -fwrapv as the last flag.
    return Optional.of(wrap ? flags.subList(0, flags.size() - 1) : flags);
  }
}
