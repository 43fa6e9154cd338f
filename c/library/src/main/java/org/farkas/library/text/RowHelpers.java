package org.farkas.library.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.Resources;
import org.farkas.base.text.CLexer;
import org.jspecify.annotations.NullMarked;

/** The code that collects the text of a row. Only files that use a rare helper get it. */
@NullMarked
public final class RowHelpers {
  /** By its name, the file of each rare helper. One may use those before it. */
  private static final List<Map.Entry<String, String>> RARE =
      List.of(
          Map.entry("show_item", "show_item.c"),
          Map.entry("show_char", "show_char.c"),
          Map.entry("show_chars", "show_chars.c"),
          Map.entry("show_name", "show_name.c"),
          Map.entry("SHOW_NAME", "name_list.c"),
          Map.entry("SHOW_AT", "show_at.c"),
          Map.entry("SHOW_ARRAY", "show_array.c"),
          Map.entry("SHOW_EACH", "show_each.c"),
          Map.entry("show_value", "show_value.cpp"),
          Map.entry("show_calls", "show_calls.c"),
          Map.entry("REPEAT", "repeat.c"),
          Map.entry("BYTES", "bytes.c"),
          Map.entry("row_copy", "row_copy.c"),
          Map.entry("farkas_turn", "farkas_turn.c"),
          Map.entry("farkas_note_result", "farkas_note_result.c"),
          Map.entry("EACH_FAILED_ALLOCATION", "each_failed_allocation.c"),
          Map.entry("IN_FOLDER", "in_folder.c"),
          Map.entry("KEEPING_MEMORY", "keeping_memory.c"));

  private static final Set<String> NAMES =
      Stream.concat(
              RARE.stream().map(Map.Entry::getKey),
              CLexer.words(common(true) + "show_file").stream())
          .filter(it -> it.startsWith("show_"))
          .collect(Collectors.toSet());

  private RowHelpers() {}

  static String part(String file) {
    return Resources.text(RowHelpers.class, "rows/" + file) + "\n";
  }

  static boolean defines(String name) {
    return NAMES.contains(name);
  }

  /** The helpers that nearly every row needs. */
  public static String common(boolean isCpp) {
    return part("show.c") + part(isCpp ? "show.cpp" : "quietly.c");
  }

  /** The rare helpers that some words name. The set gets the words of these helpers too. */
  static String rare(Set<String> words) {
    List<String> parts = new ArrayList<>();
    for (Map.Entry<String, String> each : RARE.reversed()) {
      if (words.contains(each.getKey())) {
        parts.addFirst(part(each.getValue()));
        words.addAll(CLexer.words(parts.getFirst()));
      }
    }
    return String.join("", parts);
  }

  /** For a file that includes no header with them, and that may be compiled as C89. */
  static String withoutInline(String helpers) {
    return helpers.replace("static inline ", "static __attribute__((unused)) ");
  }
}
