package org.farkas.app.project.sources;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * A C file with its flags.
 *
 * @param directory from which the relative paths of the flags start; absolute, like the file
 */
@NullMarked
record SourceFile(Path file, Path directory, List<String> flags) {}
