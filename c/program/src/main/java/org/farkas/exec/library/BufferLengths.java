package org.farkas.exec.library;

import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Tells from the names of two neighbouring parameters whether one is the length of the other. */
@NullMarked
public final class BufferLengths {
  /** The words of a length's name that do not say what it is the length of. */
  private static final Pattern LENGTH_WORDS =
      Pattern.compile(
          "length|len|size|sz|count|cnt|bytes|capacity|cap|elements|items|number|num|max|buffer"
              + "|buf|data|of|^_*n|_|^argument\\d+");

  private static final Pattern SIZE = Pattern.compile("(?i).*(len|length|size|sz|bytes)|n");

  private BufferLengths() {}

  /**
   * Whether a number is probably the length of an array. After a name or a structure, {@code
   * queue_size} is the size of something else.
   *
   * @param bytes whether the array holds raw bytes, to which any length may belong
   */
  public static boolean belong(String array, String length, boolean bytes) {
    String subject = LENGTH_WORDS.matcher(length.toLowerCase(Locale.ROOT)).replaceAll("");
    return LengthNames.isLength(length)
        && (bytes || array.toLowerCase(Locale.ROOT).replace("_", "").contains(subject));
  }

  /** Whether a name surely means a size, unlike {@code max}. A finding may rest on such a name. */
  public static boolean isSize(String name) {
    return SIZE.matcher(name).matches();
  }
}
