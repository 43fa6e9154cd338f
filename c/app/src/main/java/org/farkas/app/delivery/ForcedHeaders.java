package org.farkas.app.delivery;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/**
 * The headers that {@code -include} names, apart from the other flags. A compiler reads them before
 * the first line of a file, so a suite that renames library functions must include them itself.
 */
@NullMarked
record ForcedHeaders(List<String> headers, List<String> otherFlags) {
  private static final String FLAG = "-include";

  /**
   * Takes the headers out of some flags.
   *
   * @param names gives the name under which the suite includes a header
   */
  static ForcedHeaders of(List<String> flags, UnaryOperator<String> names) {
    List<String> headers = new ArrayList<>();
    List<String> others = new ArrayList<>();
    for (Iterator<String> rest = flags.iterator(); rest.hasNext(); ) {
      String flag = rest.next();
      if (flag.equals(FLAG) && rest.hasNext()) {
        headers.add(names.apply(rest.next()));
      } else {
        others.add(flag);
      }
    }
    boolean includable = headers.stream().noneMatch(each -> each.matches("(?s).*[\"\n].*"));
    return includable ? new ForcedHeaders(headers, others) : leftAmong(flags);
  }

  static ForcedHeaders leftAmong(List<String> flags) {
    return new ForcedHeaders(List.of(), flags);
  }

  /** The flags for a file that does not include the headers itself. */
  List<String> asFlags() {
    return headers.stream().flatMap(each -> List.of(FLAG, each).stream()).toList();
  }
}
