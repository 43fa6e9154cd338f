package org.farkas.app.board;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.farkas.job.board.Board;
import org.farkas.replay.trial.SuiteBuild;
import org.jspecify.annotations.NullMarked;

/** Compares the data model of a suite's expected values with that of a board. */
@NullMarked
final class DataModelCheck {
  /** The compiler's errors name the arrays whose conditions hold, so nothing has to run. */
  private static final String PROBE =
      """
      enum small { SMALL };
      char farkas_16_bit_int[sizeof(int) == 2 ? -1 : 1];
      char farkas_32_bit_long[sizeof(long) == 4 ? -1 : 1];
      char farkas_64_bit_long[sizeof(long) == 8 ? -1 : 1];
      char farkas_unsigned_char[(char)-1 > 0 ? -1 : 1];
      char farkas_short_enums[sizeof(enum small) == 1 ? -1 : 1];
      """;

  private final Board board;
  private final ImageBuilder builder;

  /** The compiler's messages, by the flags that change the model. */
  private final Map<List<String>, String> answers = new HashMap<>();

  DataModelCheck(Board board, ImageBuilder builder) {
    this.board = board;
    this.builder = builder;
  }

  /** Says what differs, and what to do. Nothing differs if the compiler's answer is unclear. */
  List<String> notes(SuiteBuild suite) {
    List<String> flags =
        suite.flags().stream()
            .filter(flag -> flag.matches("-f(no-)?((un)?signed-char|short-enums)"))
            .toList();
    String answer = answers.computeIfAbsent(flags, _ -> builder.compile(PROBE, flags).output());
    boolean narrow = answer.contains("farkas_32_bit_long");
    if (narrow == answer.contains("farkas_64_bit_long")) {
      return List.of();
    }
    List<String> differences = new ArrayList<>();
    if (narrow == suite.widthFlags().isEmpty()) {
      differences.add(narrow ? "32-bit long" : "64-bit long");
    }
    // A flag of the suite decides on the board too; without one, this machine's default was used.
    if (answer.contains("farkas_unsigned_char")
        && flags.stream().noneMatch(it -> it.endsWith("char"))) {
      differences.add("unsigned char");
    }
    if (answer.contains("farkas_short_enums")
        && flags.stream().noneMatch(it -> it.endsWith("enums"))) {
      differences.add("short enums");
    }
    List<String> notes = new ArrayList<>();
    if (!differences.isEmpty()) {
      String target =
          board.targetFlags().isEmpty() ? "--target=TRIPLE" : String.join(" ", board.targetFlags());
      notes.add(
          ("the tests were generated for another data model: %s has %s, so results may differ."
                  + " To generate for it, add this to farkas generate: -- %s")
              .formatted(board.name(), String.join(", ", differences), target));
    }
    if (answer.contains("farkas_16_bit_int")) {
      notes.add(
          "%s has 16-bit int, but expected values are always computed with 32-bit int"
              .formatted(board.name()));
    }
    return notes;
  }
}
