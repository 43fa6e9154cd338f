package org.farkas.app.project.library;

import java.nio.file.Path;
import java.util.List;
import org.farkas.base.DiagnosticException;
import org.jspecify.annotations.NullMarked;

/** What the user asks of the library search. */
@NullMarked
public record LibraryOptions(Mode mode, List<Fixture> fixtures) {
  public static final LibraryOptions OFF = new LibraryOptions(Mode.OFF, List.of());

  /** Whether the run has library suites. */
  public enum Mode {
    /** Committed ones stay, but neither run nor count. */
    OFF,
    /** Only if the output folder has some. */
    KEEP,
    /** Also if that folder is new, and the code is built for this machine. */
    AUTO,
    ON
  }

  /** A function that builds a valid object, in a file that is named from the project's root. */
  public record Fixture(Path file, String function) {
    /** Reads {@code FILE:FUNCTION}. */
    public static Fixture parse(String text) {
      if (!text.matches("[^\0]+\\.c:\\w+")) {
        throw DiagnosticException.user(
            "bad-option",
            "a fixture must be FILE.c:FUNCTION, not '" + text + "'",
            "write, for example, test/fixtures.c:small_config");
      }
      int colon = text.lastIndexOf(':');
      return new Fixture(Path.of(text.substring(0, colon)).normalize(), text.substring(colon + 1));
    }
  }
}
