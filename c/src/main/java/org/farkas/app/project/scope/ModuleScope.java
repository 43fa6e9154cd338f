package org.farkas.app.project.scope;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
 */
@NullMarked
public record ModuleScope(
    List<String> read,
    Map<String, Untested> unclaimed,
    List<Untested> untested,
    Map<String, String> requests) {
  public ModuleScope(List<String> read, Map<String, Untested> unclaimed, List<Untested> untested) {
    this(read, unclaimed, untested, Map.of());
  }

  public static final String FILE_NAME = "scope.json";

  public static Optional<ModuleScope> read(Path folder) {
    return RecordJson.read(folder.resolve(FILE_NAME), ModuleScope.class);
  }
}
