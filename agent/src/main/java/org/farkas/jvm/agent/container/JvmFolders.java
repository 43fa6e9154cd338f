package org.farkas.jvm.agent.container;

import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * The folders of a contained JVM, which are the only ones that it can write. In the user's build
 * they are the project, the user's home and the machine's temporary folder. So a test owns only
 * what it creates in the last one.
 */
@NullMarked
public record JvmFolders(String working, String home, String temporary) {
  /** The temporary folders of JUnit end with a number. */
  private static final Pattern OF_TEST = Pattern.compile("(?s)/junit(-?\\d{6,})?(/.*)?");

  /** The JDK puts a random number into the name of a temporary file. */
  private static final Pattern UNIQUE = Pattern.compile("(?s)/[^/]*\\d{10}.*");

  /** Those of this JVM, before the subject can change its properties. */
  public static JvmFolders current() {
    return new JvmFolders(
        System.getProperty("user.dir"),
        System.getProperty("user.home"),
        System.getProperty("java.io.tmpdir"));
  }

  /** Whether a path is a folder or lies in it. */
  public static boolean isIn(String folder, String path) {
    return path.startsWith(folder)
        && (path.length() == folder.length() || path.charAt(folder.length()) == '/');
  }

  public boolean contains(String path) {
    return isIn(working, path) || isIn(home, path) || isIn(temporary, path);
  }

  /** Whether a normalised path lies in the temporary folder of a test. */
  public boolean isOfTest(String path) {
    return isTemporary(path, OF_TEST);
  }

  /** Whether a path is a temporary one with a name that no file of the user has. */
  public boolean isUnique(String path) {
    return isTemporary(path, UNIQUE);
  }

  private boolean isTemporary(String path, Pattern rest) {
    return path.startsWith(temporary) && rest.matcher(path.substring(temporary.length())).matches();
  }
}
