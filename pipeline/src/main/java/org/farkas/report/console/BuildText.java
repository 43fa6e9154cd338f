package org.farkas.report.console;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.farkas.base.ShortList;
import org.farkas.report.BuildReport;
import org.farkas.report.coverage.Printable;
import org.jspecify.annotations.NullMarked;

/** The lines of a summary about the build and the scope. */
@NullMarked
public final class BuildText {
  private BuildText() {}

  /** Empty, or paragraphs that each start with an empty line. */
  public static String of(BuildReport build, Style style) {
    StringBuilder out = new StringBuilder();
    if (!build.others().isEmpty()) {
      String text =
          "Build: %s. Other builds: %s."
              .formatted(
                  build.taken().isEmpty() ? "none" : build.taken(), ShortList.of(build.others()));
      out.append('\n').append(style.wrap(Printable.line(text), "", "  "));
    }
    String guesses = build.aboutGuesses();
    if (!guesses.isEmpty()) {
      String advice = build.unconfirmed().isEmpty() ? "" : build.advice();
      out.append('\n').append(style.wrap(Printable.line(guesses), "", "  "));
      // Not wrapped, because it holds options to copy.
      out.append(advice.isEmpty() ? "" : Printable.line(advice) + "\n");
    }
    Map<BuildReport.Reason, List<String>> paths = new TreeMap<>();
    for (BuildReport.LeftOut each : build.leftOut()) {
      if (each.reason() != BuildReport.Reason.NOT_CHOSEN) {
        paths.computeIfAbsent(each.reason(), _ -> new ArrayList<>()).add(each.path());
      }
    }
    if (!paths.isEmpty()) {
      out.append('\n').append(style.bold("Left out")).append(" (--also GLOB adds files)\n");
      paths.forEach(
          (reason, names) ->
              out.append(
                  style.wrap(
                      Printable.line(reason.text() + ": " + ShortList.of(names)), "  ", "      ")));
    }
    return out.toString();
  }
}
