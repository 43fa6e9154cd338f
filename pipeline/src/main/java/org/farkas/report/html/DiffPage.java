package org.farkas.report.html;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.farkas.report.DiffReport;
import org.farkas.report.DiffReport.Compared;
import org.farkas.report.DiffReport.Place;
import org.farkas.report.SideBySide;
import org.jspecify.annotations.NullMarked;

/** The page with the verdicts of {@code farkas diff}, and both versions side by side. */
@NullMarked
public record DiffPage(DiffReport report, List<Section> files, String style) {
  public record Section(
      String name, List<Compared> functions, List<Place> added, List<SideBySide.Row> rows) {}

  /** Takes the changed source files by their names. */
  public static String of(DiffReport report, Map<String, SideBySide> changed) {
    List<Section> files =
        Stream.concat(
                report.functions().stream().map(it -> it.place().file()), changed.keySet().stream())
            .distinct()
            .map(
                name ->
                    new Section(
                        name,
                        report.functions().stream()
                            .filter(it -> it.place().file().equals(name))
                            .toList(),
                        report.added().stream().filter(it -> it.file().equals(name)).toList(),
                        changed.getOrDefault(name, new SideBySide(List.of())).rows()))
            .toList();
    return HtmlReport.template("diff")
        .execute(
            new DiffPage(
                report,
                files,
                HtmlReport.resource("report.css") + HtmlReport.resource("diff.css")));
  }
}
