package org.farkas.app.diff.c;

import org.farkas.app.project.library.LibraryComparison;
import org.farkas.report.DiffReport.Difference;
import org.farkas.report.DiffReport.Kind;
import org.farkas.report.TestOutcome;
import org.jspecify.annotations.NullMarked;

/** Words the failed check of a library test as the example of a report. */
@NullMarked
final class FailureText {
  private FailureText() {}

  static Difference of(LibraryComparison.Failure failure, String file) {
    TestOutcome.Difference check = failure.difference();
    String what = check.what().replaceFirst("^[^:]*:?\\d+: ", "").replace("( ", "(");
    Kind kind = failure.faults() ? Kind.NEW_FAULT : kind(what);
    String was = check.expected().replaceFirst("^NULL \\(.*", "NULL");
    return new Difference(
        kind,
        failure.input(),
        switch (kind) {
          case CALLS -> "the log of callbacks";
          case OUTPUT -> "the printed text";
          case RESULT -> shortened(what, failure.input());
          default -> "";
        },
        was,
        check
            .actual()
            .replaceFirst("^\\(nil\\)$", "NULL")
            .replaceFirst(
                "^0x\\p{XDigit}{9,12}$", was.equals("NULL") ? "not NULL" : "another pointer"),
        file);
  }

  private static Kind kind(String what) {
    if (what.contains("farkas_calls")) {
      return Kind.CALLS;
    } else if (what.contains("farkas_printed")) {
      return Kind.OUTPUT;
    }
    return what.equals("the end") ? Kind.EXCEPTION : Kind.RESULT;
  }

  /** A call that the input shows once needs only its name, and the last one not even that. */
  private static String shortened(String what, String input) {
    String start = what.replaceFirst("\\(.+\\)$", "(");
    // A check shows a long text as several literals, and the input as one.
    String call = input.contains(what) ? what : what.replace("\" \"", "");
    if (input.equals(call) || input.endsWith("; " + call)) {
      return "";
    }
    return start.endsWith("(")
            && input.contains(call)
            && input.indexOf(start) == input.lastIndexOf(start)
        ? start + "...)"
        : what;
  }
}
