package org.farkas.app.project.sources;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.farkas.frontend.clang.driver.ClangFlags;
import org.jspecify.annotations.NullMarked;

/**
 * A C file of a project. Its path and those in its flags are relative to the project's root.
 *
 * @param name a C identifier that no other module has
 * @param suite the same for its suite; see {@link SuiteNames}
 */
@NullMarked
public record ModuleSource(String name, String suite, Path file, List<String> flags) {
  public ModuleSource(String name, Path file, List<String> flags) {
    this(name, name, file, flags);
  }

  /** The flags of some names, each joined with its value. */
  public List<String> joinedFlags(String names) {
    List<String> found = new ArrayList<>();
    for (Iterator<String> all = flags.iterator(); all.hasNext(); ) {
      String flag = all.next();
      String whole = ClangFlags.takesValue(flag) && all.hasNext() ? flag + all.next() : flag;
      if (whole.matches("(?s)(" + names + ").+")) {
        found.add(whole);
      }
    }
    return found;
  }
}
