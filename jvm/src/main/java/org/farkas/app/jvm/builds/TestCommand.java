package org.farkas.app.jvm.builds;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * How a build runs its tests.
 *
 * @param root the real folder of the whole build, where the command runs
 * @param words the usual command, which goes on after a module has failed
 * @param environment what the compilation has needed
 */
@NullMarked
public record TestCommand(Path root, List<String> words, Map<String, String> environment) {}
