package org.farkas.app.project.scope;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.base.SourceSpan;
import org.farkas.base.json.RecordJson;
import org.farkas.report.Untested;
import org.jspecify.annotations.NullMarked;

/**
 * The code that a module sees and does not test. It is stored with the module, which is not reused
 * without it.
 *
 * @param read the project's files that the module was compiled from
 * @param unclaimed by their keys, the functions of headers that it leaves to other modules
 * @param untested what no other module can test either
 * @param requests for each value of {@code --instantiate} that names its functions, why tests can
 *     call none of them; empty if they can
 * @param leftInstances by the key of a header's template, the keys of the instances that the module
 *     makes and does not test
 * @param defined by its source file, the {@linkplain #key keys} of that file's functions; empty if
 *     they are unknown
 * @param included by their keys, the functions that it gets by including another module's source
 */
@NullMarked
public record ModuleScope(
    List<String> read,
    Map<String, Untested> unclaimed,
    List<Untested> untested,
    Map<String, String> requests,
    Map<String, List<String>> leftInstances,
    Map<String, List<String>> defined,
    Map<String, Untested> included) {
  public ModuleScope(List<String> read, Map<String, Untested> unclaimed, List<Untested> untested) {
    this(read, unclaimed, untested, Map.of(), Map.of(), Map.of(), Map.of());
  }

  public static final String FILE_NAME = "scope.json";

  /**
   * The key of a header's function. Overloads and specialisations share a name. C and C++ modules
   * must get the same key.
   */
  public static String key(Path file, SourceSpan where, String qualifiedName) {
    return "%s:%d:%d:%s".formatted(file, where.line(), where.column(), qualifiedName);
  }

  /** That of a source file that compiles to no function. */
  public static ModuleScope withoutFunctions(String file) {
    return new ModuleScope(
        List.of(file), Map.of(), List.of(), Map.of(), Map.of(), Map.of(file, List.of()), Map.of());
  }

  public static Optional<ModuleScope> read(Path folder) {
    return RecordJson.read(folder.resolve(FILE_NAME), ModuleScope.class);
  }
}
