package org.farkas.frontend.clang.driver;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Makes the headers of installed C++ libraries system headers. {@code pkg-config} and many builds
 * name them with {@code -I}, and their templates would else be instrumented like the user's.
 */
@NullMarked
public final class InstalledLibraries {
  private static final Pattern FOLDER =
      Pattern.compile("(/usr/include/.+|(/usr/local|/opt/ros/[^/]+)/include(/.*)?)");

  private InstalledLibraries() {}

  /** The flags for a file. A folder that holds the file itself stays as it is. */
  public static ClangFlags asSystem(ClangFlags flags, Path file) {
    List<String> given = flags.original();
    List<String> all = new ArrayList<>(given);
    for (int i = 0; i < given.size(); i++) {
      String flag = given.get(i);
      String folder =
          flag.equals("-I") && i + 1 < given.size()
              ? given.get(i + 1)
              : flag.replaceFirst("^-I", "");
      if (flag.startsWith("-I")
          && FOLDER.matcher(folder).matches()
          && !file.toAbsolutePath().normalize().startsWith(folder)) {
        all.addAll(List.of("-isystem", folder));
      }
    }
    return flags.withLists(all, flags.preprocessed());
  }
}
