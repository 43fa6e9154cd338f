package org.farkas.app.project.sources;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * A C file of a project. Its path and those in its flags are relative to the project's root.
 *
 * @param name a C identifier that no other module has; it names the suite
 */
@NullMarked
public record ModuleSource(String name, Path file, List<String> flags) {}
