package org.farkas.app;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.farkas.base.ProjectFiles;
import org.farkas.frontend.clang.driver.FlagPaths;

/**
 * Where results were generated, so that the files of their program are found again, by the names
 * under which the user gave them.
 *
 * @param folder the root of their project
 */
public record GeneratedFrom(Path folder) {
  /** The flag by which {@code __FILE__} is the same wherever the files lie. */
  public static final String PREFIX_MAP = "-fmacro-prefix-map=";

  /** The folder as the results in a function's folder have stored it; see {@link StoredPaths}. */
  public static GeneratedFrom of(String stored, Path results) {
    return new GeneratedFrom(ProjectFiles.real(results).resolve(stored).normalize());
  }

  /** The file that a name means in the project, if it exists. */
  public Optional<Path> find(Path name) {
    return Optional.of(folder.resolve(name)).filter(Files::exists);
  }

  /**
   * The compiler's flags of the project, as they read in any folder. The program's own names for
   * its files ({@code __FILE__}) start at the root.
   */
  public List<String> flags(List<String> given) {
    List<String> flags = new ArrayList<>(FlagPaths.beneath(given, folder));
    flags.add(PREFIX_MAP + folder + "/=");
    return flags;
  }

  /**
   * Whether two places are in the same file, as far as their names tell, which depend on the folder
   * that they are seen from.
   */
  public static boolean sameFile(String one, String other) {
    Path here = withoutParents(one);
    Path there = withoutParents(other);
    return here.endsWith(there) || there.endsWith(here);
  }

  private static Path withoutParents(String name) {
    Path path = Path.of(name).normalize();
    int first = 0;
    while (first < path.getNameCount() - 1 && path.getName(first).toString().equals("..")) {
      first++;
    }
    return first == 0 ? path : path.subpath(first, path.getNameCount());
  }
}
