package org.farkas.report.coverage;

import org.jspecify.annotations.NullMarked;

/** Makes text from sources and results safe to show in a page, a terminal or an XML file. */
@NullMarked
public final class Printable {
  private Printable() {}

  /**
   * Replaces control characters other than tab and line feed, characters that reorder text, and
   * those that XML forbids.
   */
  public static String of(String text) {
    int plain = 0;
    while (plain < text.length() && !unsafe(text.charAt(plain))) {
      plain++;
    }
    if (plain == text.length()) {
      return text;
    }
    StringBuilder safe = new StringBuilder();
    text.codePoints().forEach(each -> safe.appendCodePoint(unsafe(each) ? 0xFFFD : each));
    return safe.toString();
  }

  /** The same on one line. */
  public static String line(String text) {
    return of(text).replace('\n', ' ');
  }

  private static boolean unsafe(int code) {
    return (Character.isISOControl(code) && code != '\t' && code != '\n')
        || (code >= 0x202A && code <= 0x202E)
        || (code >= 0x2066 && code <= 0x2069)
        || (code >= Character.MIN_SURROGATE && code <= Character.MAX_SURROGATE)
        || code == 0xFFFE
        || code == 0xFFFF;
  }
}
