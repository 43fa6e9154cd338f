package org.farkas.emit.request;

import java.util.ArrayList;
import java.util.List;
import org.farkas.base.Shell;

/**
 * A C file that an emitted program is linked with.
 *
 * @param path as seen from the emitted file's folder
 * @param object the name of its object file, which no other file of the program has
 * @param renamings flags for this file alone: they give its {@code main} another name, and lead its
 *     calls of library functions that tests replace to the replacements
 */
public record OtherFile(String path, String object, List<String> renamings) {
  /** What compilers are told so that there is one {@code main} only. */
  public static final String RENAMES_MAIN = "-Dmain=farkas_other_main";

  public OtherFile {
    renamings = List.copyOf(renamings);
  }

  /** A file behind others, which may have the same name in other folders. */
  public static OtherFile behind(List<OtherFile> others, String path, List<String> renamings) {
    String object = usualObject(path);
    boolean taken = others.stream().anyMatch(each -> each.object.equals(object));
    return new OtherFile(path, taken ? others.size() + "_" + object : object, renamings);
  }

  /** The object that a compiler with {@code -c} makes of a file. */
  private static String usualObject(String path) {
    return path.substring(path.lastIndexOf('/') + 1).replaceFirst("\\.[^.]*$", ".o");
  }

  /** What a compiler must be told for it alone; if anything, it needs a command of its own. */
  public List<String> ownFlags() {
    List<String> flags = new ArrayList<>(renamings.stream().map(Shell::word).toList());
    if (!object.equals(usualObject(path))) {
      flags.addAll(List.of("-o", Shell.word(object)));
    }
    return flags;
  }
}
