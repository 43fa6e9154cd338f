package org.farkas.jvm.agent.inputs;

import java.io.File;
import java.nio.file.Path;
import org.farkas.jvm.agent.container.JvmFolders;
import org.farkas.jvm.agent.container.PortableRunner;
import org.jspecify.annotations.NullMarked;

/** The temporary folder of a run, which is the only one that its code may use. */
@NullMarked
public final class TestFiles {
  public static final JvmFolders FOLDERS = JvmFolders.current();

  private static final Path FOLDER = Path.of(FOLDERS.temporary(), "junit");

  private static boolean exists;

  private TestFiles() {}

  static synchronized Path folder() {
    exists = exists || FOLDER.toFile().mkdir();
    return FOLDER;
  }

  /**
   * Whether a file lies in it. A folder with several entries does not count, since their order
   * varies.
   */
  public static boolean holds(Object name) {
    String text = name.toString();
    if (!FOLDERS.isOfTest(text) || text.contains("..")) {
      return false;
    }
    String[] entries = new File(text).list();
    return entries == null || entries.length <= 1;
  }

  /** Called after each run. */
  public static synchronized void delete() {
    if (exists) {
      exists = false;
      PortableRunner.delete(FOLDER.toFile());
    }
  }
}
