package org.farkas.app.jvm.builds;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * What a build tool has compiled.
 *
 * @param modules those that the user has named, without the ones that they depend on
 * @param untested the source files that have no classes, each with the reason
 */
@NullMarked
public record JavaBuild(
    BuildTool tool,
    List<BuiltModule> modules,
    Map<Path, String> untested,
    FormatChecks format,
    TestCommand tests) {}
