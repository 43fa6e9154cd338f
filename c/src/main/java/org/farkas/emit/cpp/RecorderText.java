package org.farkas.emit.cpp;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.farkas.source.CppEntry;
import org.jspecify.annotations.NullMarked;

/** The functions through which recorder.cpp finds the observers of the source's classes. */
@NullMarked
final class RecorderText {
  private static final int MOST_OBSERVERS = 96;

  private RecorderText() {}

  /**
   * Their definitions. They are templates, so only those of the classes that tests use are
   * compiled.
   *
   * @param refused the parts that have not compiled
   * @param parts gets a part for each function and each observer
   */
  static String members(
      Map<String, List<CppEntry.Observer>> classes,
      Set<String> refused,
      Map<String, String> parts) {
    StringBuilder out = new StringBuilder("\n");
    classes.forEach(
        (name, observers) -> {
          List<CppEntry.Observer> constant =
              observers.stream().filter(CppEntry.Observer::constant).toList();
          out.append(function("const ::" + name, constant, refused, parts));
          if (constant.size() < observers.size()) {
            out.append(function("::" + name, observers, refused, parts));
          }
        });
    return out.toString();
  }

  private static String function(
      String type,
      List<CppEntry.Observer> observers,
      Set<String> refused,
      Map<String, String> parts) {
    String head =
        "template <class FarkasClass = %s> void farkas_members(%1$s *farkas_given, const farkas_recorder::Place &farkas_place, farkas_global) {\n"
            .formatted(type);
    if (refused.contains(head)) {
      return "";
    }
    parts.put(head, head);
    StringBuilder out =
        new StringBuilder(head).append("  FarkasClass *farkas_object = farkas_given;\n");
    observers.stream()
        .limit(MOST_OBSERVERS)
        .map(each -> "  FARKAS_MEMBER(%s) // of %s\n".formatted(each.text(), type))
        .filter(line -> !refused.contains(line))
        .forEach(
            line -> {
              parts.put(line, line);
              out.append(line);
            });
    return out.append("}\n").toString();
  }
}
