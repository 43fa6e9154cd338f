package org.farkas.app.project.library;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.base.DiagnosticException;
import org.farkas.library.engine.FaultSite;
import org.jspecify.annotations.NullMarked;

/** What the user asks of the library search. */
@NullMarked
public record LibraryOptions(
    Mode mode, List<Fixture> fixtures, List<FaultSite> tolerated, boolean installs) {
  public static final LibraryOptions OFF =
      new LibraryOptions(Mode.OFF, List.of(), List.of(), false);

  /** Whether the run has library suites. */
  public enum Mode {
    /** Committed ones stay, but neither run nor count. */
    OFF,
    /** Only if the output folder has some. */
    KEEP,
    /** Also new ones, if the code is built for this machine. */
    AUTO,
    ON
  }

  /** A function that builds a valid object, in a file that is named from the project's root. */
  public record Fixture(Path file, String function) {
    private static final Pattern FORM =
        Pattern.compile("([^\0]+\\.(?:c|cc|cpp|cxx|hh|hpp|hxx)):(\\w+(?:::\\w+)*)");

    /** Reads {@code FILE:FUNCTION}. */
    public static Fixture parse(String text) {
      Matcher parts = FORM.matcher(text);
      if (!parts.matches()) {
        throw DiagnosticException.user(
            "bad-option",
            "a fixture must be FILE:FUNCTION with a C or C++ file, not '" + text + "'",
            "write, for example, test/fixtures.c:small_config");
      }
      return new Fixture(Path.of(parts.group(1)).normalize(), parts.group(2));
    }
  }
}
