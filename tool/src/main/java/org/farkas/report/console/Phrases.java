package org.farkas.report.console;

import java.util.List;
import org.farkas.model.Assumption;
import org.farkas.report.AssumptionText;

/** Words that several parts of a summary use. */
final class Phrases {
  private Phrases() {}

  static String joined(String claim, List<Assumption> assumptions) {
    return assumptions.isEmpty() ? claim : claim + ". " + assuming(assumptions);
  }

  static String assuming(List<Assumption> assumptions) {
    return "Assumes: " + AssumptionText.numbered(assumptions) + ".";
  }

  static String count(long number, String one, String several) {
    return number + " " + (number == 1 ? one : several);
  }

  static String count(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }
}
