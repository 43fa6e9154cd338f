package org.farkas.report.console;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.farkas.criteria.pairs.Coupling;
import org.farkas.report.Report;
import org.jspecify.annotations.NullMarked;

/** The lines of a summary that explain missing unique-cause pairs by coupled conditions. */
@NullMarked
final class CoupledConditions {
  private static final int MAX_LISTED = 20;

  private CoupledConditions() {}

  static String of(Report report, Style style) {
    Map<Coupling, List<String>> affected = new LinkedHashMap<>();
    for (Report.ConditionEntry each : report.conditions()) {
      String name = "`%s` (%s)".formatted(each.text(), each.where());
      each.coupling()
          .ifPresent(why -> affected.computeIfAbsent(why, _ -> new ArrayList<>()).add(name));
    }
    StringBuilder out = new StringBuilder();
    affected.entrySet().stream()
        .limit(MAX_LISTED)
        .map(
            each ->
                "no unique-cause pair for %s; %s"
                    .formatted(String.join(", ", each.getValue()), each.getKey().text()))
        .forEach(text -> out.append(style.wrap(text, "  ", "      ")));
    if (affected.size() > MAX_LISTED) {
      out.append("  ... and more coupled conditions; see \"conditions\" in result.json\n");
    }
    return out.toString();
  }
}
