package org.farkas.app.project.sources;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.farkas.base.DiagnosticException;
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

  /** Does not read the flags, which takes time and may fail. */
  @Override
  public int hashCode() {
    return file.hashCode();
  }

  /** Its flags; none if its command is invalid, which only its own module reports. */
  public List<String> validFlags() {
    try {
      return List.copyOf(flags);
    } catch (DiagnosticException _) {
      return List.of();
    }
  }

  /** The valid flags of some names, each joined with its value. */
  public List<String> joinedFlags(String names) {
    List<String> found = new ArrayList<>();
    for (Iterator<String> all = validFlags().iterator(); all.hasNext(); ) {
      String flag = all.next();
      String whole = ClangFlags.takesValue(flag) && all.hasNext() ? flag + all.next() : flag;
      if (whole.matches("(?s)(" + names + ").+")) {
        found.add(whole);
      }
    }
    return found;
  }
}
