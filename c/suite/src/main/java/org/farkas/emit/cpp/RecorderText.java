package org.farkas.emit.cpp;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.emit.cpp.values.PrivateAccess;
import org.farkas.source.CppEntry;

/** The functions through which recorder.cpp finds the observers of the source's classes. */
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
      CppEntry.Observers observers, Set<String> refused, Map<String, String> parts) {
    StringBuilder out = new StringBuilder("\n");
    add(PrivateAccess.all(observers).stream().map(PrivateAccess::definition), refused, parts, out);
    observers
        .members()
        .forEach(
            (name, all) -> {
              List<String> hidden =
                  PrivateAccess.of(observers, name).stream()
                      .filter(each -> !refused.contains(PrivateAccess.definition(each)))
                      .map(each -> "FARKAS_PRIVATE_MEMBER(%s)".formatted(each.name()))
                      .toList();
              List<CppEntry.Observer> constant =
                  all.stream().filter(CppEntry.Observer::constant).toList();
              out.append(function("const ::" + name, looks(constant, hidden), refused, parts));
              if (constant.size() < all.size()) {
                out.append(function("::" + name, looks(all, hidden), refused, parts));
              }
            });
    return out.toString();
  }

  private static Stream<String> looks(List<CppEntry.Observer> observers, List<String> hidden) {
    return Stream.concat(
        observers.stream()
            .limit(MOST_OBSERVERS)
            .map(each -> "FARKAS_MEMBER(%s)".formatted(each.text())),
        hidden.stream());
  }

  private static String function(
      String type, Stream<String> looks, Set<String> refused, Map<String, String> parts) {
    String head =
        "template <class FarkasClass = %s> void farkas_members(%1$s *farkas_given, const farkas_recorder::Place &farkas_place, farkas_global) {\n"
            .formatted(type);
    if (refused.contains(head)) {
      return "";
    }
    parts.put(head, head);
    StringBuilder out =
        new StringBuilder(head).append("  FarkasClass *farkas_object = farkas_given;\n");
    add(looks.map(each -> "  %s // of %s\n".formatted(each, type)), refused, parts, out);
    return out.append("}\n").toString();
  }

  private static void add(
      Stream<String> lines, Set<String> refused, Map<String, String> parts, StringBuilder out) {
    for (String line : lines.filter(each -> !refused.contains(each)).toList()) {
      parts.put(line, line);
      out.append(line);
    }
  }
}
