package org.farkas.emit.confine;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.Resources;
import org.jspecify.annotations.NullMarked;

/**
 * The file that every build links into a suite on this machine. It moves the suite to a temporary
 * folder and confines its writes. It is a translation unit of its own, so it needs nothing from the
 * text of a suite, and the flags and macros of the project do not reach it.
 */
@NullMarked
public final class Confinement {
  public static final String SOURCE = "farkas_confine.c";
  public static final String OBJECT = "farkas_confine.o";

  /** The environment variable that names further folders in which a suite may write. */
  public static final String WRITABLE = "FARKAS_WRITABLE";

  private Confinement() {}

  /** The contents of {@link #SOURCE}. */
  public static String text() {
    return Stream.of("head", "system", "folders", "reports", "data", "landlock", "start")
        .map(part -> Resources.text(Confinement.class, part + ".c"))
        .collect(Collectors.joining("\n"));
  }

  /**
   * The command that makes {@link #OBJECT}, for the comment at the top of a suite.
   *
   * @param narrow whether the suite is a 32-bit program
   */
  public static String command(boolean narrow) {
    return (narrow ? "cc -m32 -c " : "cc -c ") + SOURCE;
  }
}
