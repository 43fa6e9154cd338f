package org.farkas.emit.board;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.emit.syntax.Helper;
import org.farkas.emit.syntax.HelperText;
import org.farkas.emit.syntax.OwnNames;
import org.farkas.emit.values.InputSpellings;
import org.farkas.exec.stubs.ErrorNames;
import org.jspecify.annotations.NullMarked;

/** The part of a plain suite that replaces processes and the C library's output on a board. */
@NullMarked
public final class BoardRuntime {
  /** The macro that is defined on a board. */
  public static final String FREESTANDING = OwnNames.mark("FARKAS_FREESTANDING");

  /** The run-time defines these functions, unless the program does. */
  public static final List<String> REPLACED = List.of("exit", "abort", "__assert_func");

  private BoardRuntime() {}

  /** The lines that decide whether {@link #FREESTANDING} is defined. */
  public static String mode() {
    return read("mode.c");
  }

  /** The run-time. It follows the type of the tests. */
  public static String text() {
    return String.join(
        "\n",
        read("records.c"),
        Helper.read("differences.c"),
        read("endings.c"),
        read("streams.c"),
        read("runner.c"));
  }

  /** Chooses between two texts, each of which ends with a line break. */
  public static String either(String onBoard, String onHost) {
    return "#ifdef %s\n%s#else\n%s#endif\n".formatted(FREESTANDING, onBoard, onHost);
  }

  /** Definitions of the errors that stubs set, for a C library that lacks some of them. */
  public static String missingErrors(EmissionRequest request) {
    SortedSet<Long> errors = new TreeSet<>();
    request.tests().forEach(test -> errors.addAll(InputSpellings.stubErrors(test.inputs())));
    StringBuilder out = new StringBuilder();
    for (long error : errors) {
      String name = ErrorNames.of(error);
      if (name.startsWith("E") && !request.words().all().contains(name)) {
        out.append("#ifndef %1$s\n#define %1$s %2$d\n#endif\n".formatted(name, error));
      }
    }
    return out.isEmpty() ? "" : "/* A board's C library may lack these errors. */\n" + out + "\n";
  }

  static String read(String resource) {
    return HelperText.read(BoardRuntime.class, resource);
  }
}
